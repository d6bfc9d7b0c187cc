package labkit.explain.code;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import labkit.simulator.hooks.StepHooks;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Cell}s of a run's objects. */
final class Heap {

  /** A larger array counts as one cell. A smaller one usually has an element for each server. */
  private static final int MAX_SEPARATE_ELEMENTS = 16;

  /** What is known about one object. */
  static final class Shadow {

    /** Null if code outside the solution has created it. */
    @Nullable Step creation;

    /** Null unless the Code view follows values through it. */
    @Nullable Contents values;

    /**
     * Its own, and those of its views and of the collection that it wraps, if they are followed.
     */
    final List<ObjectHistory> histories = new ArrayList<>(0);

    // Only FIELD= needs these.
    boolean hasWatchedFields;

    /** Whether it was last used outside a constructor, after which a decoder may set its fields. */
    boolean isSettled;

    /** If it is a request or a reply, what a thread that has it in hand is doing. */
    @Nullable String rpc;

    final Cell contents = new Cell(null, Cell.WHOLE);
    private final List<Cell> parts = new ArrayList<>(0);
    private @Nullable Map<Object, Cell> entries;

    /** The map that has those entries. Its views share this shadow. */
    @Nullable Map<?, ?> map;

    private Cell.@Nullable Write latestOfAllElements;

    @Nullable Cell findField(Variable field) {
      for (int i = 0; i < parts.size(); i++) {
        if (field.equals(parts.get(i).variable)) {
          return parts.get(i);
        }
      }
      return null;
    }

    Cell field(Variable field) {
      Cell cell = findField(field);
      if (cell == null) {
        cell = new Cell(field, Cell.WHOLE);
        parts.add(cell);
      }
      return cell;
    }

    Cell element(int index) {
      if (index < 0 || index >= MAX_SEPARATE_ELEMENTS) {
        return contents;
      }
      while (parts.size() <= index) {
        Cell cell = new Cell(null, parts.size());
        cell.latest = latestOfAllElements;
        parts.add(cell);
      }
      parts.get(index).variable = contents.variable;
      return parts.get(index);
    }

    /** What a map holds for a number, a string or another scalar. */
    Cell entry(Map<?, ?> owner, Object key) {
      map = owner;
      if (entries == null) {
        entries = new HashMap<>();
      }
      Cell cell = entries.get(key);
      if (cell == null) {
        cell = new Cell(null, Cell.WHOLE);
        cell.isEntry = true;
        cell.latest = latestOfAllElements;
        entries.put(key, cell);
      }
      cell.variable = contents.variable;
      return cell;
    }

    /** For a change to a map whose keys are unknown, such as {@code clear}. */
    void changeAllEntries(Cell.Write write) {
      latestOfAllElements = write;
      Map<?, ?> owner = map;
      if (entries == null || owner == null) {
        return;
      }
      // A comparator may be the solution's code.
      boolean canLookUp =
          write.method().startsWith("remove")
              && Cell.sizeOf(owner).isPresent()
              && !(owner instanceof SortedMap<?, ?> sorted && sorted.comparator() != null);
      for (Object key : List.copyOf(entries.keySet())) {
        if (!canLookUp || !owner.containsKey(key)) {
          Objects.requireNonNull(entries.remove(key)).change(write.step(), write.method());
        }
      }
    }

    /** For a call such as {@code Arrays.fill}. */
    void changeAllElements(Cell.Write write) {
      latestOfAllElements = write;
      parts.forEach(cell -> cell.change(write.step(), write.method()));
    }
  }

  private final Shadow statics = new Shadow();

  /** A restarted server gets a copy of its Persister, so all of them count as one object. */
  private final Map<Integer, Shadow> disks = new HashMap<>();

  /** The owner is null for a static field. */
  Shadow of(@Nullable Object owner, int server) {
    Shadow shadow = find(owner, server);
    if (shadow == null) {
      shadow = new Shadow();
      if (owner != null) {
        StepHooks.setTag(owner, shadow);
      }
    }
    return shadow;
  }

  @Nullable Shadow find(@Nullable Object owner, int server) {
    if (owner == null) {
      return statics;
    }
    Shadow shadow = (Shadow) StepHooks.tagOf(owner);
    if (shadow == null && owner.getClass().getName().equals("raft.Persister")) {
      return disks.computeIfAbsent(server, _ -> new Shadow());
    }
    return shadow;
  }

  /** Makes a view, such as a sublist, share the cells of its collection. */
  void alias(Object view, Shadow collection) {
    StepHooks.setTag(view, collection);
  }

  /** False for values that many lines share, or that have no history of their own. */
  static boolean hasIdentity(@Nullable Object object) {
    return object != null
        && !(object instanceof String
            || object instanceof Integer
            || object instanceof Long
            || object instanceof Double
            || object instanceof Boolean
            || object instanceof Enum
            || object instanceof Class
            || object instanceof Thread);
  }
}
