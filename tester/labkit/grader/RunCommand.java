package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
      "It writes the marks, a page about the class and a page for each student.",
      "You can stop it at any time: the same command continues."
    },
    footerHeading = GraderCommand.EXAMPLE,
    footer = {
      "  build/grade run --submissions submissions",
      "  build/grade run --submissions submissions --only ada,bob",
      "",
      "make grade SUBMISSIONS=submissions does the same, but ends with 0 instead of 1."
    },
    exitCodeListHeading = GraderCommand.STATUS,
    exitCodeList = {
      RunCommand.ALL,
      RunCommand.SOME,
      GraderCommand.IS_UNUSABLE,
      RunCommand.MISSING,
      "130:Ctrl-C"
    })
final class RunCommand implements Callable<Integer> {

  static final String ALL = "0:all submissions are graded";
  static final String SOME = "1:some were rejected, do not compile, or need a review";
  static final String MISSING = "3:runs are missing; the same command continues";

  @Mixin private RunOptions options = new RunOptions();

  @Option(
      names = "--submissions",
      paramLabel = "FOLDER",
      required = true,
      description = "A folder with a folder, zip or tar for each student (make: SUBMISSIONS).")
  private Path submissions = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = DefaultFiles.MARKS,
      description = "The folder for the results; default: ${DEFAULT-VALUE} (make: OUT).")
  private Path out = Path.of("");

  @Option(
      names = "--only",
      paramLabel = "ID",
      description = {
        "Only these submissions, separated by commas (make: ONLY).",
        "The marks of the others do not change."
      })
  private List<String> only = List.of();

  @Option(
      names = "--public-seeds",
      paramLabel = "N",
      defaultValue = "200",
      description = {
        "Students get commands that show their failures, with seeds from 1 to N;",
        "default: ${DEFAULT-VALUE}; 0: no commands."
      })
  private int publicSeeds;

  @Override
  public Integer call() throws Exception {
    GradeVariables.notes().forEach(System.err::println);
    List<String> all = ids(submissions, out);
    List<String> ids = chosen(all);
    OutFolder before = new OutFolder(out);
    before.requireKnown(_ -> false); // many processes of a cluster may do this at once
    for (String id : ids) {
      before.requireKnownRuns(id);
    }
    GradingSettings settings = begin(ids);
    List<Submission> chosen = read(ids, settings);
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
    new UnknownIds(settings.out(), all).notes(settings.plan()).forEach(System.err::println);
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

  /** Reads the submissions with these ids: what the labs of the plan need of them. */
  private List<Submission> read(List<String> ids, GradingSettings settings) throws IOException {
    Map<String, Submission> all =
        Submission.allIn(submissions, isStored(out), settings.labs()).stream()
            .map(submission -> settings.kit().complete(submission, settings.plan().given()))
            .collect(Collectors.toMap(Submission::id, submission -> submission));
    return ids.stream().map(id -> Objects.requireNonNull(all.get(id), id)).toList();
  }

  /** The ids of a class, at least one. Those that have results in OUT are kept. */
  static List<String> ids(Path folder, Path out) throws IOException {
    if (!Files.exists(folder)) {
      throw new UsageException("there is no folder " + folder);
    }
    List<String> all;
    try {
      all = Submission.ids(folder, isStored(out));
    } catch (NotDirectoryException _) {
      throw new UsageException(folder + " is neither a folder nor a zip");
    }
    if (all.isEmpty()) {
      throw new UsageException("there is no submission in " + folder);
    }
    return all;
  }

  private static Predicate<String> isStored(Path out) {
    OutFolder stored = new OutFolder(out);
    return id -> Files.isDirectory(stored.folder(id));
  }

  private List<String> chosen(List<String> all) {
    if (only.isEmpty()) {
      return all;
    }
    List<String> chosen = only.stream().flatMap(typed -> typedIds(typed, all)).distinct().toList();
    for (String id : chosen) {
      if (!all.contains(id)) {
        throw new UsageException("there is no submission %s in %s".formatted(id, submissions));
      }
    }
    return chosen;
  }

  /** Splits a list at commas, unless the whole text is an id, which may contain commas. */
  private static Stream<String> typedIds(String typed, List<String> all) {
    return all.contains(typed) ? Stream.of(typed) : Arrays.stream(typed.split(","));
  }
}
