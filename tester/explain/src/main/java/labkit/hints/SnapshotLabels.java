package labkit.hints;

import java.util.HashMap;
import java.util.Map;
import labkit.events.Event;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;

/**
 * Traces a snapshot whose bytes do not match its lastIncludedIndex (its label) back to the server
 * that first paired them. It works with Lab 3's service, whose snapshots all differ in size.
 * Nothing is reported until a service receives such a snapshot.
 */
final class SnapshotLabels extends Monitor {

  private record Mismatch(int label, int content) {}

  private record Origin(Evidence evidence, long nanos) {}

  private final HintLog hints;
  private final Map<Integer, Integer> indexBySize = new HashMap<>();
  private final Map<Mismatch, Origin> origins = new HashMap<>();

  /** By server, the last index of the snapshot bytes on its disk. */
  private final Map<Integer, Integer> savedContents = new HashMap<>();

  SnapshotLabels(HintLog hints) {
    this.hints = hints;
  }

  @Override
  public void onSaved(ServerFacts server, Event.Saved saved) {
    Integer content = indexBySize.get(saved.snapshotBytes());
    Integer previous =
        content == null ? savedContents.remove(server.id) : savedContents.put(server.id, content);
    if (content != null && previous != null && content < previous) {
      remember(
          new Mismatch(previous, content),
          evidenceAbout(server, ViolationKind.SNAPSHOT_REPLACED_BY_OLDER, previous, content));
    }
  }

  @Override
  public void onRequestSent(RaftExchange rpc, ServerFacts from) {
    if (!rpc.isSnapshot()
        || rpc.lastIndex < 0
        || indexBySize.isEmpty()
        || !(facts.event().event() instanceof Event.Sent sent)) {
      return;
    }
    int content = indexBySize.getOrDefault(dataSize(sent.request().bytes()), rpc.lastIndex);
    if (content != rpc.lastIndex) {
      remember(
          new Mismatch(rpc.lastIndex, content),
          content < rpc.lastIndex
              ? evidenceAbout(
                  from, ViolationKind.LAST_INCLUDED_INDEX_TOO_HIGH, rpc.lastIndex, content)
              : evidenceAbout(
                  from, ViolationKind.LAST_INCLUDED_INDEX_TOO_LOW, content, rpc.lastIndex));
    }
  }

  private void remember(Mismatch mismatch, Evidence evidence) {
    origins.putIfAbsent(mismatch, new Origin(evidence.blaming(facts.event()), facts.nowNanos()));
  }

  /** The size of the byte array that a request's longest string encodes in Base64. */
  private static int dataSize(byte[] json) {
    int longest = 0;
    int length = -1; // outside a string
    for (byte character : json) {
      if (character == '"') {
        longest = Math.max(longest, length);
        length = length < 0 ? 0 : -1;
      } else if (length >= 0 && character != '=') {
        length++;
      }
    }
    return longest * 3 / 4;
  }

  @Override
  public void onEvent(Event event) {
    if (event instanceof Event.SnapshotTaken(int _, int index, int bytes)) {
      indexBySize.put(bytes, index);
    } else if (event instanceof Event.SnapshotApplied(int server, int label)) {
      // Raft persists a snapshot before it delivers it.
      int content = savedContents.getOrDefault(server, label);
      Origin origin = origins.get(new Mismatch(label, content));
      if (origin != null) {
        hints.add(
            origin
                .evidence
                .because(
                    "S%d later delivers those bytes as the snapshot through index %d",
                    server, label)
                .toViolation(Violation.Certainty.SURE, id(), origin.nanos));
      }
    }
  }
}
