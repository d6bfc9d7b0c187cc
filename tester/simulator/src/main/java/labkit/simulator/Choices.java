package labkit.simulator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Makes all choices of a run. The identity of a choice is its kind, its chooser, and how many
 * choices of this kind the chooser has made before. Its drawn value is a hash of the seed and this
 * identity; its usual value is the typical one. So replacing one drawn value by the usual one does
 * not change what other choices draw.
 *
 * <p>The random numbers that the solution and the test draw are keyed by thread in the same way,
 * and are always drawn.
 *
 * <p>Threading: the running thread of the simulation.
 */
public final class Choices {

  private static final long HOST = 3;

  private final long seed;
  private final AllowedChoices allowed;
  private final ChoiceRecorder recorder;
  private final Timers timers;
  private final Map<String, Integer> hosts = new HashMap<>();
  private final List<AdverseChoice> taken = new ArrayList<>();
  private long adverse;

  Choices(long seed, AllowedChoices allowed, ChoiceRecorder recorder, Timers timers) {
    this.seed = HashRandom.mix(seed, 0);
    this.allowed = allowed;
    this.recorder = recorder;
    this.timers = timers;
  }

  /** The key of a new host, made of its name and how many hosts have had that name. */
  long hostKey(String name) {
    int instance = hosts.merge(name, 1, Integer::sum);
    return HashRandom.mix(HashRandom.mix(HOST, name.hashCode()), instance);
  }

  /** The random number that the seed gives to a choice. */
  long value(long id) {
    return HashRandom.mix(seed, id);
  }

  /**
   * Whether a choice may take its drawn value, which is not the usual one. Records it if it may.
   */
  boolean may(Chooser who, long id, ChoiceKind kind, long value) {
    long number = adverse++;
    boolean may = allowed.allows(number, id, kind);
    if (may && recorder != ChoiceRecorder.NONE) {
      boolean hasWords = recorder == ChoiceRecorder.WORDS;
      taken.add(
          new AdverseChoice(
              number,
              id,
              kind,
              value,
              timers.sinceStartNanos(),
              hasWords ? who.nameForUsers() : "",
              hasWords ? who.placeOfChoice() : "",
              hasWords ? who.message() : ""));
    }
    return may;
  }

  /** Draws a value from a generator of its own; returns the usual one if it is not allowed. */
  int choose(Chooser who, ChoiceKind kind, int usual, ToIntFunction<Random> draw) {
    long id = who.next(kind);
    int drawn = draw.applyAsInt(new Random(value(id)));
    return drawn != usual && may(who, id, kind, drawn) ? drawn : usual;
  }

  /** A uniformly drawn time between the two; the usual value is in the middle. */
  long between(Chooser who, ChoiceKind kind, long least, long most) {
    long id = who.next(kind);
    long usual = least + (most - least) / 2;
    long drawn = least + (long) (HashRandom.unit(value(id)) * (most - least + 1));
    return drawn != usual && may(who, id, kind, drawn) ? drawn : usual;
  }

  /** A random number for the code of a thread: its own, or the test's. */
  long number(Chooser thread) {
    return value(thread.nextNumber());
  }

  /** A generator with a sequence for each thread: none shifts the numbers of another. */
  Random numbersByThread(Supplier<Chooser> running) {
    return new Random(0) {
      @Override
      protected int next(int bits) {
        return (int) (number(running.get()) >>> (Long.SIZE - bits));
      }
    };
  }

  /** The choices that were adverse, in the order of the run; none if nobody asked for notes. */
  List<AdverseChoice> taken() {
    return List.copyOf(taken);
  }
}
