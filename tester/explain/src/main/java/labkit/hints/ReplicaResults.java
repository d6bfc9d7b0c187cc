package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.messages.CommandReader;
import labkit.monitors.facts.Monitor;

/**
 * Compares the results of doOp() for each log entry, across replicas and restarts. A difference is
 * only a clue, because a correct result may include something local, such as the server's number.
 */
final class ReplicaResults extends Monitor {

  private static final int MAX_TEXT_LENGTH = 60;

  /** The first request that some replica has executed for an entry, which may hold a batch. */
  private record Execution(ContractEvent.Executed event, String result, String replica) {}

  private final HintLog hints;
  private final Map<Integer, Execution> firstByIndex = new HashMap<>();
  private final Map<Integer, Integer> lastIndexByServer = new HashMap<>();

  /** By server, what its state last came from if not from the log, as a clause. */
  private final Map<Integer, String> originByServer = new HashMap<>();

  ReplicaResults(HintLog hints) {
    this.hints = hints;
  }

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Crashed(int server) -> {
        lastIndexByServer.remove(server);
        originByServer.put(server, " after a restart");
      }
      case ContractEvent.Restored(int server, int _) ->
          originByServer.put(server, " after restore()");
      case ContractEvent.Executed executed when executed.index() > 0 -> {
        Integer previous = lastIndexByServer.put(executed.server(), executed.index());
        boolean isFirstOfBatch = previous == null || previous != executed.index();
        if (isFirstOfBatch && executed.result() != null && hints.divergence().isEmpty()) {
          CommandReader.text(executed.result()).ifPresent(result -> compare(executed, result));
        }
      }
      default -> {}
    }
  }

  private void compare(ContractEvent.Executed executed, String result) {
    String replica = "S" + executed.server() + originByServer.getOrDefault(executed.server(), "");
    Execution first =
        firstByIndex.putIfAbsent(executed.index(), new Execution(executed, result, replica));
    if (first == null || first.result.equals(result)) {
      return;
    }
    Optional<String> request = CommandReader.text(executed.request());
    if (request.isPresent() && request.equals(CommandReader.text(first.event.request()))) {
      hints.setDivergence(
          "the results of doOp() first differ at entry %d, %s: %s on %s, but %s on %s"
              .formatted(
                  executed.index(),
                  OneLine.of(request.get(), MAX_TEXT_LENGTH),
                  OneLine.contrast(first.result, result, MAX_TEXT_LENGTH),
                  first.replica,
                  OneLine.contrast(result, first.result, MAX_TEXT_LENGTH),
                  replica));
    }
  }
}
