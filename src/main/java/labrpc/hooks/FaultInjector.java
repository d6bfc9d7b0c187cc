package labrpc.hooks;

import java.util.Random;
import java.util.function.ToIntFunction;

/**
 * Makes the network's random decisions about messages. Each decision is labeled with its kind, so
 * that the tester's implementation can replay individual decisions.
 */
@FunctionalInterface
public interface FaultInjector {

  /** The kinds of decisions. */
  enum Decision {
    REQUEST_DELAY,
    LOST_REQUEST,
    LOST_REPLY,
    HELD_REPLY,
    DUPLICATE,
    UNREACHABLE
  }

  /**
   * Makes one decision on behalf of the calling thread.
   *
   * @param defaultValue the outcome for a message that suffers no fault
   * @param draw picks an outcome at random
   */
  int decide(Decision kind, int defaultValue, ToIntFunction<Random> draw);

  /** Returns an injector that draws every decision from one random number generator. */
  static FaultInjector of(Random random) {
    return (_, _, draw) -> draw.applyAsInt(random);
  }
}
