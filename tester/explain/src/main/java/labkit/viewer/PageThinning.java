package labkit.viewer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import labkit.events.DroppedEvents;
import labkit.index.Rpc;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Mark;

/**
 * Limits the size of the HTML timeline. It omits the least important kinds of item first, starting
 * farthest from the focus (the range that the timeline opens at). Items in the focus are omitted
 * last, and errors, highlighted RPCs and items near the failure's cause never are.
 */
final class PageThinning {

  /** A larger page is slow to open. */
  static final int MAX_EVENTS = 100_000;

  /** Roughly how many of a server's states are kept outside the focus. */
  private static final int MAX_STATES = 4000;

  private static final String STATES_THINNED_NOTE =
      "away from where this page opens, logs and indexes may lag the cursor by a few entries to keep the file small";

  /** The kinds of item. Those with the lowest rank are omitted first. */
  private enum Kind {
    HEARTBEAT(0, "heartbeats"),
    SAVE(1, "state saves"),
    MESSAGE(2, "messages"),
    APPLY(2, "applied commands"),
    OTHER(3, "marks");

    private final int rank;
    private final String label;

    Kind(int rank, String label) {
      this.rank = rank;
      this.label = label;
    }
  }

  /**
   * An RPC or mark (an instantaneous event) that may be omitted.
   *
   * @param distanceMicros from the focus
   * @param position counts the RPCs, and then the marks
   */
  private record Item(Kind kind, long distanceMicros, int eventCount, int position) {
    boolean isInFocus() {
      return distanceMicros == 0;
    }
  }

  private final PageFocus focus;
  private final long endMicros;
  private final List<Rpc> rpcs;
  private final List<Mark> marks;
  private final BitSet omitted = new BitSet(); // by position
  private final List<String> notes = new ArrayList<>();

  /** Chooses what to omit, so that the RPCs and marks have at most {@code room} events in all. */
  PageThinning(Timeline timeline, PageFocus focus, List<Mark> marks, int room) {
    this.focus = focus;
    this.marks = marks;
    rpcs = timeline.rpcs();
    this.endMicros = timeline.endMicros();
    notes.addAll(DroppedEvents.notes(timeline.recording().log()));
    List<Item> items = new ArrayList<>();
    int eventCount = marks.size();
    for (int i = 0; i < rpcs.size(); i++) {
      Rpc rpc = rpcs.get(i);
      eventCount += rpc.eventCount();
      if (!focus.isEvidence(rpc) && !focus.isNearCause(rpc.start.micros())) {
        Kind kind = rpc.request().isHeartbeat() ? Kind.HEARTBEAT : Kind.MESSAGE;
        items.add(new Item(kind, focus.distanceMicros(rpc.start.micros()), rpc.eventCount(), i));
      }
    }
    for (int i = 0; i < marks.size(); i++) {
      Mark mark = marks.get(i);
      if (mark.kind() != PageData.MarkKind.ERROR && !focus.isNearCause(mark.atMicros())) {
        items.add(new Item(kind(mark), focus.distanceMicros(mark.atMicros()), 1, rpcs.size() + i));
      }
    }
    omit(items, eventCount - Math.max(0, room));
  }

  List<Rpc> keptRpcs() {
    return kept(rpcs, 0);
  }

  List<Mark> keptMarks() {
    return kept(marks, rpcs.size());
  }

  private <T> List<T> kept(List<T> all, int offset) {
    return IntStream.range(0, all.size())
        .filter(i -> !omitted.get(offset + i))
        .mapToObj(all::get)
        .toList();
  }

  /** Keeps every nth state of a server, its last, those in the focus, and each new role or term. */
  List<ClusterData.State> thinStates(List<ClusterData.State> all) {
    int stride = Math.ceilDiv(all.size(), MAX_STATES);
    List<ClusterData.State> kept = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (i % stride == 0
          || i == all.size() - 1
          || focus.distanceMicros(all.get(i).atMicros()) == 0
          || !all.get(i).hasSameRoleAndTerm(all.get(i - 1))) {
        kept.add(all.get(i));
      }
    }
    if (kept.size() < all.size() && !notes.contains(STATES_THINNED_NOTE)) {
      notes.add(STATES_THINNED_NOTE);
    }
    return kept;
  }

  /** Notes for the reader about what the event log dropped and what this class omitted. */
  List<String> notes() {
    return notes;
  }

  /** Omits items until that many events are gone, and adds notes about them. */
  private void omit(List<Item> items, int excessEvents) {
    int remaining = excessEvents;
    if (remaining <= 0) {
      return;
    }
    items.sort(
        Comparator.comparing(Item::isInFocus)
            .thenComparingInt(item -> item.kind().rank)
            .thenComparing(Comparator.comparingLong(Item::distanceMicros).reversed()));
    Map<Kind, Integer> outsideFocus = new EnumMap<>(Kind.class);
    Map<Kind, Integer> insideFocus = new EnumMap<>(Kind.class);
    Map<Kind, Long> nearestMicros = new EnumMap<>(Kind.class);
    for (Item item : items) {
      if (remaining <= 0) {
        break;
      }
      remaining -= item.eventCount();
      omitted.set(item.position());
      (item.isInFocus() ? insideFocus : outsideFocus).merge(item.kind(), 1, Integer::sum);
      nearestMicros.put(item.kind(), item.distanceMicros());
    }
    outsideFocus.forEach(
        (kind, count) -> addNote(count, kind.label, nearestMicros.getOrDefault(kind, 0L)));
    String between = seconds(" between", focus.fromMicros()) + seconds(" and", focus.toMicros());
    insideFocus.forEach((kind, count) ->
        notes.add(
            counted(count, kind.label) + between + " are also omitted because there are too many"));
  }

  /** {@code nearestMicros} is the distance from the focus to the nearest omitted item. */
  private void addNote(int count, String label, long nearestMicros) {
    long fromMicros = focus.fromMicros() - nearestMicros;
    long toMicros = focus.toMicros() + nearestMicros;
    String before = fromMicros > 0 ? seconds(" before", fromMicros) : "";
    String after =
        toMicros < endMicros ? seconds(before.isEmpty() ? " after" : " and after", toMicros) : "";
    String why = " are omitted to keep the timeline small; see the text log for them";
    notes.add(counted(count, label) + before + after + why);
  }

  private static String counted(int count, String label) {
    return String.format(Locale.ROOT, "%,d %s", count, label);
  }

  private static String seconds(String prefix, long micros) {
    return String.format(Locale.ROOT, "%s %.3f s", prefix, micros / 1e6);
  }

  private static Kind kind(Mark mark) {
    return switch (mark.kind()) {
      case SAVE -> Kind.SAVE;
      case APPLY -> Kind.APPLY;
      case ERROR, START, CRASH, ELECTION, SNAPSHOT, ANNOTATION, LOG -> Kind.OTHER;
    };
  }
}
