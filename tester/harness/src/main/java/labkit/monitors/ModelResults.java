package labkit.monitors;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Monitor;

/**
 * Reports a result that a lab's own model rejects, dated when the client received it. Operations
 * with a key are left to the key/value monitors, which can name a cause.
 */
final class ModelResults extends Monitor {

  /** When each operation returned or, until then, when it was called. */
  private final Map<Integer, Long> nanosByOperation = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called when called.key().isEmpty() ->
          nanosByOperation.put(called.operation(), facts.nowNanos());
      case Event.Called called -> nanosByOperation.remove(called.operation());
      case Event.Returned returned ->
          nanosByOperation.replace(returned.operation(), facts.nowNanos());
      case Event.NotLinearizable verdict when !verdict.operations().isEmpty() -> {
        Long nanos = nanosByOperation.get(verdict.operations().getLast());
        if (nanos != null) {
          reportViolation(ViolationKind.IMPOSSIBLE_RESULT)
              .because("%s", verdict.explanation().getFirst())
              .since(nanos)
              .lastsWhile(() -> true);
        }
      }
      default -> {}
    }
  }
}
