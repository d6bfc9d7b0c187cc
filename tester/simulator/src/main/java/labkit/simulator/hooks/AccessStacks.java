package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Captures stack traces where the first access of a race occurred in an earlier run of the same
 * seed. Capturing one at every access would be too slow.
 */
final class AccessStacks {

  /** A source location and a thread. Thread numbers are stable across runs. */
  private record Key(AccessSite site, int thread) {

    static Key of(Access access) {
      return new Key(access.site(), access.context().thread().number());
    }
  }

  /** The stack of the latest access to one variable. */
  private record Capture(Object variable, DataRace.Stack stack) {}

  private final Map<Key, List<Capture>> captured = new HashMap<>();

  AccessStacks(List<DataRace> knownRaces) {
    for (DataRace race : knownRaces) {
      captured.put(Key.of(race.first().access()), new ArrayList<>());
    }
  }

  @SuppressWarnings("ReferenceEquality") // variables are compared by identity
  void record(Object variable, ThreadState thread, int siteId) {
    if (captured.isEmpty()) {
      return;
    }
    List<Capture> captures =
        captured.get(new Key(AccessSite.byId(siteId), thread.heldLocks.owner.number()));
    if (captures != null) {
      captures.removeIf(previous -> previous.variable == variable);
      captures.add(new Capture(variable, DataRace.Stack.now(thread.heldLocks.owner)));
    }
  }

  /** The stack of the latest matching access; null unless an earlier run had a race there. */
  @SuppressWarnings("ReferenceEquality")
  DataRace.@Nullable Stack stackOf(Object variable, Access access) {
    for (Capture capture : captured.getOrDefault(Key.of(access), List.of())) {
      if (capture.variable == variable) {
        return capture.stack;
      }
    }
    return null;
  }
}
