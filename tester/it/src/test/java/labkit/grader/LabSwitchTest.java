package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.engine.Program;
import labkit.engine.Runner;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.runner.BuiltKit;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.verdict.WorkerSetup;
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

  private static final RunRules RULES = RunRules.forClass(LIMITS, Machine.LOCAL, Isolation.NONE);
  private static final RunKey CHECKED =
      IntStream.iterate(1, number -> number + 1)
          .mapToObj(number -> new RunKey("test", RaftImplementation.OWN, number))
          .filter(RunRules::isSampled)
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
    classPath = BuiltKit.overriddenBy(classes);
    freshBlueFirst = runInFreshJvm("BlueFirst");
  }

  @Test
  void keepsTheWorkerAndRunsInitializersInAFreshJvmsOrder() throws Exception {
    assertThat(freshBlueFirst.reason()).containsPattern("\\d+ \\d+");
    try (Runner runner = runner()) {
      run(runner, "RedFirst");
      List<Long> before = workers();

      assertSameRun(run(runner, "BlueFirst"), freshBlueFirst);
      List<Long> both = workers();
      assertThat(both).as("with the JVM that supplied the order").hasSize(2).containsAll(before);

      run(runner, "RedFirst");
      assertSameRun(run(runner, "BlueFirst", CHECKED), freshBlueFirst);
      assertThat(workers()).as("the check starts no JVM").hasSameElementsAs(both);
    }
  }

  @Test
  void endsTheJvmThatSuppliedTheOrderIfMemoryIsShort() throws Exception {
    MemoryBudget memory = MemoryBudget.reservingHeaps(1_600, LIMITS.heapMb());
    assertThat(memory.maxWorkers()).isEqualTo(2);
    try (Runner runner = new Runner(Machine.LOCAL, memory, Isolation.NONE);
        Runner _ = new Runner(Machine.LOCAL, memory, Isolation.NONE)) {
      run(runner, "RedFirst");
      List<Long> before = workers();

      assertSameRun(run(runner, "BlueFirst"), freshBlueFirst);
      assertThat(workers()).isEqualTo(before);
    }
  }

  @Test
  void theSameTwoJvmsRunAndCheckAllLabs() throws Exception {
    try (Runner runner = runner()) {
      assertThat(run(runner, "RedFirst", CHECKED).reason()).doesNotContain("not deterministic");
      List<Long> before = workers();

      assertSameRun(run(runner, "BlueFirst", CHECKED), freshBlueFirst);
      assertThat(run(runner, "OnlyRed", CHECKED).reason()).doesNotContain("not deterministic");
      assertThat(workers()).hasSize(2).hasSameElementsAs(before);
    }
  }

  @Test
  void replacesAWorkerThatInitializedAClassLate() throws Exception {
    try (Runner runner = runner()) {
      run(runner, "InitializesLate");
      assertThatTheNextLabGetsANewWorker(runner);
    }
  }

  @Test
  void replacesAWorkerAfterAFailedInitializerAndReportsThatAsAFreshJvmDoes() throws Exception {
    try (Runner runner = runner()) {
      StoredRun fresh = run(runner, "FailsToInitialize");
      assertThat(fresh.reason()).contains("Broken");
      assertThatTheNextLabGetsANewWorker(runner);

      assertSameRun(run(runner, "FailsToInitialize"), fresh);
    }
  }

  private static void assertThatTheNextLabGetsANewWorker(Runner runner) throws Exception {
    List<Long> before = workers();

    assertSameRun(run(runner, "BlueFirst"), freshBlueFirst);
    assertThat(workers()).hasSize(2).doesNotContainAnyElementsOf(before);
  }

  @Test
  void refusesTheOrderOfDifferentClasses() throws Exception {
    Program program = RULES.program(classPath, "dice.RedFirst");
    WorkerSetup sameLab = program.setup();
    try (Sandbox sandbox = Sandbox.open(Isolation.NONE);
        Worker worker =
            new Worker(
                Machine.LOCAL.startWorker(sandbox, program, Jit.QUICK),
                sameLab,
                Worker.Listener.NONE,
                LIMITS.maxSilence())) {
      List<String> order = new ArrayList<>(worker.initializerOrder());
      assertThat(worker.trySwitchTo(sameLab, order)).isTrue();

      assertThat(order.remove("dice.Blue")).isTrue();
      assertThat(worker.trySwitchTo(sameLab, order)).isFalse();
    }
  }

  private static void assertSameRun(StoredRun actual, StoredRun expected) {
    assertThat(actual.reason()).isEqualTo(expected.reason());
    assertThat(actual.hash()).isEqualTo(expected.hash());
  }

  private static Runner runner() {
    return new Runner(
        Machine.LOCAL, MemoryBudget.reservingHeaps(16_384, LIMITS.heapMb()), Isolation.NONE);
  }

  private static StoredRun runInFreshJvm(String lab) throws Exception {
    try (Runner runner = runner()) {
      return run(runner, lab);
    }
  }

  private static StoredRun run(Runner runner, String name) throws Exception {
    return run(runner, name, new RunKey("test", RaftImplementation.OWN, 1));
  }

  private static StoredRun run(Runner runner, String name, RunKey key) throws Exception {
    Lab lab =
        new Lab(ProjectLayout.CURRENT, name, name, "dice." + name, Set.of("dice"), Set.of(), "");
    return RULES.request(classPath, RunFixtures.IDENTITY, lab, key, 42).runOn(runner);
  }

  private static List<Long> workers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
        .map(ProcessHandle::pid)
        .toList();
  }
}
