package labkit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.report.PageData.Band;
import labkit.report.PageData.BandKind;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;
import org.jspecify.annotations.Nullable;

/** Collects the bands of the page: partitions and other states of the network. */
final class PageBands {

  private final List<Band> closed = new ArrayList<>();

  /** Bands that have not ended yet. */
  private final Map<BandKind, Band> open = new EnumMap<>(BandKind.class);

  /** By group: the sides of its servers, if it is divided. */
  private final Map<Integer, List<List<Integer>>> divided = new TreeMap<>();

  private PageBands() {}

  static List<Band> of(Timeline timeline) {
    PageBands bands = new PageBands();
    timeline.entries().forEach(bands::take);
    List<Band> all = new ArrayList<>(bands.closed);
    all.addAll(bands.open.values());
    all.sort(Comparator.comparingLong(Band::fromMicros));
    return all;
  }

  private void take(RecordedEvent entry) {
    long atMicros = entry.micros();
    switch (entry.event()) {
      case Event.Parted parted -> part(atMicros, parted);
      case Event.NetworkSet(Event.Treatment treatment, boolean isOn) -> {
        BandKind kind = BandKind.valueOf(treatment.name());
        if (!isOn) {
          close(kind, atMicros);
        } else if (!open.containsKey(kind)) {
          open.put(kind, new Band(atMicros, null, kind, treatment.label(), List.of()));
        }
      }
      default -> {}
    }
  }

  /** One band shows the partitions of all groups. */
  private void part(long atMicros, Event.Parted parted) {
    if (parted.sides().size() > 1) {
      divided.put(parted.group(), parted.sides());
    } else {
      divided.remove(parted.group());
    }
    List<List<Integer>> sides = divided.values().stream().flatMap(List::stream).toList();
    @Nullable Band before = open.get(BandKind.PARTITION);
    if (before != null && before.sides().equals(sides)) {
      return;
    }
    close(BandKind.PARTITION, atMicros);
    if (sides.size() > 1) {
      open.put(
          BandKind.PARTITION,
          new Band(
              atMicros,
              null,
              BandKind.PARTITION,
              divided.values().stream()
                  .map(EventFormatter::sides)
                  .collect(Collectors.joining("; ", "partition ", "")),
              sides));
    }
  }

  private void close(BandKind kind, long atMicros) {
    @Nullable Band band = open.remove(kind);
    if (band != null) {
      closed.add(new Band(band.fromMicros(), atMicros, kind, band.text(), band.sides()));
    }
  }
}
