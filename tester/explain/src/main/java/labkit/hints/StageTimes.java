package labkit.hints;

import static labkit.hints.Holdup.MILLISECOND;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.CodePosition;
import labkit.events.ExpiredWait;
import labkit.events.Harm;
import labkit.events.ThreadPosition;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import org.jspecify.annotations.Nullable;

/** Adds up the time that finished operations spent in each stage, and names the slowest. */
final class StageTimes {

  /** When a stage ended, and the sleeps and timed waits that had just expired. */
  record Mark(long nanos, List<ExpiredWait> waits) {}

  /** A wait that expired this recently may be what let a stage end. */
  private static final long JUST_NOW_NANOS = 2 * MILLISECOND;

  private static final int MIN_OPERATIONS = 3;

  /** The totals of the stage that ends at one point. */
  private static final class Total {
    long nanos;
    Stage from = Stage.CALLED;
    int server;

    /** By place, the stage's time in those operations in which a wait expired there at its end. */
    final Map<String, Long> nanosByPlace = new HashMap<>();

    final Map<String, ExpiredWait> waitByPlace = new HashMap<>();
  }

  private final Deque<ExpiredWait> recentWaits = new ArrayDeque<>();
  private final EnumMap<Stage, Total> totals = new EnumMap<>(Stage.class);
  private int count;
  private int requestCount;
  private @Nullable CodePosition sender;

  /** The position is null if the run records none. */
  void onClientRequest(@Nullable CodePosition position) {
    requestCount++;
    sender = position;
  }

  void onWaitExpired(ExpiredWait wait) {
    forgetWaitsBefore(wait.atNanos() - JUST_NOW_NANOS);
    recentWaits.add(wait);
  }

  private void forgetWaitsBefore(long nanos) {
    while (!recentWaits.isEmpty() && recentWaits.getFirst().atNanos() < nanos) {
      recentWaits.removeFirst();
    }
  }

  Mark markAt(long nanos) {
    forgetWaitsBefore(nanos - JUST_NOW_NANOS);
    return new Mark(nanos, List.copyOf(recentWaits));
  }

  /** Stages can overlap, as when an entry is sent before start() returns. The later one gets 0. */
  void add(int server, EnumMap<Stage, Mark> marks) {
    count++;
    Stage from = marks.keySet().iterator().next();
    long nanos = marks.values().iterator().next().nanos;
    for (Map.Entry<Stage, Mark> end : marks.entrySet()) {
      Stage stage = end.getKey();
      if (stage != from) {
        long duration = Math.max(0, end.getValue().nanos - nanos);
        Total total = totals.computeIfAbsent(stage, _ -> new Total());
        total.nanos += duration;
        total.from = from;
        total.server = server;
        end.getValue().waits.stream()
            .filter(it -> canEnd(stage, server, it.thread()))
            .collect(Collectors.toMap(it -> it.thread().place(), it -> it, (first, _) -> first))
            .forEach((place, wait) -> {
              total.nanosByPlace.merge(place, duration, Long::sum);
              total.waitByPlace.put(place, wait);
            });
        nanos += duration;
        from = stage;
      }
    }
  }

  private static boolean canEnd(Stage stage, int server, ThreadPosition thread) {
    boolean isOwn = thread.server() == server;
    return switch (stage) {
      case CALLED, ARRIVED, RETURNED -> thread.server() == Caller.TESTER;
      case REPLICATED -> thread.isInRaft();
      case SENT, APPLIED -> isOwn;
      case SUBMITTED, STARTED, EXECUTED, SUBMIT_RETURNED, REPLIED ->
          (isOwn || thread.server() == Caller.TESTER) && thread.isInService();
    };
  }

  Optional<Holdup> slowest() {
    return totals.entrySet().stream()
        .max(Comparator.comparingLong(it -> it.getValue().nanos))
        .filter(it -> count >= MIN_OPERATIONS && it.getValue().nanos / count >= MILLISECOND)
        .map(it -> describe(it.getKey(), it.getValue()));
  }

  private Holdup describe(Stage stage, Total total) {
    long meanMs = Math.round((double) total.nanos / count / MILLISECOND);
    Holdup holdup =
        new Holdup(
            Evidence.of(ViolationKind.SLOW_STAGE, meanMs, total.from.text, stage.text)
                .involving(total.server)
                .harms(Harm.TIME)
                .because("the mean of %d operations", count),
            it -> canEnd(stage, total.server, it));
    total.waitByPlace.values().stream()
        .filter(
            it -> 3 * total.nanosByPlace.getOrDefault(it.thread().place(), 0L) > 2 * total.nanos)
        .max(
            Comparator.comparingLong(ExpiredWait::lengthNanos)
                .thenComparing(it -> it.thread().place()))
        .ifPresent(it -> holdup.plus("that step usually ends just after " + it.describe()));
    if (stage == Stage.ARRIVED && 2 * requestCount > 3 * count) {
      holdup.plus(
          String.format(
              Locale.ROOT,
              "a clerk sends %.1f requests per operation%s",
              (double) requestCount / count,
              sender == null
                  ? ""
                  : ", " + new CodePosition("", sender.frames()).describeMethods()));
    }
    return holdup.plus(
        totals.entrySet().stream()
            .map(it ->
                String.format(
                    Locale.ROOT, "%s %.1f", it.getKey().label, it.getValue().nanos / 1e6 / count))
            .collect(Collectors.joining(", ", "mean ms to reach each step: ", "")));
  }
}
