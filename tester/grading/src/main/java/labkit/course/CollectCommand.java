package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.command.ShellWord;
import labkit.course.git.Collector;
import labkit.course.git.Collector.Limits;
import labkit.course.git.CommitChoice;
import labkit.course.git.Deadlines;
import labkit.course.git.RepositoryRoster;
import labkit.course.git.RepositoryRoster.Student;
import labkit.course.results.ClassResults;
import labkit.events.Plurals;
import labkit.files.FileTree;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.Signals;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.Entries.Outcome;
import labkit.grader.grades.GradedCommit;
import labkit.grader.grades.GradedCommit.Basis;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.SubmissionResult;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Records what students have pushed to their repositories; see docs/instructors/grading.md. */
@Command(
    name = "collect",
    description = {
      "Fetches each student's work from git, and records the commit that counts.",
      "Run it right after the deadline, and again after any extension. It runs no tests."
    },
    footer = "  build/grade collect lab4 roster.csv --deadline 2027-03-01T23:59",
    exitCodeList = {
      "0:every student has a commit",
      "1:something that it lists needs your attention",
      GraderCommand.HELP_EXIT_USAGE,
      "130:Ctrl-C"
    })
final class CollectCommand extends GraderCommand.Subcommand {

  @Parameters(
      index = "0",
      paramLabel = "PLAN",
      description = "The assignment's name, or its plan's file.")
  private String plan = "";

  @Parameters(
      index = "1",
      paramLabel = "ROSTER",
      description = {
        "A CSV file with the columns ID and Repository.",
        "Extension can give a student another deadline, and Commit can name the one to grade."
      })
  private Path file = Path.of("");

  @Option(
      names = "--deadline",
      paramLabel = "TIME",
      required = true,
      description = "In this machine's time zone, unless it ends with an offset such as -05:00.")
  private String deadline = "";

  @Option(names = "--id-column", paramLabel = "HEADING", description = GraderCommand.HELP_ID_COLUMN)
  private @Nullable String idColumn;

  @Option(names = "--key", paramLabel = "FILE", description = GraderCommand.HELP_KEY)
  private @Nullable Path key;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "The results folder; default: marks, beside the plan.")
  private @Nullable Path out;

  @Option(names = "--replace", description = GraderCommand.HELP_GO_BACK)
  private boolean mayGoBack;

  private boolean needsAttention;

  @Override
  public Integer call() throws IOException, InterruptedException {
    ZonedDateTime due = Deadlines.parse(deadline.strip(), ZoneId.systemDefault(), "--deadline");
    RepositoryRoster roster = RepositoryRoster.read(file, idColumn, due);
    Assignment assignment = MakeVariables.assignments().find(plan, key, out);
    ResultsFolder results = assignment.results();
    results.requireSupportedFormats();
    GradingSettings settings = new RunOptions().readSettings(project(), assignment, machine());
    Path scratch =
        Files.createTempDirectory(Files.createDirectories(project().graderTarget()), "collect-");
    try {
      Collector collector =
          new Collector(
              results, settings.plan(), Lab.packagesOf(settings.labs()), scratch, Limits.DEFAULT);
      List<String> ids = roster.students().stream().map(Student::id).toList();
      Enrollment enrollment = new Enrollment(assignment, settings);
      enrollment.withLock(
          () -> ids,
          () -> {
            enrollment.enroll(
                ids.stream().collect(Collectors.toMap(id -> id, id -> new Owner(id, ""))),
                ids,
                /* writesReports= */ true);
            collector.enter(roster, due, mayGoBack, this::report);
            return true;
          });
      System.out.printf(
          "collecting %s; the deadline is %s%n",
          Plurals.of(ids.size(), "repository", "repositories"), Deadlines.format(due));
      Map<String, String> failures = new TreeMap<>();
      if (!Signals.runInterruptibly(
          CollectCommand::stopGit, () -> failures.putAll(collector.collect(roster)))) {
        return GraderCommand.EXIT_INCOMPLETE;
      }
      ClassResults all =
          OpenAssignment.call(
              results.path().toAbsolutePath().toString(),
              key,
              project(),
              OpenAssignment::showNewFacts);
      listSharedRepositories(roster);
      listExtensions(results, settings.plan(), ids);
      summarize(all, Set.copyOf(ids), failures);
    } finally {
      FileTree.delete(scratch);
    }
    return needsAttention ? GraderCommand.EXIT_PARTIALLY_GRADED : GraderCommand.EXIT_OK;
  }

  private static void stopGit() {
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
  }

  private void report(String id, Outcome outcome) {
    needsAttention |= outcome.wasRefused();
    if (!outcome.message().isEmpty()) {
      System.out.println(id + ": " + outcome.message());
    }
  }

  /** That is right for a group, but it may also be a slip. */
  private static void listSharedRepositories(RepositoryRoster roster) {
    Map<String, List<String>> idsByUrl = new TreeMap<>();
    for (Student student : roster.students()) {
      idsByUrl.computeIfAbsent(student.url(), _ -> new ArrayList<>()).add(student.id());
    }
    idsByUrl.forEach((url, ids) -> {
      if (!url.isEmpty() && ids.size() > 1) {
        System.out.println("have the same repository: " + ClassImport.abbreviate(ids));
      }
    });
  }

  private static void listExtensions(ResultsFolder results, Plan plan, List<String> ids)
      throws IOException {
    for (String id : ids) {
      new CommitChoice(results.submissionFolder(id), plan)
          .describeExtension()
          .ifPresent(text -> System.out.println(id + ": " + text));
    }
  }

  private void summarize(ClassResults all, Set<String> ids, Map<String, String> failures)
      throws IOException {
    Map<Basis, List<String>> idsByBasis = new EnumMap<>(Basis.class);
    for (SubmissionResult result :
        all.results().stream().filter(it -> ids.contains(it.id())).toList()) {
      String id = result.id();
      Optional<GradedCommit> commit = all.readAboutFile(result).map(AboutFile::commit);
      commit.ifPresent(
          it -> idsByBasis.computeIfAbsent(it.basis(), _ -> new ArrayList<>()).add(id));
      List<String> problems =
          IntakeFile.read(all.folder(result))
              .filter(intake -> intake.submissionHash().isEmpty() && !result.isDecided())
              .map(IntakeFile::why)
              .orElse(List.of());
      if (!problems.isEmpty()) {
        needsAttention = true;
        System.out.println(id + ": " + problems.getFirst());
      } else if (failures.containsKey(id)) {
        System.out.printf(
            "%s: cannot read the repository, but what it had earlier counts: %s%n",
            id, failures.get(id));
      }
    }
    all.missing().forEach(row -> System.out.println(row.id() + ": " + row.reason()));
    needsAttention |= !all.missing().isEmpty() || idsByBasis.containsKey(Basis.LATER_ONE_BACKDATED);
    idsByBasis.forEach(
        (basis, some) -> System.out.println(describe(basis) + ": " + ClassImport.abbreviate(some)));
    System.out.printf(
        "the commits are listed in %s; to grade them, run make grade PLAN=%s%s%n",
        all.resultsFolder().resolve("commits.csv"),
        ShellWord.quote(plan),
        out == null ? "" : " OUT=" + ShellWord.quote(out.toString()));
  }

  private static String describe(Basis basis) {
    return switch (basis) {
      case SEEN_IN_TIME -> "seen by the deadline";
      case DATE_ONLY ->
          "first seen after the deadline, so only the commit's date says that it was on time";
      case PROVISIONAL -> "not due yet, so collect again after the deadline";
      case LATER_ONE_BACKDATED ->
          "pushed a commit after the deadline with an earlier date, which does not count";
      case CHOSEN_BY_STAFF -> "chosen in the roster";
    };
  }
}
