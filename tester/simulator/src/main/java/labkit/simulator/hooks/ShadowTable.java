package labkit.simulator.hooks;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link ShadowState} of an object.
 *
 * <p>An object has a number, the index of its entry, which is stored in place of its identity hash.
 * When the hash is first asked for, it replaces the number, and the entry is then found by the
 * hash. Numbers are given in order and never reused, so they are the same in each run of a seed.
 */
final class ShadowTable {

  private static final int FIRST_ROOM = 1 << 12;
  private static final int FIRST_SWEEP = 1 << 16;

  /** Not 1, which is the hash of each object that was given no other (build/sim.args). */
  private static final int FIRST_NUMBER = 2;

  private static final int OF_CLASSES = 1;

  private @Nullable ShadowState[] numbered = new ShadowState[FIRST_ROOM];
  private int nextNumber = FIRST_NUMBER;
  private int sweepAt = FIRST_SWEEP;

  /** The entries of objects without a number, by hash. */
  private final Map<Integer, ShadowState> others = new HashMap<>();

  /** The entry of an object; null if it has none. */
  @Nullable ShadowState find(Object object) {
    int hash = MarkWord.hash(object);
    boolean isClass = object instanceof Class;
    if (hash == 0 && !isClass) {
      return null;
    }
    if (hash > 0 && hash < numbered.length) {
      ShadowState entry = numbered[hash];
      if (entry != null && entry.refersTo(object)) {
        return entry;
      }
    }
    return others.isEmpty() ? null : findAmongOthers(isClass ? OF_CLASSES : hash, object);
  }

  private @Nullable ShadowState findAmongOthers(int hash, Object object) {
    ShadowState entry = others.get(hash);
    while (entry != null && !entry.refersTo(object)) {
      entry = entry.next;
    }
    return entry;
  }

  /** The entry of an object, which gets one if it has none. */
  ShadowState of(Object object) {
    ShadowState found = find(object);
    return found != null ? found : add(object);
  }

  private ShadowState add(Object object) {
    ShadowState entry = new ShadowState(object);
    // The JDK has classes in hash maps of its own, so their hash must not change.
    if (object instanceof Class || MarkWord.isTaken(object)) {
      put(object instanceof Class ? OF_CLASSES : MarkWord.hash(object), entry);
      return entry;
    }
    int number = nextNumber++;
    if (number >= sweepAt) {
      sweep();
    }
    if (number >= numbered.length) {
      numbered = Arrays.copyOf(numbered, 2 * numbered.length);
    }
    MarkWord.setHash(object, number);
    numbered[number] = entry;
    return entry;
  }

  private void put(int hash, ShadowState entry) {
    entry.next = others.get(hash);
    others.put(hash, entry);
  }

  private void sweep() {
    int alive = 0;
    for (int i = FIRST_NUMBER; i < numbered.length; i++) {
      ShadowState entry = numbered[i];
      if (entry != null && entry.refersTo(null)) {
        numbered[i] = null;
      } else if (entry != null) {
        alive++;
      }
    }
    sweepAt = nextNumber + Math.max(FIRST_SWEEP, alive);
  }

  // ---- hashes

  /** Whether the object has a number in place of its identity hash. */
  boolean hasNumbered(Object object) {
    int hash = MarkWord.hash(object);
    ShadowState entry = hash > 0 && hash < numbered.length ? numbered[hash] : null;
    return entry != null && entry.refersTo(object);
  }

  /** Replaces the number of an object by its hash. */
  void rename(Object object, int hash) {
    int number = MarkWord.hash(object);
    ShadowState entry = numbered[number];
    numbered[number] = null;
    MarkWord.clearHash(object);
    MarkWord.setHash(object, hash);
    if (entry != null) {
      put(hash, entry);
    }
  }

  /** Removes the numbers of objects that outlive the run, such as constants and lambdas. */
  void forget() {
    for (ShadowState entry : numbered) {
      Object object = entry == null ? null : entry.get();
      if (object != null) {
        MarkWord.clearHash(object);
      }
    }
    numbered = new ShadowState[FIRST_ROOM];
    others.clear();
  }

  // ---- names

  /** The field in which an object was stored first; empty if it is not known. */
  String nameOf(Object object) {
    ShadowState entry = find(object);
    return entry == null || entry.name == null ? "" : entry.name;
  }
}
