package labkit.monitors.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import labkit.events.KvOperation;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.messages.ServiceModel;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.LogCommand;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/** Replays the log's Gets and Puts on a model, so that other monitors know the correct results. */
public final class AppliedOperations extends Monitor {

  private final ServiceModel store = new ServiceModel();

  /** The correct results by log index, one for each of the entry's operations. */
  private final List<List<Response>> results = new ArrayList<>(List.of(List.of()));

  /** The operations by log index. A service may batch several into one entry. */
  private final List<List<KvOperation>> log = new ArrayList<>(List.of(List.of()));

  private final Set<KvOperation> executedPuts = new HashSet<>();

  /** By client, the last reply that looked wrong but was not provably so. */
  private final Map<Integer, SuspectReply> suspectReplies = new HashMap<>();

  private record SuspectReply(long eventNumber, KvOperation operation, Evidence evidence) {}

  // Whether any applied entry has a Get, and whether any has a Put.
  boolean hasGets;
  boolean hasPuts;

  /** The event that first applied a command with no Get or Put in it; MAX_VALUE if none has. */
  private long firstUnrecognizedEventNumber = Long.MAX_VALUE;

  /** The first entry that holds only Puts, one of which succeeded, or MAX_VALUE if none does. */
  private long firstDataIndex = Long.MAX_VALUE;

  /** Whether clients send requests in an unrecognized format, which might be Puts. */
  private boolean hasCustomRequests;

  @Override
  public void onApplied(ServerFacts server, int index, LogCommand command) {
    if (index == results.size()) { // this server is the first to apply it
      List<Response> entryResults = command.operations().stream().map(this::execute).toList();
      results.add(entryResults);
      log.add(command.operations());
      if (entryResults.isEmpty()) {
        firstUnrecognizedEventNumber = Math.min(firstUnrecognizedEventNumber, facts.eventNumber());
      }
      // Skip an entry that also has a Get: its Put may be an unused field rather than batched.
      if (index < firstDataIndex
          && entryResults.contains(Code.OK)
          && command.operations().stream().allMatch(KvOperation::isPut)) {
        firstDataIndex = index;
      }
    }
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    hasCustomRequests |= request.operation == null;
  }

  /**
   * Whether every Put in the log is readable. Unrecognized commands might be Puts, unless the log
   * has standard Puts and clients send only standard requests.
   */
  boolean knowsAllPuts() {
    return firstUnrecognizedEventNumber == Long.MAX_VALUE || (hasPuts && !hasCustomRequests);
  }

  private Response execute(KvOperation operation) {
    Response result = store.execute(operation);
    hasGets |= !operation.isPut();
    hasPuts |= operation.isPut();
    if (operation.isPut() && result.equals(Code.OK)) {
      executedPuts.add(operation);
    }
    return result;
  }

  /** Whether any server has applied an entry, which never happens in Lab 2. */
  boolean hasLog() {
    return results.size() > 1;
  }

  /** Records a Put that was executed by a server without a log (Lab 2). */
  void markExecuted(KvOperation put) {
    executedPuts.add(put);
  }

  /** The correct result at this index; empty unless it is known to hold exactly one Get or Put. */
  Optional<Response> resultAt(int index) {
    return index < results.size() && knowsAllPuts() && results.get(index).size() == 1
        ? Optional.of(results.get(index).getFirst())
        : Optional.empty();
  }

  /** The results that the entry at {@code index} would have if an earlier entry were skipped. */
  List<Response> resultsIfSkipped(int skippedIndex, int index) {
    ServiceModel model = new ServiceModel();
    List<Response> last = List.of();
    for (int i = 1; i <= index && i < log.size(); i++) {
      last = i == skippedIndex ? List.of() : log.get(i).stream().map(model::execute).toList();
    }
    return last;
  }

  /** This log index, then the indexes of the key's previous Put and last successful Put. */
  Integer[] relatedEntries(String key, int index) {
    List<Integer> entries = new ArrayList<>(List.of(index));
    boolean hasSucceeded = false;
    for (int i = index - 1; i > 0 && !hasSucceeded; i--) {
      if (log.get(i).stream().anyMatch(it -> it.isPut() && it.key().equals(key))) {
        hasSucceeded = resultAt(i).equals(Optional.of(Code.OK));
        if (hasSucceeded || entries.size() == 1) {
          entries.add(i);
        }
      }
    }
    return entries.toArray(Integer[]::new);
  }

  /** Whether the store certainly has data after the entry at this index. */
  public boolean hasStoredDataAt(int index) {
    return index >= firstDataIndex;
  }

  /** Whether the store is certainly empty after the entry at this index. */
  public boolean isStoreEmptyAt(int index) {
    return (hasGets || hasPuts)
        && firstUnrecognizedEventNumber >= facts.eventNumber()
        && index < log.size()
        && IntStream.rangeClosed(1, index).allMatch(i -> log.get(i).size() == 1)
        && !hasStoredDataAt(index);
  }

  /** Records that a server rejected a Put that succeeds in the log. */
  void markWronglyRejected(KvOperation put) {
    executedPuts.remove(put);
  }

  void recordSuspectReply(int client, KvOperation operation, Evidence evidence) {
    suspectReplies.put(client, new SuspectReply(facts.eventNumber(), operation, evidence));
  }

  /** The evidence against this operation's reply, if it was recorded after the given event. */
  Optional<Evidence> suspectReplySince(long eventNumber, int client, KvOperation operation) {
    return Optional.ofNullable(suspectReplies.get(client))
        .filter(suspect -> suspect.eventNumber > eventNumber && suspect.operation.equals(operation))
        .map(SuspectReply::evidence);
  }

  /** Whether the executed Puts are known, either from the log or from a server without one. */
  boolean knowsExecutedPuts() {
    boolean hasGap = facts.maxApplied() >= results.size(); // the replay stops at a skipped entry
    return !hasGap && knowsAllPuts() && (hasPuts || !executedPuts.isEmpty());
  }

  /** Whether the Put succeeded, in the log or in Lab 2's server, and was not wrongly rejected. */
  boolean isExecuted(KvOperation put) {
    return knowsAllPuts() && executedPuts.contains(put);
  }
}
