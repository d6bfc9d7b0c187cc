package labkit.hints;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Harm;
import labkit.events.OpenQuestion;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;

/**
 * The stage at which work has stopped, or spends most of its time.
 *
 * @param threads selects the threads that could complete the stage
 */
record Holdup(Evidence evidence, Predicate<ThreadPosition> threads) {

  static final long SECOND = 1_000_000_000;
  static final long MILLISECOND = 1_000_000;

  private static final int MAX_THREAD_LINES = 4;

  static Holdup inRaft(int server, Evidence evidence) {
    return new Holdup(
        evidence.involving(server),
        it -> it.server() == server && (it.isInRaft() || it.isInLockConflict()));
  }

  /** For a stage that either server may hold up. */
  static Holdup between(int server, int other, Evidence evidence) {
    return new Holdup(
        evidence.involving(server, other),
        it -> (it.server() == server || it.server() == other) && it.isInRaft());
  }

  /** The test's threads count too, since they call submit() themselves. */
  static Holdup inService(int server, Evidence evidence) {
    return new Holdup(
        evidence.involving(server),
        it ->
            (it.server() == server
                    || (it.server() == Caller.TESTER && it.activity() != Activity.CALLING))
                && (it.isInService() || it.isInLockConflict()));
  }

  static Holdup inClerk(Evidence evidence) {
    return new Holdup(evidence, it -> it.server() == Caller.TESTER);
  }

  static Holdup withoutThreads(Evidence evidence) {
    return new Holdup(evidence, _ -> false);
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
  }

  /** Adds a line to the evidence. */
  Holdup plus(String line) {
    evidence.because("%s\n%s", evidence.details(), line);
    return this;
  }

  Violation toViolation(long nowNanos, List<ThreadPosition> all) {
    // Where a thread happens to be at the end says nothing about an average.
    if (evidence.kind != ViolationKind.SLOW_STAGE) {
      describe(all.stream().filter(ThreadPosition::isEditable).filter(threads)).forEach(this::plus);
    }
    return evidence.observedAt(nowNanos);
  }

  /** What a rerun could add to the account that {@link #toViolation} has made of this. */
  OpenQuestion question(Violation account) {
    return account.harm() == Harm.TIME
        ? new OpenQuestion.Slow(Optional.of(account), threads)
        : new OpenQuestion.Stuck(Optional.of(account), threads);
  }

  /** Threads at the same place share a line. Those that hold or want a lock come first. */
  private static List<String> describe(Stream<ThreadPosition> threads) {
    Map<ThreadPosition, Long> counts =
        threads
            .sorted(
                Comparator.comparing((ThreadPosition it) -> !it.holdsWantedLock())
                    .thenComparing(ThreadPosition::activity)
                    .thenComparing(ThreadPosition::place))
            .collect(Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()));
    return counts.entrySet().stream()
        .limit(MAX_THREAD_LINES)
        .map(it -> it.getKey().describe(it.getValue()))
        .toList();
  }
}
