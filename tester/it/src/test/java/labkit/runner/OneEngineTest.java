package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.engine.Machine;
import labkit.engine.Program;
import labkit.engine.Runner;
import labkit.grader.RunRules;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.workers.Jit;
import mutants.Catalog;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sweep, a student's grade and the class grader agree on a seed, even if a worker is killed. */
@Tag("long")
class OneEngineTest {

  @ParameterizedTest
  @CsvSource({
    "vote-for-life, TestReElection3A",
    "submit-is-not-told, TestBasic4A",
    "local-get, TestOnePartition4B"
  })
  @Sampled("vote-for-life")
  void everyCommandReportsTheSameFailure(String mutant, String test) throws Exception {
    String classPath = BuiltKit.overriddenBy(Catalog.mutant(mutant).compile());
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    Plan plan = DefaultPlan.of(tests, List.of("3", "4"));
    Lab lab = tests.lab(test);

    StoredRun ofClass =
        grade(
            RunRules.forClass(plan.limits(), Machine.LOCAL, Isolation.NONE), classPath, lab, test);
    StoredRun ofStudent = grade(RunRules.forStudent(plan, Machine.LOCAL), classPath, lab, test);

    assertThat(ofClass.outcome()).isEqualTo(StoredRun.Outcome.FAILED);
    // A student gets the explanation after the semicolon only once the failure is shown.
    assertThat(ofClass.reason()).startsWith(StringUtils.substringBefore(ofStudent.reason(), ";"));
    assertThat(ofStudent.hash()).isEqualTo(ofClass.hash());
    assertThat(sweep(classPath, lab, test).replaceAll("\\s+", " ")).contains(ofClass.reason());
  }

  private static StoredRun grade(RunRules rules, String classPath, Lab lab, String test)
      throws IOException {
    KillingMachine machine = new KillingMachine();
    RunKey key = new RunKey(test, RaftImplementation.OWN, 1);
    try (Runner runner = new Runner(machine, rules.memory(), Isolation.NONE)) {
      StoredRun run = rules.request(classPath, RunFixtures.IDENTITY, lab, key, 1).runOn(runner);
      assertThat(machine.starts).hasValueGreaterThan(1);
      return run;
    }
  }

  private static String sweep(String classPath, Lab lab, String test) throws Exception {
    KillingMachine machine = new KillingMachine();
    Flags flags =
        Flags.parse(
            Map.of(),
            List.of(lab.testClass(), "-seeds=1-1", "-j=1", "-run", "^" + test + "$"),
            new Launch(
                ProjectLayout.CURRENT, "make", classPath, false, false, 0, List.of(), machine));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    TestCommand command = TestCommand.embedded(flags, out);
    try {
      assertThat(command.run(Main.Hooks.NONE)).isEqualTo(1);
    } finally {
      command.stopWorkers();
    }
    assertThat(machine.starts).hasValue(2);
    return out.toString(UTF_8);
  }

  /** Kills its first worker as soon as that is given a task. */
  private static final class KillingMachine implements Machine {
    final AtomicInteger starts = new AtomicInteger();

    @Override
    public Process startWorker(Sandbox sandbox, Program program, Jit jit) throws IOException {
      Process process = Machine.LOCAL.startWorker(sandbox, program, jit);
      return starts.getAndIncrement() == 0 ? new Doomed(process) : process;
    }
  }

  private static final class Doomed extends Process {
    private final Process real;

    Doomed(Process real) {
      this.real = real;
    }

    @Override
    public OutputStream getOutputStream() {
      return new FilterOutputStream(real.getOutputStream()) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          if (new String(bytes, offset, length, UTF_8).startsWith("{\"task\"")) {
            real.toHandle().destroyForcibly();
          }
          out.write(bytes, offset, length);
        }
      };
    }

    @Override
    public InputStream getInputStream() {
      return real.getInputStream();
    }

    @Override
    public InputStream getErrorStream() {
      return real.getErrorStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
      return real.waitFor();
    }

    @Override
    public int exitValue() {
      return real.exitValue();
    }

    @Override
    public void destroy() {
      real.destroyForcibly();
    }

    @Override
    public ProcessHandle toHandle() {
      return real.toHandle();
    }
  }
}
