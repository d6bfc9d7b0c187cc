package labkit.checker;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call of a client and, unless it is pending, its return.
 *
 * <p>Stamps order all calls and returns of a history: x came before y if and only if x's end is
 * smaller than y's call. The seconds are only shown to people and never decide a verdict.
 *
 * @param id the operation's id, unique in its history
 * @param client the client that called; a client has at most one operation running at a time
 * @param input the arguments of the operation
 * @param call the stamp of the call
 * @param callSeconds the time of the call, in seconds of the test
 * @param returned the return; empty for a pending operation, which may or may not have taken effect
 */
public record Operation<I, O>(
    int id, int client, I input, long call, double callSeconds, Optional<Return<O>> returned) {

  /** The end of a pending operation: later than every stamp. */
  public static final long NEVER = Long.MAX_VALUE;

  /**
   * The return of an operation.
   *
   * @param output the answer
   * @param stamp the stamp of the return
   * @param seconds the time of the return, in seconds of the test
   */
  public record Return<O>(O output, long stamp, double seconds) {
    public Return {
      requireSomething(output, "the output");
      requireMoment(stamp, seconds);
    }
  }

  /** Checks that nothing is null, and that the operation did not return before its call. */
  public Operation {
    requireSomething(input, "the input");
    requireMoment(call, callSeconds);
    if (returned.isPresent() && returned.get().stamp() < call) {
      throw new IllegalArgumentException(
          "operation %d returns at %d, before its call at %d"
              .formatted(id, returned.get().stamp(), call));
    }
  }

  /** The same call with another return, or none. */
  public Operation<I, O> with(Optional<Return<O>> end) {
    return new Operation<>(id, client, input, call, callSeconds, end);
  }

  /** Whether the operation has not returned. */
  public boolean isPending() {
    return returned.isEmpty();
  }

  /** The stamp of the return, or {@link #NEVER}. */
  public long end() {
    return returned.isPresent() ? returned.get().stamp() : NEVER;
  }

  /** The answer, if there is one. */
  public Optional<O> output() {
    return returned.map(Return::output);
  }

  private static void requireSomething(@Nullable Object part, String name) {
    if (part == null) {
      throw new IllegalArgumentException(name + " of an operation must not be null");
    }
  }

  private static void requireMoment(long stamp, double seconds) {
    if (stamp == NEVER || stamp == Long.MIN_VALUE) {
      throw new IllegalArgumentException("stamp " + stamp + " is out of range");
    }
    if (!Double.isFinite(seconds)) {
      throw new IllegalArgumentException("a time must be finite, not " + seconds);
    }
  }
}
