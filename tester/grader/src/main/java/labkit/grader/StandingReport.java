package labkit.grader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.command.HandoutGrader;
import labkit.command.HandoutGrader.Request;
import labkit.events.Plurals;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.SubmissionResult.Audit.Verdict;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import org.apache.commons.lang3.Strings;
import org.apache.commons.text.WordUtils;

/**
 * What {@code make grade} prints in a handout: a row for each part, and the one thing to do next.
 */
final class StandingReport {

  private static final int WIDTH = 100;
  private static final int MAX_DETAIL_LENGTH = 400;
  private static final int MAX_DETAILS = 3;
  private static final String INDENT = "    ";
  private static final String NOT_GRADED = "not graded";

  private final Standing standing;
  private final HandoutCourse course;
  private final Request request;
  private final List<String> lines = new ArrayList<>();

  StandingReport(Standing standing, HandoutCourse course, Request request) {
    this.standing = standing;
    this.course = course;
    this.request = request;
  }

  String format() {
    addTable();
    lines.add("");
    addCaveats();
    addNextStep();
    return String.join("\n", lines) + "\n";
  }

  // ---- Table

  private void addTable() {
    addRulesRow();
    standing.parts().forEach(this::addRow);
    if (course.plan().audit() != AuditMode.NONE) {
      addAuditRow();
    }
    boolean isWhole =
        !standing.isRunnable() || standing.parts().stream().allMatch(PartProgress::isFinished);
    if (standing.failedAudit().isPresent()) {
      addRow("total", "", "", "no grade while the audit fails");
    } else {
      double points = standing.result().points().orElse(0);
      addRow("total", "", score(points, course.plan().maxPoints()), isWhole ? "" : "so far");
    }
  }

  private void addRow(PartProgress part) {
    String name = part.part().name();
    Optional<PartResult> score = standing.score(part).filter(_ -> standing.isRunnable());
    if (score.isEmpty()) {
      addRow(name, NOT_GRADED, "- of " + PlainText.formatNumber(part.part().maxPoints(), 2), "");
      return;
    }
    String failed = Plurals.of(part.failures().size(), "test fails", "tests fail");
    addRow(
        name,
        standing.hasPassed(part) ? "PASS" : "FAIL",
        score(score.get().points(), score.get().maxPoints()),
        !part.isFinished() ? "stopped early" : part.failures().isEmpty() ? "" : failed);
  }

  private void addRulesRow() {
    Plan plan = standing.settings().plan();
    boolean isAllCompiled =
        plan.labs(course.testList()).stream()
            .allMatch(lab -> standing.isCompiled(lab, plan.rafts(lab).getLast()));
    if (standing.isRunnable()) {
      addRow(
          "rules",
          "PASS",
          "",
          isAllCompiled ? "" : "apart from code that is missing or does not compile");
    } else {
      addRow("rules", "FAIL", "", "");
    }
  }

  private void addAuditRow() {
    List<String> audited = standing.audits().plan().parts().stream().map(LabPart::name).toList();
    String scope =
        audited.size() < standing.parts().size() ? "only " + String.join(", ", audited) : "";
    Verdict verdict = standing.audits().apply().audit().verdict();
    switch (verdict) {
      case AGREES -> addRow("audit", "PASS", "", scope);
      case DIFFERS -> addRow("audit", "FAIL", "", "");
      case NOT_RUN -> addRow("audit", "not run", "", "");
    }
  }

  private static String score(double points, double maxPoints) {
    return PlainText.formatScore(points, maxPoints);
  }

  private void addRow(String name, String verdict, String points, String remark) {
    int width =
        standing.parts().stream().mapToInt(it -> it.part().name().length()).reduce(5, Math::max);
    String row = "%-" + width + "s  %-10s  %13s  %s";
    lines.add(row.formatted(name, verdict, points, remark).stripTrailing());
  }

  private void addCaveats() {
    String caveats = "The points are an estimate, because your course grades with other seeds.";
    int withheld = course.published().withheld();
    if (withheld > 0) {
      caveats +=
          " It also grades %s that you do not have."
              .formatted(Plurals.of(withheld, "test", "tests"));
    }
    Plan used = standing.settings().plan();
    if (course.plan().raftSetting() != used.raftSetting() && standing.usesOwnRaft()) {
      caveats += " It uses its own Raft in place of yours for some tests.";
    }
    addWrapped("", caveats);
  }

  // ---- Next step

  private void addNextStep() {
    Optional<PartProgress> part = standing.firstPartNotPassed();
    if (!standing.isRunnable()) {
      boolean isRefused = standing.result().status() != Status.NOT_COMPILED;
      lines.add(isRefused ? "Next: follow the submission rules." : "Next: fix the compile error.");
      addDetails(standing.result().why());
      lines.add(INDENT + "details: " + command("check-submission"));
    } else if (standing.failedAudit().isPresent()) {
      addAuditFailure(standing.failedAudit().get());
    } else if (part.isPresent() && !part.get().failures().isEmpty()) {
      addFailure(part.get().failures().getFirst());
    } else if (part.isPresent() && part.get().isFinished()) {
      lines.add("Next: " + part.get().part().name() + " loses points although no test fails.");
      addDetails(standing.score(part.get()).map(PartResult::why).stream().toList());
    } else if (standing.hasPassed()) {
      addSuccess();
    } else {
      lines.add("Next: run the same command again to resume.");
    }
  }

  private void addFailure(CompletedRun run) {
    String test = run.key().test();
    Lab lab = course.testList().lab(test);
    if (!standing.isCompiled(lab, run.key().raft())) {
      lines.add(
          "Next: %s cannot run, because code that it needs is missing or does not compile."
              .formatted(test));
      addDetails(standing.notes());
      lines.add(INDENT + "details: " + command("check-submission"));
      return;
    }
    lines.add("Next: %s fails.".formatted(test));
    addDetails(List.of("Fatal: " + run.reason(), run.firstWrong()));
    String raft =
        run.key().raft() == RaftImplementation.GIVEN
            ? "RAFT=" + request.project().givenJar("raft") + " "
            : "";
    String replay =
        course
            .testList()
            .replayCommand(
                course.plan().rules(), request.variables() + raft, test, run.key().seedNumber());
    lines.add(INDENT + "replay: " + request.program() + Strings.CS.removeStart(replay, "make"));
  }

  private void addAuditFailure(Finding finding) {
    addWrapped(
        "",
        "Next: %s passes in simulation, but fails when each server and clerk has its own process. Do they share memory, such as a static field?"
            .formatted(finding.test()));
    List<String> details = new ArrayList<>(List.of("Fatal: " + finding.failure()));
    standing.notes().forEach(note -> details.add("note: " + note));
    addDetails(details);
    String test = TestList.methodName(finding.test());
    String lab = course.testList().lab(finding.test()).name();
    lines.add(
        INDENT + "replay: " + command("PROCESS=all RUN=\"-run '^%s$'\" %s".formatted(test, lab)));
  }

  private void addSuccess() {
    Optional<PartProgress> next =
        standing.parts().stream().filter(part -> !standing.hasPassed(part)).findFirst();
    String lastTest = standing.lastSelectedPart().part().tests().getFirst().name();
    TestList.Part last = course.testList().part(lastTest);
    String handIn = command(HandoutGrader.handInTarget(next.isEmpty() ? last.lab() : last.name()));
    lines.add(
        next.isEmpty()
            ? "Next: everything passes, so pack your work for upload with " + handIn
            : "Next: pack %s for upload with %s".formatted(last.name(), handIn));
  }

  private String command(String arguments) {
    return request.program() + " " + request.variables() + arguments;
  }

  private void addDetails(List<String> details) {
    details.stream()
        .filter(detail -> !detail.isBlank())
        .limit(MAX_DETAILS)
        .map(detail -> Strings.CS.removeStart(detail, IntakeFile.COMPILE_ERROR_PREFIX))
        .forEach(detail -> addWrapped(INDENT, PlainText.sanitizeLine(detail, MAX_DETAIL_LENGTH)));
  }

  private void addWrapped(String indent, String text) {
    String continuation = indent.isEmpty() ? "\n" : "\n" + indent + "  ";
    lines.add(indent + WordUtils.wrap(text, WIDTH - continuation.length(), continuation, false));
  }
}
