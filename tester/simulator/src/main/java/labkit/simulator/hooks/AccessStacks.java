package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stacks of accesses that raced in an earlier run of the seed: to keep all would cost too much.
 */
final class AccessStacks {

  /** Names the thread by its number, which is the same in each run. */
  private record Key(AccessSite site, int thread) {

    static Key of(Access access) {
      return new Key(access.site(), access.context().actor().number());
    }
  }

  /** The latest access to one variable. */
  private record Taken(Object variable, DataRace.Stack stack) {}

  private final Map<Key, List<Taken>> taken = new HashMap<>();

  AccessStacks(List<DataRace> earlier) {
    for (DataRace race : earlier) {
      taken.put(Key.of(race.first().access()), new ArrayList<>());
    }
  }

  /** A thread accesses a variable. */
  @SuppressWarnings("ReferenceEquality") // one object for each variable
  void accessed(Object variable, ThreadState thread, int site) {
    if (taken.isEmpty()) {
      return;
    }
    List<Taken> there = taken.get(new Key(AccessSite.of(site), thread.held.actor.number()));
    if (there != null) {
      there.removeIf(before -> before.variable == variable);
      there.add(new Taken(variable, DataRace.Stack.now(thread.held.actor)));
    }
  }

  /**
   * The stack of the latest such access to the variable; null unless an earlier run had a race
   * there.
   */
  @SuppressWarnings("ReferenceEquality")
  DataRace.@Nullable Stack of(Object variable, Access access) {
    for (Taken each : taken.getOrDefault(Key.of(access), List.of())) {
      if (each.variable == variable) {
        return each.stack;
      }
    }
    return null;
  }
}
