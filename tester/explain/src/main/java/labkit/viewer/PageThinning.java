package labkit.viewer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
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
  private record Item(Kind kind, long distanceMicros, int eventCount, int position) {}

  private final PageFocus focus;

  private final List<Rpc> rpcs;
  private final List<Mark> marks;
  private final BitSet omitted = new BitSet(); // by position
  private final List<String> notes = new ArrayList<>();

  /** Chooses what to omit, so that the RPCs and marks have at most {@code room} events in all. */
  PageThinning(Timeline timeline, PageFocus focus, List<Mark> marks, int room) {
    this.focus = focus;
    this.marks = marks;
    rpcs = timeline.rpcs();

    notes.addAll(timeline.recording().log().describeGaps());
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
    omit(items, eventCount - Math.max(0, room), timeline.endMicros());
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

  /** Omits items until that many events are gone, and adds a note about each kind. */
  private void omit(List<Item> items, int excessEvents, long endMicros) {
    items.sort(
        Comparator.comparing((Item it) -> it.distanceMicros == 0)
            .thenComparingInt(it -> it.kind.rank)
            .thenComparingLong(it -> -it.distanceMicros));
    Map<Kind, List<Item>> byKind = new EnumMap<>(Kind.class);
    for (int i = 0, remaining = excessEvents; i < items.size() && remaining > 0; i++) {
      Item item = items.get(i);
      remaining -= item.eventCount;
      omitted.set(item.position);
      byKind.computeIfAbsent(item.kind, _ -> new ArrayList<>()).add(item);
    }
    byKind.forEach((kind, all) -> {
      long nearestMicros = all.getLast().distanceMicros;
      notes.add(
          String.format(
              Locale.ROOT,
              "%,d %s are omitted to keep the timeline small, %s between %.3f s and %.3f s; see the text log for them",
              all.size(),
              kind.label,
              nearestMicros == 0 ? "even some" : "but none",
              Math.max(0, focus.fromMicros - nearestMicros) / 1e6,
              Math.min(endMicros, focus.toMicros + nearestMicros) / 1e6));
    });
  }

  private static Kind kind(Mark mark) {
    return switch (mark.kind()) {
      case SAVE -> Kind.SAVE;
      case APPLY -> Kind.APPLY;
      case ERROR, START, CRASH, ELECTION, SNAPSHOT, ANNOTATION, LOG -> Kind.OTHER;
    };
  }
}
