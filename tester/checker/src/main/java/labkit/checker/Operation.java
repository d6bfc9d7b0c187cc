package labkit.checker;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A client's call and, unless it is pending, its return.
 *
 * <p>A stamp is a sequence number that orders all calls and returns in a history: x precedes y if
 * and only if x's return stamp is less than y's call stamp. Times in seconds are only for display.
 *
 * @param id unique within the history
 * @param client the caller, which runs at most one operation at a time
 * @param call the stamp of the call
 * @param callSeconds the time of the call since the test started
 * @param returned empty for a pending operation, which may or may not have taken effect
 */
public record Operation<I, O>(
    int id, int client, I input, long call, double callSeconds, Optional<Return<O>> returned) {

  /** The return stamp of a pending operation: later than every stamp. */
  public static final long NEVER = Long.MAX_VALUE;

  /** An operation's result, with the stamp and the test time at which it returned. */
  public record Return<O>(O output, long stamp, double seconds) {
    public Return {
      requireNonNull(output, "the output");
      requireValidTime(stamp, seconds);
    }
  }

  public Operation {
    requireNonNull(input, "the input");
    requireValidTime(call, callSeconds);
    if (returned.isPresent() && returned.get().stamp() < call) {
      throw new IllegalArgumentException(
          "operation %d returns at %d, before its call at %d"
              .formatted(id, returned.get().stamp(), call));
    }
  }

  public Operation<I, O> with(Optional<Return<O>> newReturn) {
    return new Operation<>(id, client, input, call, callSeconds, newReturn);
  }

  public boolean isPending() {
    return returned.isEmpty();
  }

  /** The stamp of the return, or {@link #NEVER}. */
  public long end() {
    return returned.isPresent() ? returned.get().stamp() : NEVER;
  }

  public Optional<O> output() {
    return returned.map(Return::output);
  }

  private static void requireNonNull(@Nullable Object part, String name) {
    if (part == null) {
      throw new IllegalArgumentException(name + " of an operation must not be null");
    }
  }

  private static void requireValidTime(long stamp, double seconds) {
    if (stamp == NEVER || stamp == Long.MIN_VALUE) {
      throw new IllegalArgumentException("sequence number " + stamp + " is out of range");
    }
    if (!Double.isFinite(seconds)) {
      throw new IllegalArgumentException("a time must be finite, not " + seconds);
    }
  }
}
