package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.events.FieldChange;
import labkit.events.OneLine;

/**
 * Keeps a run's changes within a memory limit. The field that takes the most room loses its oldest
 * changes, so that a tick counter cannot crowd out a vote.
 */
final class RetainedChanges {

  private static final int MAX_MB = 32;
  private static final long MAX_BYTES = (long) MAX_MB << 20;

  /** A change's objects and string headers. */
  private static final int OVERHEAD_BYTES = 250;

  private record Entry(int position, FieldChange change) {
    /** Stacks are shared, and a string takes up to two bytes per character. */
    long bytes() {
      int length = change.difference().length() + change.value().length() + change.rpc().length();
      return OVERHEAD_BYTES + 2L * length;
    }
  }

  private static final class History {
    final String field;
    final Deque<Entry> entries = new ArrayDeque<>();
    long bytes;

    History(String field) {
      this.field = field;
    }
  }

  private final Map<String, History> byField = new TreeMap<>();
  private final Set<String> truncatedFields = new TreeSet<>();
  private int count;
  private int droppedCount;
  private long bytes;

  void add(FieldChange change) {
    String field = change.variable().type() + "." + change.variable().field();
    History history = byField.computeIfAbsent(field, History::new);
    Entry entry = new Entry(count++, change);
    history.entries.add(entry);
    history.bytes += entry.bytes();
    bytes += entry.bytes();
    while (bytes > MAX_BYTES) {
      dropOldest(Collections.max(byField.values(), Comparator.comparingLong(it -> it.bytes)));
    }
  }

  private void dropOldest(History history) {
    Entry oldest = history.entries.removeFirst();
    history.bytes -= oldest.bytes();
    bytes -= oldest.bytes();
    droppedCount += oldest.change.isDefaultValue() ? 0 : 1;
    truncatedFields.add(history.field);
  }

  List<FieldChange> inOrder() {
    return byField.values().stream()
        .flatMap(history -> history.entries.stream())
        .sorted(Comparator.comparingInt(Entry::position))
        .map(Entry::change)
        .toList();
  }

  Optional<String> note() {
    return truncatedFields.isEmpty()
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "to stay within %d MB, the history omits the %,d oldest changes to %s",
                MAX_MB,
                droppedCount,
                OneLine.of(String.join(", ", truncatedFields))));
  }
}
