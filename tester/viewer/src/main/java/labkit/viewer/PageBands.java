package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Band;
import labkit.viewer.PageData.BandKind;

/** Collects the timeline's bands: shaded periods in which a partition or network mode applies. */
final class PageBands {

  private final List<Band> closed = new ArrayList<>();
  private final Map<BandKind, Band> open = new EnumMap<>(BandKind.class);

  /** The sides of each server group that is currently partitioned. */
  private final Map<Integer, List<List<Integer>>> sidesByGroup = new TreeMap<>();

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
    long atMicros = entry.micros();
    switch (entry.event()) {
      case Event.PartitionChanged partition -> onPartitionChanged(atMicros, partition);
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) -> {
        BandKind kind = BandKind.valueOf(mode.name());
        if (!isOn) {
          close(kind, atMicros);
        } else if (!open.containsKey(kind)) {
          open.put(kind, new Band(atMicros, null, kind, mode.label(), List.of()));
        }
      }
      default -> {}
    }
  }

  /** One band shows all server groups. A side is a list of servers that can reach each other. */
  private void onPartitionChanged(long atMicros, Event.PartitionChanged partition) {
    if (partition.sides().size() > 1) {
      sidesByGroup.put(partition.group(), partition.sides());
    } else {
      sidesByGroup.remove(partition.group());
    }
    List<List<Integer>> sides = sidesByGroup.values().stream().flatMap(List::stream).toList();
    Band before = open.get(BandKind.PARTITION);
    if (before != null && before.sides().equals(sides)) {
      return;
    }
    close(BandKind.PARTITION, atMicros);
    if (sides.size() > 1) {
      String text =
          sidesByGroup.values().stream()
              .map(EventFormatter::describeSides)
              .collect(Collectors.joining("; ", "partition ", ""));
      open.put(BandKind.PARTITION, new Band(atMicros, null, BandKind.PARTITION, text, sides));
    }
  }

  private void close(BandKind kind, long atMicros) {
    Band band = open.remove(kind);
    if (band != null) {
      closed.add(new Band(band.fromMicros(), atMicros, kind, band.text(), band.sides()));
    }
  }
}
