package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.Lab;
import labkit.TestName;
import labkit.UsageException;
import labkit.command.ShellWord;
import labkit.course.HiddenSeedReplays.GradedRun;
import labkit.course.results.Grades;
import labkit.course.results.StoredGrades.Undecided;
import labkit.engine.Runner;
import labkit.events.Report.Role;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.SandboxedReplay;
import labkit.grader.SeedKey;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.StoredClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.TestList;
import labkit.simulator.rewriting.RewrittenClassCache;
import labkit.verdict.TaskResult;
import labkit.viewer.RunFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Repeats one run of a graded submission, for an appeal or a check-off meeting. */
@Command(
    name = "replay",
    description = {
      "Repeats one graded run in the sandbox, and writes its timeline.",
      "Both contain a hidden seed, so keep them private."
    },
    footer = {
      "  build/grade replay lab4 ada TestBasic4A 17",
      "  build/grade replay lab4 ada TestScriptDuplicatePut4B --timeline"
    },
    exitCodeList = {GraderCommand.HELP_EXIT_OK, GraderCommand.HELP_EXIT_USAGE})
final class ReplayCommand extends GraderCommand.Subcommand {
  private static final int MAX_LINE_LENGTH = 5_000;

  @Parameters(index = "0", paramLabel = "OUT", description = GraderCommand.HELP_OUT)
  private String out = "";

  @Parameters(
      index = "1",
      paramLabel = "ID",
      description = "The submission's ID, which is its folder name in OUT.")
  private String id = "";

  @Parameters(
      index = "2",
      paramLabel = "TEST",
      description = "A test in the plan, or with --timeline or --audit any test of its labs.")
  private String test = "";

  @Parameters(
      index = "3",
      arity = "0..1",
      paramLabel = "K",
      description = "Which of the test's seeds to use, counting from 1; default: 1.")
  private int seedNumber = 1;

  @Option(names = "--key", paramLabel = "FILE", description = GraderCommand.HELP_KEY)
  private @Nullable Path key;

  @ArgGroup private Mode mode = new Mode();

  private static final class Mode {
    @Option(
        names = "--timeline",
        description = "Uses the public seed K instead, for a page that the student may see.")
    boolean usesPublicSeed;

    @Option(
        names = "--audit",
        description = "Runs the test as the audit does, with each server in its own process.")
    boolean isAudit;

    @Option(
        names = "--command",
        description = "Only prints a make command that repeats the run outside the sandbox.")
    boolean printsCommand;
  }

  @Override
  public Integer call() throws IOException {
    // The lock is not held during the run, which can take minutes.
    Subject subject = OpenAssignment.call(out, key, project(), this::find);
    Grades grades = subject.grades();
    GradedRun run = subject.run();
    ResultsFolder results = grades.folder();
    TestList tests = grades.testList();
    Plan plan = grades.plan();
    Path folder = results.submissionFolder(id);
    String code = subject.intake().submissionHash();
    if (mode.printsCommand) {
      System.out.println(makeCommand(tests, folder, run));
      return GraderCommand.EXIT_OK;
    }
    if (subject.intake().isPending()) {
      throw new UsageException(id + " has a new upload; finish grading first");
    } else if (!KitClasses.isCompiled(folder, run.raft(), tests.lab(test))) {
      throw notCompiled();
    } else if (!new StoredClasses(folder).areFrom(code)) {
      throw new UsageException(
          "the classes in %s are not from the graded code; grade again to restore them"
              .formatted(folder));
    }
    KitClasses kit = machine().openKit(project());
    RewrittenClassCache.ensureCached(); // a sandboxed worker cannot write it
    GradingSettings settings =
        new GradingSettings(plan, tests, kit, SeedKey.PUBLIC, plan.isolation(), results, machine());
    Optional<Finding> finding = mode.isAudit ? Optional.of(audit(settings)) : Optional.empty();
    List<String> lines =
        finding.isPresent() ? describe(finding.get()) : simulate(settings, run, isGradedRun());
    if (!new StoredClasses(folder).areFrom(code)) {
      throw new UsageException(id + " was regraded during the replay; rerun the command");
    }
    lines.forEach(line -> System.out.println(PlainText.sanitizeLine(line, MAX_LINE_LENGTH)));
    if (finding.filter(Finding::hasPassed).isPresent() && subject.hasFailedAudit()) {
      grades.calculator().recordAudit(id, code, test, /* failure= */ "");
      OpenAssignment.call(out, key, project(), OpenAssignment::showNewFacts);
      System.out.println("that clears the audit's failure; grade again to finish any other checks");
    }
    return GraderCommand.EXIT_OK;
  }

  /** The run to repeat, and the submission that it belongs to. */
  private record Subject(Grades grades, IntakeFile intake, GradedRun run, boolean hasFailedAudit) {}

  private Subject find(OpenAssignment open) throws IOException {
    Grades grades = open.grades().requireComputable();
    open.requireRow(id);
    if (!grades.testList().has(test)) {
      throw new UsageException(
          "there is no test %s; copy its name from %s".formatted(test, open.results().planFile()));
    }
    Undecided earned = grades.undecided(id);
    grades.update(id); // which restores its sources, if they have been mixed with others
    GradedRun run =
        isGradedRun()
            ? HiddenSeedReplays.of(open).find(id, test, seedNumber)
            : new GradedRun(
                seedNumber,
                compiledRaft(grades.plan(), grades.testList(), open.results().submissionFolder(id)),
                "");
    return new Subject(
        grades, earned.intake(), run, earned.result().audit().tests().contains(test));
  }

  /** With a key, --timeline asks for the graded run too. */
  private boolean isGradedRun() {
    return !mode.isAudit && (!mode.usesPublicSeed || key != null);
  }

  private RaftImplementation compiledRaft(Plan plan, TestList tests, Path folder) {
    return plan.rafts(tests).stream()
        .filter(raft -> KitClasses.isCompiled(folder, raft, tests.lab(test)))
        .findFirst() // OWN comes first
        .orElseThrow(this::notCompiled);
  }

  private UsageException notCompiled() {
    return new UsageException(
        "%s has no compiled code for %s; see its feedback".formatted(id, test));
  }

  private String makeCommand(TestList tests, Path folder, GradedRun run) {
    String command =
        tests
            .replayLine(test)
            .startingWith(makeOnStoredCode(folder, run))
            .with("ISOLATION=none", run.hashVariable())
            .forSimulation(run.seed());
    return MakeVariables.invokedInKit()
        ? command
        : "cd %s && %s"
            .formatted(ShellWord.quote(Path.of("").toAbsolutePath().toString()), command);
  }

  private static String makeOnStoredCode(Path folder, GradedRun run) {
    StoredCode code = new StoredCode(folder);
    String make = "make SOLUTION=" + ShellWord.quote(code.sources().toString());
    return run.raft() == RaftImplementation.OWN
        ? make
        : make + " RAFT=" + ShellWord.quote(code.kitRaft().toString());
  }

  private Finding audit(GradingSettings settings) throws IOException {
    Lab lab = settings.lab(test);
    Map<RaftImplementation, String> compiled = settings.classPaths(id);
    List<String> classPaths =
        settings.plan().rafts(lab).stream().map(compiled::get).filter(Objects::nonNull).toList();
    if (classPaths.isEmpty()) {
      throw notCompiled();
    }
    try (Runner runner = settings.newRunner()) {
      return settings.auditor(runner).audit(lab, test, classPaths, seedNumber);
    }
  }

  private List<String> describe(Finding finding) {
    return finding.hasPassed()
        ? List.of(test + " passed in separate processes")
        : List.of(test + " failed in separate processes:", finding.failure());
  }

  private List<String> simulate(GradingSettings settings, GradedRun run, boolean isSecret)
      throws IOException {
    Path folder = settings.resultsFolder().submissionFolder(id);
    String name =
        "%s-%s-%s%d.html"
            .formatted(id, TestList.methodName(test), isSecret ? "hidden-" : "", seedNumber);
    Path page = project().timelines().resolve(name).toAbsolutePath().normalize();
    AtomicBoolean hasPage = new AtomicBoolean();
    TaskResult result =
        new SandboxedReplay(settings, folder, run.raft())
            .writeTimeline(
                test,
                run.seed(),
                makeOnStoredCode(folder, run),
                written -> hasPage.set(RunFiles.copyUntrustedPage(written, page)))
            .orElseThrow(() -> new UsageException("the run crashed or took too long"));
    String outcome =
        switch (result.kind()) {
          case PASSED -> "passed";
          case SKIPPED -> "was skipped";
          case UNDECIDED -> "is undecided";
          case FAILED, WORKER_EXITED -> "failed";
        };
    List<String> lines =
        new ArrayList<>(result.report().onScreen().only(Role.MESSAGE, Role.DIAGNOSIS).text());
    String seed = isSecret && !TestName.of(test).isExploration() ? " with SEED=" + run.seed() : "";
    lines.add(test + " " + outcome + seed + (hasPage.get() ? "; open " + page : ""));
    return lines;
  }
}
