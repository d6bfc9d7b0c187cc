package labkit.hints;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.events.Request;
import labkit.index.Call;
import labkit.index.Rpc;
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

  /** The requests of a client's outermost call, such as acquire(), since its last pause. */
  private static final class Burst {
    final Call call;
    final long sinceNanos;
    final Map<Attempt, Integer> sends = new HashMap<>();
    int requests;
    long lastActiveNanos;

    Burst(Call call, long sinceNanos) {
      this.call = call;
      this.sinceNanos = sinceNanos;
    }
  }

  private record Longest(Burst burst, int requests, RecordedEvent last) {}

  private final Map<Integer, Burst> burstsByClient = new HashMap<>();
  private @Nullable Longest longest;

  void onClientRpc(RecordedEvent recorded, Rpc rpc) {
    Burst burst = burstsByClient.get(rpc.from().number());
    // A call that fails has taken a while, which is as good as a pause.
    if (recorded.event() instanceof Event.Arrived && burst != null) {
      burst.lastActiveNanos = recorded.nanos();
    }
    if (!(recorded.event() instanceof Event.Sent sent)) {
      return;
    }
    if (burst == null
        || !burst.call.equals(rpc.calls.getFirst())
        || recorded.nanos() - burst.lastActiveNanos >= MIN_PAUSE_NANOS) {
      burst = new Burst(rpc.calls.getFirst(), recorded.nanos());
      burstsByClient.put(rpc.from().number(), burst);
    }
    burst.lastActiveNanos = recorded.nanos();
    burst.requests++;
    Attempt attempt =
        new Attempt(sent.to(), sent.method(), Arrays.hashCode(sent.request().bytes()));
    int repeats = burst.sends.merge(attempt, 1, Integer::sum);
    if (repeats >= MIN_REPEATS && (longest == null || longest.requests < burst.requests)) {
      longest = new Longest(burst, burst.requests, recorded);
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
    return Optional.ofNullable(longest).map(it -> Notice.note(describe(it)));
  }

  private static String describe(Longest longest) {
    CodePosition position = longest.last.position();
    return String.format(
        Locale.ROOT,
        "a %s retries without pausing%s: it sent %d requests in %.2f s during one call; sleep briefly before trying again",
        senderOf(longest.burst.call.called),
        position == null ? "" : " " + new CodePosition("", position.frames()).describeMethods(),
        longest.requests,
        (longest.last.nanos() - longest.burst.sinceNanos) / 1e9);
  }
}
