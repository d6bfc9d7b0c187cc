package labkit.advice;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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
  final RunIndex index = RunIndex.live();

  private final UnpausedRetries retries = new UnpausedRetries();
  private final Supplier<OptionalInt> runningServer;
  private Optional<String> unknownSenders = Optional.empty();

  /** {@code runningServer} owns the thread that records an event; empty if that is unknown. */
  public BasicHints(Supplier<OptionalInt> runningServer) {
    this.runningServer = runningServer;
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    Rpc rpc = index.add(recorded).orElse(null);
    if (rpc != null) {
      onRpcEvent(recorded, rpc);
    }
  }

  void onRpcEvent(RecordedEvent recorded, Rpc rpc) {
    if (!rpc.calls.isEmpty()) {
      retries.onRpcEvent(recorded, rpc);
    } else if (unknownSenders.isEmpty()
        && recorded.event() instanceof Event.Sent
        && rpc.from().kind() == Caller.Kind.SERVER) {
      checkSender(rpc.from().number());
    }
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
