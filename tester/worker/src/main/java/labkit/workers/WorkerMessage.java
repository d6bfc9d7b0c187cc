package labkit.workers;

import com.google.gson.Gson;
import java.util.List;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.EarlyFailure;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * A message from a worker, the process that runs the tests. It is sent as one line: a random token
 * that distinguishes it from other output, then JSON with at most one field set besides {@code
 * cpuMs}, {@code heapMb} and {@code shareDone}. A message with none is a keep-alive.
 *
 * @param tests the list of tests, which means that the worker is ready
 * @param refusal why the worker cannot run these tests
 * @param printed a line of the test's output
 * @param failure a failure outside any test
 * @param activity progress text for the user while the worker analyzes a failure, such as
 *     "rerunning it to record a full trace"
 * @param initializerOrder the classes under test, in the order in which simulated runs repeat their
 *     static initializers
 * @param earlyFailure the running test's failure, ahead of its result
 * @param slowRun says that the running test is unusually costly
 * @param shareDone how far the running exploration has got, from 0 to 1
 * @param cpuMs the CPU time that the worker has used so far
 * @param heapMb the current size of the worker's heap
 */
record WorkerMessage(
    @Nullable List<TestMethod> tests,
    @Nullable String refusal,
    @Nullable String printed,
    @Nullable Failure failure,
    @Nullable String activity,
    @Nullable TaskResult result,
    @Nullable List<String> initializerOrder,
    @Nullable EarlyFailure earlyFailure,
    Worker.@Nullable SlowRun slowRun,
    @Nullable Double shareDone,
    @Nullable Long cpuMs,
    @Nullable Long heapMb) {

  private static final Gson GSON = new Gson();

  static final WorkerMessage KEEP_ALIVE =
      new WorkerMessage(null, null, null, null, null, null, null, null, null, null, null, null);

  static WorkerMessage ready(List<TestMethod> tests) {
    return new WorkerMessage(
        tests, null, null, null, null, null, null, null, null, null, null, null);
  }

  static WorkerMessage refused(String reason) {
    return new WorkerMessage(
        null, reason, null, null, null, null, null, null, null, null, null, null);
  }

  static WorkerMessage printed(String line) {
    return new WorkerMessage(
        null, null, line, null, null, null, null, null, null, null, null, null);
  }

  static WorkerMessage failedOutsideTests(Failure failure) {
    return new WorkerMessage(
        null, null, null, failure, null, null, null, null, null, null, null, null);
  }

  static WorkerMessage result(TaskResult result) {
    return new WorkerMessage(
        null, null, null, null, null, result, null, null, null, null, null, null);
  }

  static WorkerMessage activity(String activity) {
    return new WorkerMessage(
        null, null, null, null, activity, null, null, null, null, null, null, null);
  }

  static WorkerMessage earlyFailure(EarlyFailure earlyFailure) {
    return new WorkerMessage(
        null, null, null, null, null, null, null, earlyFailure, null, null, null, null);
  }

  static WorkerMessage initializerOrder(List<String> classes) {
    return new WorkerMessage(
        null, null, null, null, null, null, classes, null, null, null, null, null);
  }

  static WorkerMessage slowRun(Worker.SlowRun run) {
    return new WorkerMessage(null, null, null, null, null, null, null, null, run, null, null, null);
  }

  static WorkerMessage explored(String activity, double share) {
    return new WorkerMessage(
        null, null, null, null, activity, null, null, null, null, share, null, null);
  }

  WorkerMessage withUsage(@Nullable Long cpu, @Nullable Long heap) {
    return new WorkerMessage(
        tests,
        refusal,
        printed,
        failure,
        activity,
        result,
        initializerOrder,
        earlyFailure,
        slowRun,
        shareDone,
        cpu,
        heap);
  }

  boolean isKeepAlive() {
    return withUsage(null, null).equals(KEEP_ALIVE);
  }

  String toJson() {
    return GSON.toJson(this);
  }

  /** Parses the JSON after the token; null if it is not a valid message. */
  static @Nullable WorkerMessage parse(String json) {
    try {
      WorkerMessage message = GSON.fromJson(json, WorkerMessage.class);
      boolean isValid =
          message != null && (message.result == null || message.result.isWellFormed());
      return isValid ? message : null;
    } catch (RuntimeException _) { // Gson and the record constructors throw various exceptions
      return null;
    }
  }
}
