package labkit.hints;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;
import labkit.index.RunIndex;
import labkit.monitors.Explainer;

/** The hints that every run gets, even in a sweep, and the index that all hints share. */
public sealed class BasicHints implements Explainer permits RunHints {

  /** A monitor sees it as it was before the current event, because monitors are called first. */
  final RunIndex index;

  private final UnpausedRetries retries = new UnpausedRetries();
  private final Supplier<OptionalInt> runningServer;
  private Optional<String> unknownSenders = Optional.empty();

  /** {@code runningServer} owns the thread that records an event; empty if that is unknown. */
  public BasicHints(Supplier<OptionalInt> runningServer) {
    this(runningServer, EnumSet.of(Caller.Kind.CLIENT)); // the servers' RPCs are far more numerous
  }

  BasicHints(Supplier<OptionalInt> runningServer, Set<Caller.Kind> indexedSenders) {
    index = RunIndex.live(indexedSenders);
    this.runningServer = runningServer;
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    Rpc rpc = index.add(recorded).orElse(null);
    if (rpc != null && !rpc.calls.isEmpty()) {
      onClientRpc(recorded, rpc);
    } else if (unknownSenders.isEmpty()
        && recorded.event() instanceof Event.Sent sent
        && sent.from().kind() == Caller.Kind.SERVER) {
      checkSender(sent.from().number());
    }
  }

  /** Gets each event of an RPC that a client sent during a call. */
  void onClientRpc(RecordedEvent recorded, Rpc rpc) {
    retries.onClientRpc(recorded, rpc);
  }

  /** The network attributes a request to the owner of its endpoint. */
  private void checkSender(int owner) {
    int sender = runningServer.get().orElse(owner);
    if (sender != owner) {
      unknownSenders =
          Optional.of(
              "a thread of S%d sent an RPC through a ClientEnd of S%d, so the kit cannot tell who sent what; if each server's constructor assigns a static field, all servers use the last one's value"
                  .formatted(sender, owner));
    }
  }

  @Override
  public Optional<String> describeUnknownSenders() {
    return unknownSenders;
  }

  @Override
  public List<Notice> notices() {
    return retries.notice().stream().toList();
  }
}
