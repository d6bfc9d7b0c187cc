package labkit.workers;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.List;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.EarlyFailure;
import labkit.verdict.Exploration;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;

/**
 * A message from a worker, the process that runs the tests. It is sent as one line: a random token
 * that distinguishes it from other output, then a JSON object. The name of a record's only
 * component identifies its type, and the fields of a {@link Usage} may follow.
 */
sealed interface WorkerMessage {

  Gson GSON = new Gson();

  /** The worker is ready to run these tests. */
  record Ready(List<TestMethod> tests) implements WorkerMessage {}

  record Refused(String refusal) implements WorkerMessage {}

  /** A line of the test's output. */
  record Printed(String printed) implements WorkerMessage {}

  record FailedOutsideTests(Failure failure) implements WorkerMessage {}

  /** Progress while it analyzes a failure, such as "rerunning it to record a full trace". */
  record Activity(String activity) implements WorkerMessage {}

  record Explored(Exploration.Step step) implements WorkerMessage {}

  record Slow(Worker.SlowRun slowRun) implements WorkerMessage {}

  /** The running test's failure, ahead of its result. */
  record Failed(EarlyFailure earlyFailure) implements WorkerMessage {}

  /** The result without its explanation, which may exhaust the worker's heap or time. */
  record Decided(TaskResult verdict) implements WorkerMessage {}

  record Finished(TaskResult result) implements WorkerMessage {}

  /** The classes under test, in the order in which simulated runs repeat their initializers. */
  record InitializerOrder(List<String> initializerOrder) implements WorkerMessage {}

  record KeepAlive() implements WorkerMessage {}

  /** The worker's CPU time so far and the current size of its heap; zero if not reported. */
  record Usage(long cpuMs, long heapMb) {}

  record Line(WorkerMessage message, Usage usage) {}

  default String toJson() {
    return GSON.toJson(this);
  }

  default String toJson(Usage usage) {
    JsonObject json = GSON.toJsonTree(this).getAsJsonObject();
    json.asMap().putAll(GSON.toJsonTree(usage).getAsJsonObject().asMap());
    return json.toString();
  }

  /** Parses the JSON after the token; null if it is not a valid message. */
  static @Nullable Line parse(String text) {
    try {
      JsonObject json = GSON.fromJson(text, JsonObject.class);
      WorkerMessage message = (WorkerMessage) GSON.fromJson(json, typeOf(json));
      boolean isValid =
          switch (message) {
            case Finished(TaskResult result) -> result.isWellFormed();
            case Decided(TaskResult verdict) -> verdict.isWellFormed() && verdict.isFailure();
            default -> true;
          };
      return isValid ? new Line(message, GSON.fromJson(json, Usage.class)) : null;
    } catch (RuntimeException _) { // Gson and the record constructors throw various exceptions
      return null;
    }
  }

  private static Class<?> typeOf(JsonObject json) {
    for (Class<?> type : WorkerMessage.class.getPermittedSubclasses()) {
      String key = type == KeepAlive.class ? "" : type.getRecordComponents()[0].getName();
      if (json.has(key) && !json.get(key).isJsonNull()) {
        return type;
      }
    }
    return KeepAlive.class;
  }
}
