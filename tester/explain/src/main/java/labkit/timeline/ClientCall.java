package labkit.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import org.jspecify.annotations.Nullable;

/** One client operation, with its result and the RPCs that it sent. */
public final class ClientCall {

  /** Its position in {@link Timeline#calls}. */
  public final int position;

  public final RecordedEvent start;
  public final Event.Called called;
  private final List<RecordedRpc> rpcs = new ArrayList<>();
  private @Nullable RecordedEvent end;

  private ClientCall(int position, RecordedEvent start, Event.Called called) {
    this.position = position;
    this.start = start;
    this.called = called;
  }

  /** A run's operations by their number, in call order. */
  static Map<Integer, ClientCall> assemble(List<RecordedEvent> entries, RecordedRpcs rpcs) {
    Map<Integer, ClientCall> calls = new LinkedHashMap<>();
    Map<Caller, List<ClientCall>> pending = new HashMap<>();
    for (RecordedEvent entry : entries) {
      switch (entry.event()) {
        case Event.Called called when !calls.containsKey(called.operation()) -> {
          ClientCall call = new ClientCall(calls.size(), entry, called);
          calls.put(called.operation(), call);
          pending.computeIfAbsent(call.client(), _ -> new ArrayList<>()).add(call);
        }
        case Event.Returned returned -> finish(calls.get(returned.operation()), entry);
        case Event.Abandoned(int operation) -> finish(calls.get(operation), entry);
        case Event.Sent sent when pending.containsKey(sent.from()) ->
            assign(rpcs.of(sent).orElseThrow(), pending.get(sent.from()));
        default -> {}
      }
    }
    return calls;
  }

  private static void finish(@Nullable ClientCall call, RecordedEvent end) {
    if (call != null && call.end == null) {
      call.end = end;
    }
  }

  /** An RPC belongs to its client's latest pending operation that is not for a different key. */
  private static void assign(RecordedRpc rpc, List<ClientCall> pending) {
    pending.removeIf(call -> call.end != null);
    Optional<String> key = MessageFields.of(rpc.sent().request()).text("key");
    for (ClientCall call : pending.reversed()) {
      if (key.isEmpty() || call.called.key().isEmpty() || key.get().equals(call.called.key())) {
        call.rpcs.add(rpc);
        rpc.call = call;
        return;
      }
    }
  }

  public Caller client() {
    return Caller.client(called.client());
  }

  public List<RecordedRpc> rpcs() {
    return rpcs;
  }

  /** Whether this is the last of its RPCs that got a reply. */
  public boolean isLastReplied(RecordedRpc rpc) {
    return rpc.arrived().isPresent()
        && rpcs.reversed().stream()
            .takeWhile(it -> it != rpc)
            .allMatch(it -> it.arrived().isEmpty());
  }

  /** When it returned or was abandoned; empty if it was still pending at the end of the run. */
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

  /**
   * Overridden because all identity hashes are 1 in a simulating JVM, which would make lookups
   * linear.
   */
  @Override
  public int hashCode() {
    return called.operation();
  }
}
