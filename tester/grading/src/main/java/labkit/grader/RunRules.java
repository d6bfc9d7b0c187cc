package labkit.grader;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.Lab;
import labkit.TestName;
import labkit.engine.Machine;
import labkit.engine.MemoryBudget;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.engine.RunRequest.Check;
import labkit.engine.WorkerJvm;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;
import labkit.verdict.ReplayLine;
import labkit.verdict.Search;
import labkit.verdict.Task;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.verdict.WorkerSetup.Tracing;
import org.apache.commons.lang3.ObjectUtils;

/**
 * How a command makes a plan's runs.
 *
 * @param maxOrdinaryRunTime the limit on a run other than an exploration
 * @param isChecked whether a run is repeated, to check that it is deterministic
 */
@InvalidatesStoredRunsIfChanged
public record RunRules(
    RunLimits limits,
    MemoryBudget memory,
    Isolation isolation,
    Tracing tracing,
    Duration maxOrdinaryRunTime,
    Predicate<RunKey> isChecked,
    List<String> jvmOptions) {

  private static final int DETERMINISM_CHECK_INTERVAL = 20;

  public static RunRules forClass(RunLimits limits, Machine machine, Isolation isolation) {
    return new RunRules(
        limits,
        MemoryBudget.reservingHeaps(machine.memoryMb(), limits.heapMb()),
        isolation,
        Tracing.FOR_VERDICTS,
        limits.maxRunTime(),
        RunRules::isSampled,
        List.of());
  }

  /**
   * For a student who is waiting, and gets only a few failures explained. Each check costs a cold
   * JVM's time, so a part gets just one of the class grader's.
   */
  public static RunRules forStudent(Plan plan, Machine machine) {
    Set<RunKey> checked =
        plan.parts().stream()
            .flatMap(part -> firstSampledRun(part).stream())
            .collect(Collectors.toSet());
    return new RunRules(
        plan.limits(),
        MemoryBudget.forOwnCode(machine.memoryMb(), plan.limits().heapMb()),
        Isolation.NONE,
        Tracing.FOR_BARE_VERDICTS,
        plan.limits().maxRunTime(),
        key -> checked.contains(new RunKey(key.test(), RaftImplementation.OWN, key.seedNumber())),
        List.of());
  }

  /** Avoids a test's first seed, which a student who has a bug is waiting for. */
  private static Optional<RunKey> firstSampledRun(LabPart part) {
    return part.tests().stream()
        .flatMap(test ->
            IntStream.rangeClosed(2, test.seeds())
                .mapToObj(number -> new RunKey(test.name(), RaftImplementation.OWN, number)))
        .filter(RunRules::isSampled)
        .findFirst();
  }

  /** Each test starts counting at its own offset, since most have fewer seeds than the interval. */
  static boolean isSampled(RunKey key) {
    return Math.floorMod(key.test().hashCode() + key.seedNumber(), DETERMINISM_CHECK_INTERVAL) == 0;
  }

  /** Keeps a single run from using up a hosted autograder's time. */
  RunRules within(TimeLimit limit) {
    Duration maxTime = ObjectUtils.min(limit.maxRunTime(), limits.maxRunTime());
    return new RunRules(limits, memory, isolation, tracing, maxTime, isChecked, jvmOptions);
  }

  public RunRules withJvmOptions(List<String> options) {
    return new RunRules(limits, memory, isolation, tracing, maxOrdinaryRunTime, isChecked, options);
  }

  public GradedRequest request(
      String classPath, GradingIdentity identity, Lab lab, RunKey key, long seed) {
    RunRequest request =
        new RunRequest(
                program(classPath, lab.testClassOf(key.test())),
                newTask(key.seedNumber(), lab, key.test(), seed, "SIM=1"))
            .within(
                TestName.of(key.test()).isExploration() ? limits.maxRunTime() : maxOrdinaryRunTime)
            .with(isChecked.test(key) ? Check.DETERMINISM : Check.NONE);
    return new GradedRequest(request, new RunResultConverter(identity, isolation, key, seed));
  }

  public Program program(String classPath, String testClass) {
    WorkerJvm jvm =
        new WorkerJvm(
            WorkerJvm.Role.SWEEP,
            memory.heapMb(),
            jvmOptions,
            limits.maxSilence(),
            limits.runsPerWorker());
    SimulationSetup simulation = SimulationSetup.defaults(limits.timeout());
    return new Program(classPath, WorkerSetup.forSweep(testClass, simulation, tracing), jvm);
  }

  /** Creates a task whose replay command includes a make variable, such as {@code SIM=1}. */
  static Task newTask(int number, Lab lab, String test, long seed, String makeVariable) {
    String method = TestList.methodName(test);
    ReplayLine replay = ReplayLine.of(lab.name(), method).with(makeVariable);
    return new Task(number, method, seed, replay).searching(Search.UNTIL_FAILURE);
  }
}
