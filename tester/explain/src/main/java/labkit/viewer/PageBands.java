package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Band;

/** Collects the timeline's bands: shaded periods in which a partition or network mode applies. */
final class PageBands {

  private final List<Band> closed = new ArrayList<>();
  private final Map<String, Band> open = new LinkedHashMap<>(); // by kind

  /** The sides of each server group that is currently partitioned. One band shows them all. */
  private final Map<Integer, String> sidesByGroup = new TreeMap<>();

  private PageBands() {}

  static List<Band> of(Timeline timeline) {
    PageBands bands = new PageBands();
    timeline.entries().forEach(bands::update);
    List<Band> all = new ArrayList<>(bands.closed);
    all.addAll(bands.open.values());
    all.sort(Comparator.comparingLong(Band::fromMicros));
    return all;
  }

  private void update(RecordedEvent entry) {
    if (entry.event() instanceof Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn)) {
      show(entry.micros(), mode.name(), isOn ? mode.label() : "");
    } else if (entry.event() instanceof Event.PartitionChanged it) {
      sidesByGroup.compute(
          it.group(),
          (_, _) -> it.sides().size() > 1 ? EventFormatter.describeSides(it.sides()) : null);
      String sides = String.join("; ", sidesByGroup.values());
      show(entry.micros(), "PARTITION", sides.isEmpty() ? "" : "partition " + sides);
    }
  }

  /** From now on, the band of this kind has this text. An empty text ends it. */
  private void show(long atMicros, String kind, String text) {
    Band before = open.get(kind);
    if (before != null && !before.text().equals(text)) {
      closed.add(new Band(before.fromMicros(), atMicros, kind, before.text()));
      open.remove(kind);
    }
    if (!text.isEmpty()) {
      open.putIfAbsent(kind, new Band(atMicros, null, kind, text));
    }
  }
}
