package labkit.advice;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import org.jspecify.annotations.Nullable;

/**
 * A clerk or a lock sends one request again and again during one call, as soon as each reply
 * arrives. Requests that differ are not counted, because they may be useful work.
 */
final class UnpausedRetries {

  /** Less than the shortest sleep, even on a fast clock. */
  private static final long MIN_PAUSE_NANOS = 500_000;

  /** Far more than a search for the leader, or a few lost races for a lock, can explain. */
  private static final int MIN_REPEATS = 20;

  private record Attempt(int server, String method, int contentHash) {}

  /** A client's outermost call, such as acquire() rather than its Get. */
  private static final class Call {
    final Event.Called event;
    long lastActiveNanos;

    // Since the last pause.
    final Map<Attempt, Integer> sends = new HashMap<>();
    int requests;
    long sinceNanos;

    Call(Event.Called event) {
      this.event = event;
    }
  }

  private record Burst(String sender, int requests, long nanos, @Nullable CodePosition position) {}

  private final Map<Integer, Call> callsByClient = new HashMap<>();
  private @Nullable Burst longest;

  void onEvent(RecordedEvent recorded) {
    switch (recorded.event()) {
      case Event.Called called -> callsByClient.putIfAbsent(called.client(), new Call(called));
      case Event.Returned returned -> end(returned.operation());
      case Event.Abandoned(int operation) -> end(operation);
      case Event.Sent sent -> callOf(sent.from()).ifPresent(it -> onSent(it, sent, recorded));
      // A call that fails has taken a while, which is as good as a pause.
      case Event.Arrived arrived ->
          callOf(arrived.caller()).ifPresent(it -> it.lastActiveNanos = recorded.nanos());
      default -> {}
    }
  }

  private void end(int operation) {
    callsByClient.values().removeIf(call -> call.event.operation() == operation);
  }

  private Optional<Call> callOf(Caller caller) {
    return caller.kind() == Caller.Kind.CLIENT
        ? Optional.ofNullable(callsByClient.get(caller.number()))
        : Optional.empty();
  }

  private void onSent(Call call, Event.Sent sent, RecordedEvent recorded) {
    if (call.requests == 0 || recorded.nanos() - call.lastActiveNanos >= MIN_PAUSE_NANOS) {
      call.sends.clear();
      call.requests = 0;
      call.sinceNanos = recorded.nanos();
    }
    call.lastActiveNanos = recorded.nanos();
    call.requests++;
    Attempt attempt =
        new Attempt(sent.to(), sent.method(), Arrays.hashCode(sent.request().bytes()));
    int repeats = call.sends.merge(attempt, 1, Integer::sum);
    if (repeats >= MIN_REPEATS && (longest == null || longest.requests < call.requests)) {
      long nanos = recorded.nanos() - call.sinceNanos;
      longest = new Burst(senderOf(call.event), call.requests, nanos, recorded.position());
    }
  }

  private static String senderOf(Event.Called call) {
    return switch (call.request()) {
      case Request.Lock _ -> "lock";
      case Request.Configure _ -> "controller";
      case Request.Simple.INIT_CONTROLLER -> "controller";
      default -> "clerk";
    };
  }

  Optional<Notice> notice() {
    return Optional.ofNullable(longest).map(burst -> Notice.note(describe(burst)));
  }

  private static String describe(Burst burst) {
    return String.format(
        Locale.ROOT,
        "a %s retries without pausing%s: it sent %d requests in %.2f s during one call; sleep briefly before trying again",
        burst.sender,
        burst.position == null
            ? ""
            : " " + new CodePosition("", burst.position.frames()).describeMethods(),
        burst.requests,
        burst.nanos / 1e9);
  }
}
