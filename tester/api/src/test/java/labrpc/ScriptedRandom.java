package labrpc;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.IntSupplier;

/**
 * Returns a scripted value for each bound of {@code nextInt(bound)}, so that a test controls what
 * the network does. Any unscripted draw fails the test.
 */
final class ScriptedRandom extends Random {

  private static final long serialVersionUID = 1;

  /** Each of {@link NetworkFaults}' draws is identified by its bound. */
  static final int REQUEST_DELAY = 27;

  static final int LOSS_OR_UNREACHABLE_DELAY = 100;
  static final int UNREACHABLE_LONG_DELAY = 7000;
  static final int HOLD_BACK = 3;
  static final int HOLD_BACK_SPREAD = 2000;

  private final transient Map<Integer, IntSupplier> draws = new HashMap<>();

  /** A call to an unreachable server fails after this delay. */
  static ScriptedRandom givingUpAfter(int ms) {
    return new ScriptedRandom().on(LOSS_OR_UNREACHABLE_DELAY, ms);
  }

  /** Each reply is held back for this long, on top of the 200 ms minimum. */
  static ScriptedRandom holdingBack(int ms) {
    return new ScriptedRandom().on(HOLD_BACK, 1).on(HOLD_BACK_SPREAD, 0).on(1, ms);
  }

  ScriptedRandom on(int bound, IntSupplier draw) {
    draws.put(bound, draw);
    return this;
  }

  ScriptedRandom on(int bound, int draw) {
    return on(bound, () -> draw);
  }

  @Override
  public int nextInt(int bound) {
    IntSupplier draw = draws.get(bound);
    if (draw == null) {
      throw new AssertionError("unscripted draw with bound " + bound);
    }
    return draw.getAsInt();
  }
}
