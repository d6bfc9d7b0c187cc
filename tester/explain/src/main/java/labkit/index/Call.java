package labkit.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import org.jspecify.annotations.Nullable;

/** One client operation, with its result and the RPCs that it sent. */
public final class Call {

  /** Its position in {@link RunIndex#calls}, unless the index is live. */
  public final int position;

  public final RecordedEvent start;
  public final Event.Called called;
  final List<Rpc> rpcs = new ArrayList<>();
  @Nullable RecordedEvent end;

  Call(int position, RecordedEvent start, Event.Called called) {
    this.position = position;
    this.start = start;
    this.called = called;
  }

  public Caller client() {
    return Caller.client(called.client());
  }

  /** Empty in a live index, because a stuck call can retry forever. */
  public List<Rpc> rpcs() {
    return rpcs;
  }

  /** Whether this is the last of its RPCs that got a reply. */
  public boolean isLastReplied(Rpc rpc) {
    return rpc.arrived().isPresent()
        && rpcs.reversed().stream()
            .takeWhile(it -> it != rpc)
            .allMatch(it -> it.arrived().isEmpty());
  }

  /** When it returned or was abandoned; empty if it is still pending. */
  public Optional<RecordedEvent> end() {
    return Optional.ofNullable(end);
  }

  public long endNanos() {
    return end == null ? Long.MAX_VALUE : end.nanos();
  }

  public Optional<Event.Returned> result() {
    return end()
        .map(it ->
            it.event() instanceof Event.Returned returned
                ? returned
                : new Event.Returned(called.operation(), Event.Answer.MAYBE, "no result"));
  }

  public boolean hasAnswer(Event.Answer answer) {
    return result().filter(it -> it.answer() == answer).isPresent();
  }

  public boolean isPendingAt(long nanos) {
    return start.nanos() <= nanos && nanos < endNanos();
  }

  /** All identity hashes are 1 in a simulating JVM, which would make lookups linear. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return called.operation();
  }
}
