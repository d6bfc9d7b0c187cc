package labkit.explain.fields;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import labkit.events.Caller;
import labkit.simulator.fields.Shape;
import org.jspecify.annotations.Nullable;

/** Finds the mirrors that a change to an object may have made outdated. */
final class Mirrors {

  private static final int MIN_REMOVALS_PER_PURGE = 100;

  final FieldSelection selection;
  final Budget budget;

  // Keyed by class name, because all Class objects have the same hash in a simulator's JVM.
  private final Map<String, Shape> shapes = new HashMap<>();
  private final Map<String, List<Mirror>> mutable = new LinkedHashMap<>();

  private int size;
  private int removals;

  Mirrors(FieldSelection selection, Budget budget) {
    this.selection = selection;
    this.budget = budget;
  }

  /** Null counts as a scalar. */
  Shape shapeOf(@Nullable Object object) {
    Class<?> type = object == null ? String.class : object.getClass();
    return shapes.computeIfAbsent(type.getName(), _ -> new Shape(type, selection.solution));
  }

  /** The collection behind any wrappers. A suspended thread may hold a wrapper's monitor. */
  Object unwrap(Object object) {
    return shapeOf(object)
        .delegate
        .map(field -> Shape.valueOf(field, object))
        .map(this::unwrap)
        .orElse(object);
  }

  void add(Object source, Mirror mirror) {
    mutable.computeIfAbsent(source.getClass().getName(), _ -> new ArrayList<>()).add(mirror);
    size++;
  }

  /** Removes discarded mirrors in batches, because finding one takes a linear search. */
  void onDiscarded() {
    if (++removals > MIN_REMOVALS_PER_PURGE + size / 2) {
      mutable.values().forEach(list -> list.removeIf(Mirror::isDiscarded));
      size -= removals;
      removals = 0;
    }
  }

  boolean mayInclude(Class<?> type) {
    return mutable.containsKey(type.getName()) || (size > 0 && mayBeView(type));
  }

  /** Iterators, entries, sublists and key sets are nested classes, but sorted subsets are not. */
  private static boolean mayBeView(Class<?> type) {
    return (type.getName().startsWith("java.util.") && type.getName().contains("$"))
        || type == TreeSet.class
        || type == ConcurrentSkipListSet.class;
  }

  /** A view does not say whose it is, so it may affect any collection that the actor can reach. */
  List<Mirror> affectedBy(Object changed, Caller actor) {
    Object object = unwrap(changed);
    List<Mirror> candidates = mutable.getOrDefault(object.getClass().getName(), List.of());
    budget.spend(candidates.size());
    List<Mirror> affected = new ArrayList<>();
    for (Mirror mirror : candidates) {
      if (mirror.reflects(object)) {
        affected.add(mirror);
      }
    }
    if (affected.isEmpty() && mayBeView(object.getClass())) {
      budget.spend(size);
      for (List<Mirror> list : mutable.values()) {
        list.stream()
            .filter(it -> it.shape.isCollection() && it.field.isReachableBy(actor))
            .forEach(affected::add);
      }
    }
    return affected;
  }
}
