package labkit.grader;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.engine.Runner;
import labkit.grader.ScriptedMachine.Run;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.AfterEach;

/** The base class for tests that run ada's submission on scripted workers. */
public abstract class ScriptedRunnerTestBase {

  static final RunLimits LIMITS = new RunLimits(20, 256, 50);
  static final Duration MAX_RUN_TIME = LIMITS.maxRunTime();

  /** Has room for only one worker, and only for half of its heap. */
  static final long SMALL_MACHINE_MB = 500;

  // A class path must include some folder that exists.
  static final String REFERENCE_CLASS_PATH = ".";
  private static final String ADA_CLASS_PATH = "ada/classes/own:.";

  private static final Lab LAB =
      new Lab(ProjectLayout.CURRENT, "dice", "dice", "dice.Test", Set.of("dice"), Set.of(), "");

  protected final ScriptedMachine machine = new ScriptedMachine();

  RunRules rules = RunRules.forClass(LIMITS, machine, Isolation.NONE);
  protected Runner runner = new Runner(machine, rules.memory(), Isolation.NONE);

  final Runner newRunner(long totalMb) {
    machine.resize(machine.cores(), totalMb);
    rules = RunRules.forClass(LIMITS, machine, Isolation.NONE);
    return new Runner(machine, rules.memory(), Isolation.NONE);
  }

  @AfterEach
  void closeRunner() throws IOException {
    runner.close();
  }

  /** Runs a seed that is not checked for determinism. */
  protected final StoredRun run() {
    return request().runOn(runner);
  }

  protected final GradedRequest request() {
    return request(checkedSeedNumber() + 1);
  }

  final StoredRun runChecked() {
    return checkedRequest().runOn(runner);
  }

  final GradedRequest checkedRequest() {
    return request(checkedSeedNumber());
  }

  private GradedRequest request(int seedNumber) {
    return rules.request(ADA_CLASS_PATH, RunFixtures.IDENTITY, LAB, key(seedNumber), 123_456);
  }

  /** Whose code each request so far was for. */
  final List<String> submissionsRun() {
    return machine.runs().stream().map(Run::submission).toList();
  }

  /** Which worker got each request so far. */
  final List<Integer> workersUsed() {
    return machine.runs().stream().map(Run::worker).toList();
  }

  private static int checkedSeedNumber() {
    int number = 1;
    while (!RunRules.isSampled(key(number))) {
      number++;
    }
    return number;
  }

  private static RunKey key(int seedNumber) {
    return new RunKey("TestRoll", RaftImplementation.OWN, seedNumber);
  }
}
