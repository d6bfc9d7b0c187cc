package labkit.report;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;

/**
 * Distinguishes a partition that healed from one whose other side crashed. A partition event lists
 * only running servers, so it has a single side in both cases.
 */
final class PartitionEnds {

  private final Set<RecordedEvent> endedByCrash = new HashSet<>();

  PartitionEnds(Timeline timeline) {
    Map<Integer, List<List<Integer>>> sidesByGroup = new HashMap<>();
    for (RecordedEvent entry : timeline.entries()) {
      if (entry.event() instanceof Event.PartitionChanged partition) {
        List<List<Integer>> before = sidesByGroup.put(partition.group(), partition.sides());
        // Healing joins sides; after a crash, the remaining side is unchanged.
        if (before != null
            && partition.sides().size() == 1
            && before.containsAll(partition.sides())) {
          endedByCrash.add(entry);
        }
      }
    }
  }

  /** Whether only one side of a partition remains because the other servers are down. */
  boolean isEndedByCrash(RecordedEvent entry) {
    // Test the type first, because hashing other events may call the student's hashCode().
    return entry.event() instanceof Event.PartitionChanged && endedByCrash.contains(entry);
  }

  /** Describes a partition that ended by a crash, or returns empty for any other event. */
  Optional<String> describe(RecordedEvent entry) {
    return entry.event() instanceof Event.PartitionChanged(List<List<Integer>> sides)
            && isEndedByCrash(entry)
        ? Optional.of(
            "partition: " + EventFormatter.describeSides(sides) + " | the other servers are down")
        : Optional.empty();
  }
}
