package labkit.grader;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import labkit.grader.marks.Plan;
import labkit.grader.submissions.Submission;
import labkit.runner.UsageException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Grades the submissions, and continues an earlier grading in the same folder. */
@Command(
    name = "run",
    description = {
      "Grades the submissions in a folder.",
      "Writes the grades, a class report, and a feedback page for each student.",
      "You can interrupt grading at any time and rerun the same command to resume."
    },
    footer = {
      "  build/grade run --submissions submissions",
      "  build/grade run --submissions submissions --only ada,bob",
      "",
      "make grade SUBMISSIONS=submissions is equivalent, but exits with status 0 instead of 1."
    },
    exitCodeList = {
      RunCommand.ALL,
      RunCommand.SOME,
      GraderCommand.IS_UNUSABLE,
      RunCommand.MISSING,
      "130:Ctrl-C"
    })
final class RunCommand implements Callable<Integer> {

  static final String ALL = "0:all submissions were graded";
  static final String SOME = "1:some submissions were refused, do not compile, or need review";
  static final String MISSING = "3:grading is incomplete; rerun the grader to resume";

  @Mixin private RunOptions options = new RunOptions();
  @Mixin private ClassOption submissions = new ClassOption();

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = DefaultFiles.MARKS,
      description = "The results folder; default: ${DEFAULT-VALUE} (make: OUT).")
  private Path out = Path.of("");

  @Option(
      names = "--only",
      paramLabel = "ID",
      description = {
        "Grades only these submissions, separated by commas (make: ONLY).",
        "All other grades stay as they are."
      })
  private List<String> only = List.of();

  @Option(
      names = "--public-seeds",
      paramLabel = "N",
      defaultValue = "200",
      description = {
        "Searches seeds 1 to N for commands that let students reproduce their failures;",
        "default: ${DEFAULT-VALUE}. Use 0 to skip the search."
      })
  private int publicSeeds;

  @Override
  public Integer call() throws Exception {
    GradeVariables.notes().forEach(System.err::println);
    OutFolder before = new OutFolder(out);
    List<String> all = submissions.ids(before);
    List<String> ids = chosen(all);
    before.requireKnown(_ -> false); // many processes of a cluster may do this at once
    for (String id : ids) {
      before.requireKnownRuns(id);
    }
    GradingSettings settings = begin(ids);
    List<Submission> chosen = submissions.read(ids, settings);
    int jobs = options.jobs(settings.plan());
    Optional<Summary> graded = Grading.of(settings, chosen, jobs);
    settings.out().writeReports();
    if (graded.isEmpty()) {
      return GraderCommand.INCOMPLETE;
    }
    int status = graded.get().status();
    if (status != GraderCommand.INCOMPLETE && publicSeeds > 0) {
      PublicSeedSearch.run(settings, chosen, publicSeeds, jobs);
      settings.out().writeReports();
    }
    settings.out().unknownIds(settings.plan(), all).forEach(System.err::println);
    System.out.println(graded.get().line());
    System.out.println("report: " + settings.out().report().toAbsolutePath().normalize());
    return status;
  }

  /** Reads the plan and the key, and stores what is graded in the folder for the results. */
  private GradingSettings begin(List<String> ids) throws Exception {
    GradingSettings named = options.settings(out);
    if (only.isEmpty()) {
      named.out().gradeClass(ids);
    }
    OutFolder.Facts facts = new OutFolder.Facts(named.kit().hash(), named.key().hash());
    Plan plan =
        EarlierGrading.of(named.out(), Set.copyOf(ids))
            .plan(named.plan(), options.planFile, facts, named.testList());
    DefaultFiles.hideFromGit(out);
    named.out().begin(plan, facts);
    GradingSettings settings = options.with(plan, named);
    settings.results().keepEarlierMarks(ids);
    return settings;
  }

  private List<String> chosen(List<String> all) {
    if (only.isEmpty()) {
      return all;
    }
    List<String> chosen = only.stream().flatMap(typed -> typedIds(typed, all)).distinct().toList();
    for (String id : chosen) {
      if (!all.contains(id)) {
        throw new UsageException("submission %s not found in %s".formatted(id, submissions.folder));
      }
    }
    return chosen;
  }

  /** Splits a list at commas, unless the whole text is an id, which may contain commas. */
  private static Stream<String> typedIds(String typed, List<String> all) {
    return all.contains(typed) ? Stream.of(typed) : Arrays.stream(typed.split(","));
  }
}
