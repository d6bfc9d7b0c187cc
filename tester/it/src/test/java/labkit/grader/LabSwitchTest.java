package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.InitializerOrders.Program;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.sandbox.Sandbox;
import labkit.runner.BuiltKit;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.workers.Jit;
import labkit.workers.Worker;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker that has run one lab must run the next one exactly as a fresh JVM does. */
@Tag("long")
class LabSwitchTest {

  /** Each class is a lab. Red and Blue get their numbers in the order they are initialized. */
  private static final String LABS =
      """
      package dice;

      import java.util.Random;
      import org.junit.jupiter.api.Test;

      class Red { static final int ROLL = new Random().nextInt(1_000_000); }
      class Blue { static final int ROLL = new Random().nextInt(1_000_000); }
      class Broken { static final int ROLL = Integer.parseInt("six"); }
      class Hidden { static int uses = 0; }

      class RedFirst {
        @Test void test() { throw new AssertionError(Red.ROLL + " " + Blue.ROLL); }
      }
      class BlueFirst {
        @Test void test() { throw new AssertionError(Blue.ROLL + " " + Red.ROLL); }
      }
      class OnlyRed {
        @Test void test() { throw new AssertionError(Red.ROLL); }
      }
      class FailsToInitialize {
        @Test void test() { throw new AssertionError(Red.ROLL + " " + Broken.ROLL); }
      }
      class InitializesLate {
        @Test void test() throws Exception { Class.forName("dice.Hidden"); }
      }
      """;

  private static final RunLimits LIMITS = new RunLimits(20, 256, 50);

  private static final RunKey CHECKED =
      IntStream.iterate(1, number -> number + 1)
          .mapToObj(number -> new RunKey("test", RaftImplementation.OWN, number))
          .filter(SubmissionRunner::needsDeterminismCheck)
          .findFirst()
          .orElseThrow();

  @TempDir static Path folder;
  private static String classPath;
  private static StoredRun freshBlueFirst;

  @BeforeAll
  static void compileAndRunInFreshJvm() throws Exception {
    Path source = Files.writeString(folder.resolve("Labs.java"), LABS);
    Path classes = Files.createDirectories(folder.resolve("classes"));
    String[] arguments = {"-proc:none", "-d", classes.toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    classPath = classes + File.pathSeparator + BuiltKit.WITH_TESTS;
    freshBlueFirst = runInFreshJvm("BlueFirst");
  }

  @Test
  void keepsTheWorkerAndRunsInitializersInAFreshJvmsOrder() throws Exception {
    assertThat(freshBlueFirst.reason()).containsPattern("\\d+ \\d+");
    try (SubmissionRunner runner = runner()) {
      run(runner, "RedFirst");
      List<Long> before = workers();

      assertSameRun(run(runner, "BlueFirst"), freshBlueFirst);
      // The second JVM supplied the order, and stays on for the determinism checks.
      List<Long> both = workers();
      assertThat(both).hasSize(2).containsAll(before);

      run(runner, "RedFirst");
      assertSameRun(run(runner, "BlueFirst", CHECKED), freshBlueFirst);
      assertThat(workers()).as("once the order is known").hasSameElementsAs(both);
    }
  }

  @Test
  void theSameTwoJvmsRunAndCheckAllLabs() throws Exception {
    try (SubmissionRunner runner = runnerExpecting("BlueFirst", "OnlyRed")) {
      assertThat(run(runner, "RedFirst", CHECKED).reason()).doesNotContain("not deterministic");
      List<Long> before = workers();

      assertSameRun(run(runner, "BlueFirst", CHECKED), freshBlueFirst);
      assertThat(run(runner, "OnlyRed", CHECKED).reason()).doesNotContain("not deterministic");
      assertThat(workers()).hasSize(2).hasSameElementsAs(before);
    }
  }

  @Test
  void anUpcomingLabsFailedInitializerDoesNotAffectTheCurrentLab() throws Exception {
    try (SubmissionRunner runner = runnerExpecting("FailsToInitialize")) {
      assertSameRun(run(runner, "BlueFirst", CHECKED), freshBlueFirst);
    }
  }

  @Test
  void replacesAWorkerThatInitializedAClassLate() throws Exception {
    try (SubmissionRunner runner = runner()) {
      run(runner, "InitializesLate");
      assertThatTheNextLabGetsANewWorker(runner);
    }
  }

  @Test
  void replacesAWorkerAfterAFailedInitializerAndReportsThatAsAFreshJvmDoes() throws Exception {
    try (SubmissionRunner runner = runner()) {
      StoredRun fresh = run(runner, "FailsToInitialize");
      assertThat(fresh.reason()).contains("Broken");
      assertThatTheNextLabGetsANewWorker(runner);

      assertSameRun(run(runner, "FailsToInitialize"), fresh);
    }
  }

  private static void assertThatTheNextLabGetsANewWorker(SubmissionRunner runner) throws Exception {
    List<Long> before = workers();

    assertSameRun(run(runner, "BlueFirst"), freshBlueFirst);
    assertThat(workers()).hasSize(2).doesNotContainAnyElementsOf(before);
  }

  @Test
  void refusesTheOrderOfDifferentClasses() throws Exception {
    try (Sandbox sandbox = Sandbox.open(Isolation.NONE);
        SandboxedWorker started =
            SandboxedWorker.connect(
                sandbox,
                SandboxedWorker.boot(
                    sandbox, classPath, LIMITS, RaceDetection.OFF, Jit.QUICK.options()),
                SandboxedWorker.setup(
                    "dice.RedFirst", LIMITS, WorkerSetup.Tracing.FOR_VERDICTS, RaceDetection.OFF),
                LIMITS,
                Worker.Listener.NONE)) {
      Worker worker = started.worker();
      List<String> order = new ArrayList<>(worker.initializerOrder());
      WorkerSetup sameLab =
          SandboxedWorker.setup(
              "dice.RedFirst", LIMITS, WorkerSetup.Tracing.FOR_VERDICTS, RaceDetection.OFF);
      assertThat(worker.trySwitchTo(sameLab, order)).isTrue();

      assertThat(order.remove("dice.Blue")).isTrue();
      assertThat(worker.trySwitchTo(sameLab, order)).isFalse();
    }
  }

  private static void assertSameRun(StoredRun actual, StoredRun expected) {
    assertThat(actual.reason()).isEqualTo(expected.reason());
    assertThat(actual.hash()).isEqualTo(expected.hash());
  }

  private static SubmissionRunner runner() {
    return new SubmissionRunner(
        Machine.LOCAL, new MemoryBudget(16_384, LIMITS), Isolation.NONE, classPath);
  }

  private static SubmissionRunner runnerExpecting(String... labs) {
    SubmissionRunner runner = runner();
    List<Program> programs =
        Stream.of(labs).map(lab -> new Program(classPath, "dice." + lab)).toList();
    runner.tune(Jit.QUICK, Jit.QUICK, new InitializerOrders(programs, 1));
    return runner;
  }

  private static StoredRun runInFreshJvm(String lab) throws Exception {
    try (SubmissionRunner runner = runner()) {
      return run(runner, lab);
    }
  }

  private static StoredRun run(SubmissionRunner runner, String name) throws Exception {
    return run(runner, name, new RunKey("test", RaftImplementation.OWN, 1));
  }

  private static StoredRun run(SubmissionRunner runner, String name, RunKey key) throws Exception {
    Lab lab =
        new Lab(ProjectLayout.CURRENT, name, name, "dice." + name, Set.of("dice"), Set.of(), "");
    return runner.run(classPath, RunFixtures.IDENTITY, lab, key, 42);
  }

  private static List<Long> workers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
        .map(ProcessHandle::pid)
        .toList();
  }
}
