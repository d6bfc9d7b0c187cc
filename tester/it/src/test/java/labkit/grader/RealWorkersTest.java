package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.Runner;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.runner.BuiltKit;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.verdict.WantedFiles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real workers that die, are killed, or behave differently each time. {@link CrashPolicyTest} and
 * {@link WorkerLifecycleTest} check what follows from that, with scripted ones.
 */
@Tag("long")
class RealWorkersTest {

  /** Replaces the tests of Lab 3. Each test does something that a submission might do. */
  private static final String TESTS =
      """
      package raft;

      import org.junit.jupiter.api.Disabled;
      import org.junit.jupiter.api.Test;
      import labkit.Outside;
      import labkit.cluster.*;

      @LabTest class RaftTest {
        @Test void haltsAlways() {
          Outside.isFirst("always");
          Outside.halt();
        }
        @Test void needsMemory() { System.out.println(new byte[200 << 20].length); }
        @Test void isKilledOnce() {
          if (Outside.isFirst("killed")) Outside.kill();
          doesNothing();
        }
        @Disabled("not today") @Test void isLeftOut() {}
        @Test void doesNothing() {
          new Cluster(2, Cluster.Net.RELIABLE, (ends, me, disk) -> ServerFactory.Replica.of());
        }


        @Test void haltsWhileExplained() {
          if (!Outside.isFirst("explained")) Outside.halt();
          throw new AssertionError("as planned");
        }
        @Test void failsAtOnce() {
          throw new AssertionError("as planned");
        }
        @Test void differsByProcess() throws Exception {
          Thread.sleep(1 + Outside.process());
          doesNothing();
        }
      }
      """;

  /** This class is in the kit's package, so the simulator lets it touch files and processes. */
  private static final String OUTSIDE =
      """
      package labkit;

      import java.nio.file.*;

      public class Outside {
        public static boolean isFirst(String name) {
          try {
            Path file = Path.of("FOLDER", name);
            boolean isFirst = Files.notExists(file);
            Files.writeString(file, "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return isFirst;
          } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
          }
        }

        public static void halt() { Runtime.getRuntime().halt(7); }
        public static void kill() {
          try {
            new ProcessBuilder("kill", "-9", "" + process()).start().waitFor();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        }
        public static long process() { return ProcessHandle.current().pid(); }
      }
      """;

  @TempDir static Path folder;
  private static String classPath;

  private RunRules rules = rules(16_384);
  private Runner runner = new Runner(Machine.LOCAL, rules.memory(), Isolation.NONE);

  @BeforeAll
  static void compile() throws IOException {
    Path test = folder.resolve("RaftTest.java");
    Path outside = folder.resolve("Outside.java");
    Path classes = Files.createDirectories(folder.resolve("classes"));
    Files.writeString(test, TESTS);
    Files.writeString(outside, OUTSIDE.replace("FOLDER", folder.toString()));
    String[] arguments = {"-proc:none", "-d", classes.toString(), "" + outside, "" + test};
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments);
    assertThat(status).isZero();
    classPath = BuiltKit.overriddenBy(classes);
  }

  private static RunRules rules(long totalMb) {
    ScriptedMachine sized = new ScriptedMachine();
    sized.resize(2, totalMb);
    return RunRules.forClass(new RunLimits(20, 256, 50), sized, Isolation.NONE);
  }

  @AfterEach
  void close() throws IOException {
    runner.close();
  }

  @Test
  void retriesACrashOnceBeforeRecordingIt() throws Exception {
    StoredRun run = run("haltsAlways", 1);

    assertThat(run.outcome()).isEqualTo(Outcome.CRASHED);
    assertThat(run.reason()).contains("exit status 7");
    assertThat(Files.readString(folder.resolve("always"))).hasSize(2);
  }

  @Test
  void aHeapThatIsSmallerThanPlannedGivesNoVerdict() throws Exception {
    runner.close();
    rules = rules(500);
    runner = new Runner(Machine.LOCAL, rules.memory(), Isolation.NONE);

    assertThatThrownBy(() -> run("needsMemory", 1))
        .isInstanceOf(InconclusiveException.class)
        .hasMessageContaining("128 of the usual 256 MB");
  }

  /** The checks share their workers, because each takes seconds to start. */
  @Test
  void restartsAKilledWorkerAndReportsWhatItsRunsDo() throws Exception {
    assertThat(run("isKilledOnce", 1).kind()).isEqualTo("NOTHING_HAPPENED");
    assertThat(Files.readString(folder.resolve("killed"))).hasSize(2);

    assertThatNeitherADisabledTestNorOneWithoutRpcsPasses();
    assertThatOneRunInTwentyIsCheckedInASecondProcess();
    assertThat(runAfterChecked("haltsWhileExplained").reason()).endsWith("as planned");
    assertThat(Files.readString(folder.resolve("explained"))).hasSize(2);
  }

  private void assertThatNeitherADisabledTestNorOneWithoutRpcsPasses() throws Exception {
    assertThat(run("isLeftOut", 1).kind()).isEqualTo("SKIPPED");

    StoredRun run = run("doesNothing", 1);

    assertThat(run.hasPassed()).isFalse();
    assertThat(run.kind()).isEqualTo("NOTHING_HAPPENED");
    assertThat(run.reason()).contains("0 RPCs", "0 operations");
  }

  private void assertThatOneRunInTwentyIsCheckedInASecondProcess() throws Exception {
    assertThat(runAfterChecked("differsByProcess").kind()).isEqualTo("NOTHING_HAPPENED");
    StoredRun varying = runChecked("differsByProcess");
    assertThat(varying.kind()).isEqualTo(StoredRun.NOT_DETERMINISTIC);
    assertThat(runChecked("doesNothing").kind()).isEqualTo("NOTHING_HAPPENED");
    assertThat(runChecked("isLeftOut").kind()).isEqualTo("SKIPPED");
  }

  @Test
  void tracesAFailureWithoutAWarmWorker() throws Exception {
    RunKey key = new RunKey("failsAtOnce", RaftImplementation.OWN, 1);

    assertThat(
            rules
                .request(classPath, RunFixtures.IDENTITY, lab(), key, 1)
                .runWithTraces(runner, WantedFiles.NO_FILES))
        .hasValueSatisfying(it -> assertThat(it.requireFailure().reason()).endsWith("as planned"));
  }

  private StoredRun runChecked(String test) throws Exception {
    return run(test, checkedSeedNumber(test));
  }

  private StoredRun runAfterChecked(String test) throws Exception {
    return run(test, checkedSeedNumber(test) + 1);
  }

  private static int checkedSeedNumber(String test) {
    int number = 1;
    while (!RunRules.isSampled(new RunKey(test, RaftImplementation.OWN, number))) {
      number++;
    }
    return number;
  }

  private static Lab lab() throws IOException {
    return TestList.read(ProjectLayout.CURRENT).lab("TestInitialElection3A");
  }

  private StoredRun run(String test, int seedIndex) throws Exception {
    return rules
        .request(
            classPath,
            RunFixtures.IDENTITY,
            lab(),
            new RunKey(test, RaftImplementation.OWN, seedIndex),
            42)
        .runOn(runner);
  }
}
