package labkit.advice;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.monitors.Explainer;

/** Notes behavior that fails no test, but would hurt a real service. It aims no faults. */
public final class Habits implements Explainer {

  private final UnpausedRetries retries = new UnpausedRetries();
  private final Supplier<OptionalInt> runningServer;
  private Optional<String> unknownSenders = Optional.empty();

  /** {@code runningServer} owns the thread that records an event; empty if that is unknown. */
  public Habits(Supplier<OptionalInt> runningServer) {
    this.runningServer = runningServer;
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    retries.onEvent(recorded);
    if (unknownSenders.isEmpty()
        && recorded.event() instanceof Event.Sent sent
        && sent.from().kind() == Caller.Kind.SERVER) {
      checkSender(sent.from().number());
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
