package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvModelState;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Executes the Gets and Puts of the log in order to know their correct results. Reports nothing
 * itself; the monitors of the service use it.
 */
public final class AppliedOperations extends Monitor {

  private final KvModelState store = new KvModelState();

  /** By index, from 1; empty for a command that is not one Get or Put. */
  private final List<String> results = new ArrayList<>(List.of(""));

  /** By index: the same operations. A service may put several into an entry. */
  private final List<List<KvOperation>> log = new ArrayList<>(List.of(List.of()));

  /** The Puts that succeeded, in the form of {@link KvOperation#shown}. */
  private final Set<String> executed = new HashSet<>();

  /** By client: what seems wrong about the last answer that a server gave it. */
  private final Map<Integer, Doubt> doubts = new HashMap<>();

  private record Doubt(long event, String operation, Evidence evidence) {}

  /** Whether the log contains readable Gets, and readable Puts. */
  boolean hasGets;

  boolean hasPuts;

  /** Whether the log contains commands that are neither. */
  private boolean hasOthers;

  /** Whether clients send requests of a form of their own, which may be Puts. */
  private boolean areOthersSent;

  @Override
  public void applied(ServerFacts server, int index, LogCommand command) {
    if (index == results.size()) { // this server is the first to apply it
      List<String> its = command.operations().stream().map(this::execute).toList();
      results.add(its.size() == 1 ? its.getFirst() : "");
      log.add(command.operations());
      hasOthers |= its.isEmpty();
    }
  }

  @Override
  public void event(Event event) {
    facts.request().ifPresent(request -> areOthersSent |= request.operation.isEmpty());
  }

  /**
   * Whether the log tells all that is put. Commands that are no Gets or Puts of the lab may be Puts
   * of another form: if all readable ones are Gets, or if clients have other requests, too.
   */
  boolean knowsAllPuts() {
    return !hasOthers || (hasPuts && !areOthersSent);
  }

  private String execute(KvOperation operation) {
    String result = store.execute(operation);
    hasGets |= !operation.isPut();
    hasPuts |= operation.isPut();
    if (operation.isPut() && result.equals(KvModelState.OK)) {
      executed.add(operation.shown());
    }
    return result;
  }

  /** Whether any server has applied a command. */
  public boolean hasLog() {
    return results.size() > 1;
  }

  /** A server that has no log has executed this Put. */
  public void isExecutedWithoutLog(KvOperation put) {
    executed.add(put.shown());
  }

  /** The correct result of the operation at an index; empty if unknown. */
  Optional<String> resultAt(int index) {
    return index < results.size()
        ? Optional.of(knowsAllPuts() ? results.get(index) : "")
        : Optional.empty();
  }

  /** The result of the operation at an index if an earlier one had not been executed. */
  String resultWithout(int left, int index) {
    KvModelState without = new KvModelState();
    String result = "";
    for (int i = 1; i <= index && i < log.size(); i++) {
      result =
          i == left ? "" : log.get(i).stream().map(without::execute).reduce("", (_, last) -> last);
    }
    return result;
  }

  /** Whether a Put up to this index has stored something. */
  public boolean isStoredUpTo(int index) {
    return IntStream.rangeClosed(1, Math.min(index, log.size() - 1))
        .anyMatch(i ->
            log.get(i).stream().anyMatch(KvOperation::isPut)
                && results.get(i).equals(KvModelState.OK));
  }

  /** Whether the service certainly has nothing in its store after the entry at this index. */
  public boolean storeNothingUpTo(int index) {
    return (hasGets || hasPuts)
        && !hasOthers
        && index < log.size()
        && IntStream.rangeClosed(1, index).allMatch(i -> log.get(i).size() == 1)
        && !isStoredUpTo(index);
  }

  /** A server has not executed this Put, though it should have. */
  void isRefused(KvOperation put) {
    executed.remove(put.shown());
  }

  /** A server's answer to this operation of a client seems to be wrong. */
  void isDoubted(int client, KvOperation operation, Evidence evidence) {
    doubts.put(client, new Doubt(facts.event(), operation.shown(), evidence));
  }

  /** What seems wrong about a server's answer to an operation of a client since an event. */
  Optional<Evidence> doubtSince(long event, int client, String operation) {
    return Optional.ofNullable(doubts.get(client))
        .filter(doubt -> doubt.event > event && doubt.operation.equals(operation))
        .map(Doubt::evidence);
  }

  /** Whether it is known which Puts are executed: by the log, or by a server without one. */
  boolean knowsPuts() {
    return knowsAllPuts() && (hasPuts || !executed.isEmpty());
  }

  /** Whether the log executes this Put, and no server has refused it against the log. */
  boolean isExecuted(String put) {
    return knowsAllPuts() && executed.contains(put);
  }
}
