package labkit.runner.workers;

import com.google.gson.Gson;
import java.util.List;
import labkit.runner.execution.Failure;
import labkit.runner.execution.TestMethod;
import org.jspecify.annotations.Nullable;

/**
 * A message of a worker: a line of JSON after its token. One that has nothing is a sign of life.
 *
 * @param tests all tests: the worker waits for the first task
 * @param refusal why the worker cannot run these tests
 * @param printed a line that the code under test has printed
 * @param failure one that belongs to no test
 * @param doing what the worker does from now on, after a test has failed
 */
record WorkerMessage(
    @Nullable List<TestMethod> tests,
    @Nullable String refusal,
    @Nullable String printed,
    @Nullable Failure failure,
    @Nullable String doing,
    @Nullable TaskResult result) {

  private static final Gson GSON = new Gson();

  static final WorkerMessage SIGN_OF_LIFE = new WorkerMessage(null, null, null, null, null, null);

  static WorkerMessage ready(List<TestMethod> tests) {
    return new WorkerMessage(tests, null, null, null, null, null);
  }

  static WorkerMessage refused(String why) {
    return new WorkerMessage(null, why, null, null, null, null);
  }

  static WorkerMessage printed(String line) {
    return new WorkerMessage(null, null, line, null, null, null);
  }

  static WorkerMessage failedOutsideTests(Failure failure) {
    return new WorkerMessage(null, null, null, failure, null, null);
  }

  static WorkerMessage result(TaskResult result) {
    return new WorkerMessage(null, null, null, null, null, result);
  }

  static WorkerMessage doing(String what) {
    return new WorkerMessage(null, null, null, null, what, null);
  }

  boolean isSignOfLife() {
    return equals(SIGN_OF_LIFE);
  }

  String toJson() {
    return GSON.toJson(this);
  }

  /** Reads what follows the token; null: that is no message. */
  static @Nullable WorkerMessage parse(String json) {
    try {
      WorkerMessage message = GSON.fromJson(json, WorkerMessage.class);
      boolean isComplete =
          message != null && (message.result == null || message.result.isComplete());
      return isComplete ? message : null;
    } catch (RuntimeException _) { // whatever Gson and the constructors throw for a foreign line
      return null;
    }
  }
}
