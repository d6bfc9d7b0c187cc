package labkit.simulator.choices;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Makes every nondeterministic choice in a run. A choice has a <em>default</em> value, such as
 * typical latency or no loss, and a value drawn from a hash of the seed and the choice's ID. If the
 * two differ, using the drawn value is an <em>injection</em>: an injected fault or delay. The ID
 * combines the kind, the {@link Chooser} (the thread or simulated machine concerned) and a per-kind
 * counter, so resetting one choice to its default does not change the others.
 *
 * <p>Random numbers for the solution and the test are keyed by thread in the same way, but have no
 * default.
 *
 * <p>Threading: used by the scheduler and the running simulated thread, which never run at once.
 */
public final class Choices {

  /** Arbitrary, but changing it changes the run of every seed. */
  private static final long HOST_SALT = 3;

  private final long seed;
  private final AllowedInjections allowed;
  private final InjectionRecordingLevel recordingLevel;
  private final LongSupplier clock;
  private final Map<String, Integer> hostCounts = new HashMap<>();
  private final List<Injection> recorded = new ArrayList<>();

  public Choices(
      long seed,
      AllowedInjections allowed,
      InjectionRecordingLevel recordingLevel,
      LongSupplier clock) {
    this.seed = HashRandom.mix(seed, 0);
    this.allowed = allowed;
    this.recordingLevel = recordingLevel;
    this.clock = clock;
  }

  /** The key for a new simulated machine's choice IDs. A reused name gets a new key. */
  public long hostKey(String name) {
    int instance = hostCounts.merge(name, 1, Integer::sum);
    return HashRandom.mix(HashRandom.mix(HOST_SALT, name.hashCode()), instance);
  }

  public long hashFor(long choiceId) {
    return HashRandom.mix(seed, choiceId);
  }

  /** Returns whether the caller may inject the fault or delay that it drew; if so, records it. */
  public boolean tryInject(Chooser chooser, long id, ChoiceKind kind, long value) {
    boolean isAllowed = allowed.allows(id, kind);
    if (isAllowed && recordingLevel != InjectionRecordingLevel.NONE) {
      boolean hasDetails = recordingLevel == InjectionRecordingLevel.DETAILS;
      recorded.add(
          new Injection(
              id,
              kind,
              value,
              clock.getAsLong(),
              hasDetails ? chooser.displayName() : "",
              hasDetails ? chooser.sourceLocation() : "",
              hasDetails ? chooser.currentRpc() : ""));
    }
    return isAllowed;
  }

  /**
   * Draws a value from a generator that is seeded for this choice alone. Returns the default
   * instead if {@link AllowedInjections} rules the choice out.
   */
  public int choose(
      Chooser chooser, ChoiceKind kind, int defaultValue, ToIntFunction<Random> draw) {
    long id = chooser.nextChoiceId(kind);
    int drawn = draw.applyAsInt(new Random(hashFor(id)));
    return drawn != defaultValue && tryInject(chooser, id, kind, drawn) ? drawn : defaultValue;
  }

  /** Like {@link #choose}, for a uniform draw from min to max. The default is the midpoint. */
  public long chooseDuration(Chooser chooser, ChoiceKind kind, long min, long max) {
    long id = chooser.nextChoiceId(kind);
    long defaultValue = min + (max - min) / 2;
    long drawn = min + (long) (HashRandom.toUnitInterval(hashFor(id)) * (max - min + 1));
    return drawn != defaultValue && tryInject(chooser, id, kind, drawn) ? drawn : defaultValue;
  }

  /** The next random number for solution or test code. */
  public long nextRandom(Chooser thread) {
    return hashFor(thread.nextRandomId());
  }

  /** A generator with an independent sequence for each thread. */
  public Random perThreadRandom(Supplier<Chooser> running) {
    return new Random(0) {
      @Override
      protected int next(int bits) {
        return (int) (nextRandom(running.get()) >>> (Long.SIZE - bits));
      }
    };
  }

  /** The injections so far, in order; none if recording is off. */
  public List<Injection> recorded() {
    return List.copyOf(recorded);
  }
}
