package labkit.grader.student;

import static labkit.grader.student.FailureLines.INDENT;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import labkit.Lab;
import labkit.command.HandoutGrader.Request;
import labkit.events.Plurals;
import labkit.events.Report;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.SubmissionResult.Audit.Verdict;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.report.Screen;
import labkit.solution.InputFiles;
import org.apache.commons.lang3.Strings;

/**
 * What {@code make grade} prints last: a row for each part, and the one thing to do next. A failure
 * is only named here, because the {@link LiveReport} has described it.
 */
final class StandingReport {

  private static final int MAX_DETAILS = 3;
  private static final int MAX_NAMES_LENGTH = 80;
  private static final String NOT_GRADED = "not graded";

  /** Leaves room for the verdict on the last failure, make's error message and the prompt. */
  private static final int MAX_ROWS = Screen.ROWS - 3;

  private final Standing standing;
  private final CompiledSolution code;
  private final HandoutCourse course;
  private final Request request;
  private final LiveReport live;
  private final NoteLines noteLines;
  private final List<String> lines = new ArrayList<>();

  StandingReport(
      Standing standing,
      CompiledSolution code,
      HandoutCourse course,
      Request request,
      LiveReport live,
      RaceCheck races,
      Path notesFile) {
    this.standing = standing;
    this.code = code;
    this.course = course;
    this.request = request;
    this.live = live;
    noteLines =
        new NoteLines(
            standing, races.notes(standing.parts()), course.replayLines(request), notesFile);
  }

  /** Takes the fingerprints of the command's files when it began, and now. */
  String format(InputFiles.Fingerprint graded, InputFiles.Fingerprint current) {
    addTable();
    lines.add("");
    addCaveats();
    if (!graded.equals(current)) {
      addWrapped(
          graded.sources().equals(current.sources())
              ? "A file in build/ or lib/ has changed since grading began, and these results predate that."
              : "Your code has changed since grading began, and these results are for the old code.");
    }
    if (!graded.equals(current) && standing.hasPassed()) {
      lines.add("Next: run the same command again.");
    } else {
      addNextStep();
    }
    return String.join("\n", lines) + "\n";
  }

  // ---- Table

  private void addTable() {
    addCodeRow();
    standing.parts().forEach(this::addRow);
    if (course.plan().audit() != AuditMode.NONE) {
      addAuditRow();
    }
    boolean isWhole =
        !standing.isRunnable()
            || standing.parts().stream().allMatch(it -> it.isFinished() && standing.isGraded(it));
    if (standing.failedAudit().isPresent()) {
      addRow("total", "", "", "no grade while the audit fails");
    } else {
      Optional<Double> total = standing.totalPoints();
      addRow(
          "total",
          "",
          score(total, course.plan().maxPoints()),
          isWhole || total.isEmpty() ? "" : "so far");
    }
  }

  private void addRow(PartProgress part) {
    String name = part.part().name();
    if (!standing.isGraded(part)) {
      addRow(name, NOT_GRADED, score(Optional.empty(), part.part().maxPoints()), "");
      return;
    }
    String unlessFailed = standing.isUndecided(part) ? "UNDECIDED" : "PASS";
    addRow(
        name,
        standing.hasPassed(part) ? unlessFailed : "FAIL",
        score(standing.points(part), part.part().maxPoints()),
        part.isFinished() ? remarkOn(part) : "stopped early");
  }

  private String remarkOn(PartProgress part) {
    if (!part.failures().isEmpty()) {
      return Plurals.of(part.failures().size(), "test fails", "tests fail");
    }
    return noteLines.summarize(part);
  }

  private void addCodeRow() {
    if (!standing.isRunnable()) {
      addRow("code", "FAIL", "", "");
    } else if (!standing.build().compileErrors().isEmpty()) {
      addRow("code", "FAIL", "", "some of it is missing or does not compile");
    } else {
      addRow("code", "PASS", "", "");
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
      case NOT_RUN -> {
        boolean wasInterrupted =
            standing.hasAuditBegun() && !standing.audits().pendingTests().isEmpty();
        addRow("audit", wasInterrupted ? "unfinished" : "not run", "", howToAudit());
      }
    }
  }

  /** The audit waits for the selected parts to pass, but an earlier part may be due first. */
  private String howToAudit() {
    List<PartProgress> passed = standing.parts().stream().takeWhile(standing::hasPassed).toList();
    if (passed.isEmpty() || standing.firstPartNotPassed().isEmpty()) {
      return "";
    }
    LabPart last = passed.getLast().part();
    return "to audit %s now: %s".formatted(last.name(), gradeCommand(last));
  }

  private String gradeCommand(LabPart part) {
    return command("RUN=\"-run %s\" grade".formatted(course.selectionOf(part)));
  }

  private static String score(Optional<Double> points, double maxPoints) {
    return points
        .map(it -> PlainText.formatScore(it, maxPoints))
        .orElse("- of " + PlainText.formatNumber(maxPoints, 2));
  }

  private void addRow(String name, String verdict, String points, String remark) {
    int width =
        standing.parts().stream().mapToInt(it -> it.part().name().length()).reduce(5, Math::max);
    String row = "%-" + width + "s  %-10s  %14s  %s";
    lines.add(row.formatted(name, verdict, points, remark).stripTrailing());
  }

  private void addCaveats() {
    String caveats = "The points are an estimate, because your course grades with other seeds.";
    int withheld = course.withheldTests();
    if (withheld > 0) {
      caveats +=
          " It also grades %s that you do not have."
              .formatted(Plurals.of(withheld, "test", "tests"));
    }
    Plan used = standing.settings().plan();
    if (course.plan().raftSetting() != used.raftSetting() && code.hasOwnRaft()) {
      caveats += " Your course may also run some tests on the kit's Raft instead of yours.";
    }
    if (standing.parts().stream().anyMatch(part -> standing.points(part).isPresent())) {
      addWrapped(caveats);
    }
    if (standing.parts().stream().anyMatch(part -> standing.isGraded(part) && !part.isFinished())) {
      addWrapped(
          "For the points of a part that stopped early, run the same command "
              + (request.isWatching() ? "without WATCH." : "again without changing your code."));
    }
  }

  // ---- Next step

  private void addNextStep() {
    Optional<PartProgress> part = standing.firstPartNotPassed();
    if (!standing.isRunnable()) {
      boolean isRefused = standing.result().status() != Status.NOT_COMPILED;
      List<String> why = standing.result().why().stream().filter(it -> !live.hasShown(it)).toList();
      lines.add(
          isRefused
              ? "Next: follow the submission policy."
              : "Next: fix the compile error%s."
                  .formatted(why.isEmpty() ? " above the table" : ""));
      addDetails(why);
      lines.add(INDENT + "details: " + command("check-submission"));
    } else if (standing.failedAudit().isPresent()) {
      addAuditFailure(standing.failedAudit().get());
    } else if (part.isPresent() && !part.get().failures().isEmpty()) {
      addFailures(part.get());
    } else if (part.isPresent() && part.get().isFinished()) {
      lines.add("Next: " + part.get().part().name() + " loses points although no test fails.");
      addDetails(standing.score(part.get()).map(PartResult::why).stream().toList());
    } else if (standing.hasPassed()) {
      addSuccess();
    } else {
      lines.add("Next: run the same command again to resume.");
    }
  }

  private void addFailures(PartProgress part) {
    List<StoredRun> failures = live.failuresOf(part);
    addFailure(failures.getFirst());
    if (failures.size() > 1) {
      lines.addAll(
          FailureLines.detail("also failing: " + names(failures.subList(1, failures.size()))));
    }
    standing.parts().subList(0, standing.parts().indexOf(part)).stream()
        .filter(earlier -> !earlier.failures().isEmpty())
        .limit(1)
        .map(PartProgress::part)
        .forEach(earlier ->
            addWrapped(
                earlier.name() + " still fails too, and may be the cause. To see why:",
                gradeCommand(earlier)));
  }

  /** As many as fit on one line. */
  private static String names(List<StoredRun> failures) {
    List<String> names = failures.stream().map(run -> run.key().test()).toList();
    int count = 1;
    while (count < names.size()
        && String.join(", ", names.subList(0, count)).length() + names.get(count).length()
            <= MAX_NAMES_LENGTH) {
      count++;
    }
    return Plurals.abbreviate(names, count);
  }

  private void addFailure(StoredRun run) {
    String test = run.key().test();
    if (!code.isCompiled(run)) {
      addWrapped(
          "Next: %s cannot run, because code that it needs is missing or does not compile."
              .formatted(test));
      if (standing.build().compileErrors().isEmpty()) { // otherwise they have been printed
        addDetails(standing.build().about().notes());
      }
      lines.add(INDENT + "details: " + command("check-submission"));
      return;
    }
    addWrapped("Next: %s fails. Its report is above the table.".formatted(test));
  }

  private void addAuditFailure(Finding finding) {
    addWrapped(
        "Next: %s passes in simulation, but fails when each server and clerk has its own process. Do they share memory, such as a static field?"
            .formatted(finding.test()));
    List<String> details = new ArrayList<>(List.of("Fatal: " + finding.failure()));
    standing.build().about().notes().forEach(note -> details.add("note: " + note));
    addDetails(details);
    Lab lab = course.testList().lab(finding.test());
    RaftImplementation raft = standing.settings().plan().rafts(lab).getLast(); // as in the finding
    String replay = course.replayLine(request, finding.test(), raft).with("PROCESS=all").command();
    lines.addAll(Report.replay(Report.INDENT, replay).text());
  }

  private void addSuccess() {
    List<LabPart> passed =
        standing.parts().stream().filter(standing::hasPassed).map(PartProgress::part).toList();
    boolean isEverything = passed.size() == standing.parts().size();
    Predicate<String> compiles =
        labOrPart -> course.neededLabs(labOrPart).stream().allMatch(code::isCompiled);
    String handIn = command(new HandInAdvice(course.testList(), compiles).targetFor(passed));
    String pack =
        "pack %s for upload with"
            .formatted(
                isEverything
                    ? "your work"
                    : Plurals.list(passed.stream().map(LabPart::name).toList()));
    lines.addAll(noteLines.describe(MAX_ROWS - lines.size() - 1));
    String first = "";
    if (standing.parts().stream().filter(standing::isGraded).anyMatch(standing::isUndecided)) {
      first =
          "tell the course staff about the undecided runs. They count as passed here, but your grade may need a review. Then ";
    } else if (noteLines.mayShowBugs()) {
      first = "look into the notes, which cost no points but may be bugs. Then ";
    } else if (isEverything) {
      first =
          standing.result().skipped().isEmpty() ? "everything passes, so " : "no test fails, so ";
    }
    addWrapped("Next: " + first + pack, handIn);
  }

  private String command(String arguments) {
    return request.program() + " " + request.variables() + arguments;
  }

  private void addDetails(List<String> details) {
    details.stream()
        .filter(detail -> !detail.isBlank())
        .limit(MAX_DETAILS)
        .map(detail -> Strings.CS.removeStart(detail, IntakeFile.COMPILE_ERROR_PREFIX))
        .forEach(detail -> lines.addAll(FailureLines.detail(detail)));
  }

  private void addWrapped(String text) {
    lines.addAll(FailureLines.wrap(text));
  }

  private void addWrapped(String text, String command) {
    lines.addAll(Screen.wrapBefore(text, command, FailureLines.columns()));
  }
}
