package labkit.report;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;
import labkit.events.DroppedEvents;
import labkit.report.PageData.Mark;
import labkit.report.PageData.Progress;
import labkit.timeline.RecordedRpc;
import labkit.timeline.Timeline;

/**
 * Limits the size of the HTML timeline. It omits heartbeats first, then saves, then other messages
 * and applied commands, then other marks, always starting farthest from the focus. Items inside the
 * focus go last, and those right at the cause never do. The text log still has everything.
 */
final class PageThinning {

  /** A larger page is slow to open. */
  private static final int MAX_EVENTS = 100_000;

  /** The most points in a server's commit or applied graph, not counting those in the focus. */
  private static final int MAX_STEPS = 4000;

  private static final String STATES_THINNED =
      "away from where this page opens, logs may lag the cursor by a few entries to keep the file small";

  /** The lowest rank is omitted first. */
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

  /** An RPC or mark that may be omitted, and its distance from the focus. */
  private record Item(Kind kind, long distanceMicros, int eventCount, Object value) {

    boolean isNear() {
      return distanceMicros == 0;
    }
  }

  private final PageFocus focus;
  private final long endMicros;
  private final Set<Object> omitted = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<String> notes = new ArrayList<>();

  /**
   * @param fixedItems the number of operations and test steps, which are never omitted
   */
  PageThinning(Timeline timeline, PageFocus focus, List<Mark> marks, int fixedItems) {
    this.focus = focus;
    this.endMicros = timeline.endMicros();
    notes.addAll(DroppedEvents.notes(timeline.recording().log()));
    List<Item> items = new ArrayList<>();
    int size = marks.size();
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      size += rpc.eventCount();
      if (!focus.isHighlighted(rpc) && !focus.isNearCause(rpc.sentMicros())) {
        Kind kind = rpc.request().isHeartbeat() ? Kind.HEARTBEAT : Kind.MESSAGE;
        items.add(new Item(kind, focus.distanceMicros(rpc.sentMicros()), rpc.eventCount(), rpc));
      }
    }
    for (Mark mark : marks) {
      if (mark.kind() != PageData.MarkKind.ERROR && !focus.isNearCause(mark.atMicros())) {
        items.add(new Item(kind(mark), focus.distanceMicros(mark.atMicros()), 1, mark));
      }
    }
    omit(items, size - Math.max(0, MAX_EVENTS - fixedItems));
  }

  <T> List<T> kept(Collection<T> all) {
    return all.stream().filter(item -> !omitted.contains(item)).toList();
  }

  /** Returns the lanes with fewer points in any long commit or applied graphs. */
  List<PageData.Server> lanes(List<PageData.Server> all) {
    List<PageData.Server> lanes = new ArrayList<>();
    int missing = 0;
    for (PageData.Server lane : all) {
      List<Progress> commit = thinned(lane.commit(), Progress::atMicros);
      List<Progress> applied = thinned(lane.applied(), Progress::atMicros);
      lanes.add(new PageData.Server(lane.number(), lane.roles(), commit, applied));
      missing += lane.commit().size() - commit.size() + lane.applied().size() - applied.size();
    }
    if (missing > 0) {
      addNote(missing, "updates of commitIndex and lastApplied", 0);
    }
    return lanes;
  }

  /** A server's states, fewer of them if there are many. Every change of role or term is kept. */
  List<ClusterData.State> states(List<ClusterData.State> all) {
    List<ClusterData.State> kept =
        thinned(all, ClusterData.State::atMicros, (a, b) -> !ClusterHistory.hasSameRole(a, b));
    if (kept.size() < all.size() && !notes.contains(STATES_THINNED)) {
      notes.add(STATES_THINNED);
    }
    return kept;
  }

  private <T> List<T> thinned(List<T> steps, ToLongFunction<T> microsOf) {
    return thinned(steps, microsOf, (_, _) -> false);
  }

  // Keeps every nth point and the last one, which is enough to draw the graph.
  private <T> List<T> thinned(
      List<T> steps, ToLongFunction<T> microsOf, BiPredicate<T, T> isMajorChange) {
    int stride = Math.ceilDiv(steps.size(), MAX_STEPS);
    List<T> kept = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      boolean isNear = focus.distanceMicros(microsOf.applyAsLong(steps.get(i))) == 0;
      if (i % stride == 0
          || i == steps.size() - 1
          || isNear
          || isMajorChange.test(steps.get(i - 1), steps.get(i))) {
        kept.add(steps.get(i));
      }
    }
    return kept;
  }

  /** Notes for the reader about dropped events and omitted items. */
  List<String> notes() {
    return notes;
  }

  private void omit(List<Item> items, int excess) {
    int surplus = excess;
    if (surplus <= 0) {
      return;
    }
    items.sort(
        Comparator.comparing(Item::isNear)
            .thenComparingInt(item -> item.kind().rank)
            .thenComparing(Comparator.comparingLong(Item::distanceMicros).reversed()));
    Map<Kind, Integer> far = new EnumMap<>(Kind.class);
    Map<Kind, Integer> near = new EnumMap<>(Kind.class);
    Map<Kind, Long> nearestMicros = new EnumMap<>(Kind.class);
    for (Item item : items) {
      if (surplus <= 0) {
        break;
      }
      surplus -= item.eventCount();
      omitted.add(item.value());
      (item.isNear() ? near : far).merge(item.kind(), 1, Integer::sum);
      nearestMicros.put(item.kind(), item.distanceMicros());
    }
    far.forEach((kind, count) -> addNote(count, kind.label, nearestMicros.getOrDefault(kind, 0L)));
    String between = seconds(" between", focus.fromMicros()) + seconds(" and", focus.toMicros());
    near.forEach((kind, count) ->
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

  private static String seconds(String before, long micros) {
    return String.format(Locale.ROOT, "%s %.3f s", before, micros / 1e6);
  }

  private static Kind kind(Mark mark) {
    return switch (mark.kind()) {
      case SAVE -> Kind.SAVE;
      case APPLY -> Kind.APPLY;
      case ERROR, START, CRASH, ELECTION, SNAPSHOT, ANNOTATION, LOG -> Kind.OTHER;
    };
  }
}
