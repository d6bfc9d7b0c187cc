package labkit.runner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.StringUtils;

/**
 * One test's results across many seeds. Failures with similar messages are grouped into a "kind".
 * Guarded by the {@link PerTestReport} that owns it.
 */
final class TestTally {

  /** Limits the number of groups; failures of further kinds are only counted. */
  private static final int MAX_KINDS = 100;

  static final int MAX_KINDS_SHOWN = 5;
  private static final int MAX_SEEDS_SHOWN = 5;
  private static final int MAX_MESSAGES_SHOWN = 3;

  /** More than any of the kit's own messages, whose advice tends to come last. */
  private static final int MAX_NOTE_LENGTH = 400;

  final TestMethod test;
  private final long seeds;
  private final Map<String, Group> failures = new HashMap<>();

  /** Warnings from seeds that did not fail; a failing seed reports its failure instead. */
  private final Map<String, Group> warnings = new HashMap<>();

  /** Notes from failing seeds. A note that they all share may explain the failure. */
  private final Map<String, Group> failureNotes = new HashMap<>();

  /** Why seeds were skipped or are undecided. */
  private final Map<String, Group> reasons = new HashMap<>();

  private long passed;
  private long undecided;
  private long skipped;
  long failedSeeds;
  private long startNanos;

  /** A disabled test runs no seeds, so its tally is complete at once. */
  TestTally(TestMethod test, long seeds) {
    this.test = test;
    this.seeds = test.disabledReason() == null ? seeds : 0;
  }

  /** The seeds with similar messages: their count, the lowest few, and the lowest seed's lines. */
  private static final class Group {

    private final NavigableSet<Long> seeds = new TreeSet<>();
    private List<String> lines = List.of();
    private long count;
    private String label = "";

    static void add(
        Map<String, Group> groups, String key, long seed, String label, List<String> lines) {
      if (!groups.containsKey(key) && groups.size() >= MAX_KINDS) {
        return;
      }
      Group group = groups.computeIfAbsent(key, _ -> new Group());
      group.count++;
      group.seeds.add(seed);
      if (group.lowestSeed() == seed) {
        group.label = label;
        group.lines = lines;
      }
      if (group.seeds.size() > MAX_SEEDS_SHOWN) {
        group.seeds.pollLast();
      }
    }

    long lowestSeed() {
      return seeds.first();
    }

    /** A line such as {@code warning for seed 3: ...}. */
    String summaryLine() {
      String message = lines.getFirst();
      String several = count == 1 ? "" : count + " seeds, starting with ";
      return "    %s for %sseed %s: %s"
          .formatted(
              label, several, lowestSeed(), StringUtils.abbreviate(message, MAX_NOTE_LENGTH));
    }

    String describe() {
      if (count == 1) {
        return "seed " + lowestSeed() + ": " + lines.getFirst();
      }
      String more = seeds.stream().skip(1).map(String::valueOf).collect(Collectors.joining(", "));
      String end = count > seeds.size() ? ", ..." : "";
      return "seed %d (and %d more: %s%s): %s"
          .formatted(lowestSeed(), count - 1, more, end, lines.getFirst());
    }
  }

  void markStarted() {
    startNanos = System.nanoTime();
  }

  boolean isStarted() {
    return startNanos != 0;
  }

  void addResult(long seed, TaskResult result) {
    switch (result.kind()) {
      case PASSED -> {
        passed++;
        addDistinct(result.warnings().stream(), seed, warnings);
      }
      case UNDECIDED -> {
        undecided++;
        addDistinct(result.warnings().stream().filter(it -> !it.isUndecided()), seed, warnings);
        String reason = result.whyUndecided().orElseThrow();
        Group.add(reasons, Failure.groupingKey(reason), seed, "undecided", List.of(reason));
      }
      case SKIPPED -> {
        skipped++;
        addDistinct(result.warnings().stream(), seed, warnings);
        String reason = result.skipReason();
        if (reason != null) {
          Group.add(reasons, Failure.groupingKey(reason), seed, "skipped", List.of(reason));
        }
      }
      case FAILED, WORKER_EXITED -> {
        failedSeeds++;
        Failure failure = result.requireFailure();
        Group.add(failures, failure.groupingKey(), seed, "failed", failure.headlines());
        Stream<Notice> notes =
            result.warnings().stream().filter(it -> it.level() == Notice.Level.NOTE);
        addDistinct(notes, seed, failureNotes);
      }
    }
  }

  /** Adds a seed's notices to their groups. Similar ones count once per seed. */
  private static void addDistinct(Stream<Notice> notices, long seed, Map<String, Group> groups) {
    Map<String, Notice> byKind = new LinkedHashMap<>();
    notices.forEach(it -> byKind.putIfAbsent(Failure.groupingKey(it.line()), it));
    byKind.forEach((kind, it) -> Group.add(groups, kind, seed, "note", List.of(it.text())));
  }

  long finishedSeeds() {
    return passed + undecided + skipped + failedSeeds;
  }

  boolean isComplete() {
    return finishedSeeds() == seeds;
  }

  double seconds() {
    return isStarted() ? Reporter.secondsSince(startNanos) : 0;
  }

  /** The outcome, as Go's test2json names it. A test with unfinished seeds has failed. */
  String jsonAction() {
    if (failedSeeds > 0 || !isComplete()) {
      return "fail";
    }
    return passed == 0 || undecided > 0 ? "skip" : "pass";
  }

  String summaryLine(int nameWidth) {
    String name = StringUtils.rightPad(test.name(), nameWidth);
    if (test.disabledReason() != null) {
      return name + "  skipped: " + test.disabledReason();
    }
    String paddedPassed = StringUtils.leftPad(Long.toString(passed), Long.toString(seeds).length());
    return "%s  %s  %s passed".formatted(name, formatSeedCount(seeds), paddedPassed)
        + (undecided > 0 ? "  " + undecided + " undecided" : "")
        + (skipped > 0 ? "  " + skipped + " skipped" : "")
        + (failedSeeds > 0 ? "  " + failedSeeds + " FAILED" : "")
        + (isComplete() ? "" : "  " + (seeds - finishedSeeds()) + " not run")
        + String.format(Locale.ROOT, "  %.1f s", seconds());
  }

  String progressText() {
    String failures = failedSeeds > 0 ? ", " + failedSeeds + " failed" : "";
    return test.name() + "  " + finishedSeeds() + "/" + formatSeedCount(seeds) + failures;
  }

  boolean hasSeveralFailureKinds() {
    return failures.size() > 1;
  }

  /** The first few kinds of failure, each with a replay command, ordered by earliest seed. */
  Report failureReport(SuggestedCommands commands, int maxKinds) {
    List<Group> shown =
        failures.values().stream()
            .sorted(Comparator.comparingLong(Group::lowestSeed))
            .limit(maxKinds)
            .toList();
    int nested = Report.INDENT + Report.HANG;
    Report report = Report.EMPTY;
    for (Group group : shown) {
      report =
          report
              .plus(Role.MESSAGE, Report.INDENT, group.describe())
              .plus(Report.of(Role.DETAIL, nested, group.lines.stream().skip(1).toList()))
              .plus(Report.replay(nested, commands.replay(test.name(), group.lowestSeed())));
    }
    List<String> notes = new ArrayList<>();
    if (failures.size() > shown.size()) {
      long others = failedSeeds - shown.stream().mapToLong(group -> group.count).sum();
      notes.add("and other failures in " + formatSeedCount(others));
    }
    failureNotes.values().stream()
        .filter(group -> group.count == failedSeeds)
        .map(group -> group.lines.getFirst())
        .sorted()
        .limit(MAX_MESSAGES_SHOWN)
        .map(note -> StringUtils.abbreviate(note, MAX_NOTE_LENGTH))
        .forEach(note -> notes.add("note in every failing seed: " + note));
    return report.plus(Report.of(Role.NOTE, Report.INDENT, notes));
  }

  /** Why some seeds neither passed nor failed, the earliest seeds first. */
  List<String> skipLines() {
    return reasons.values().stream()
        .sorted(Comparator.comparingLong(Group::lowestSeed))
        .limit(MAX_MESSAGES_SHOWN)
        .map(Group::summaryLine)
        .toList();
  }

  /** The warnings from seeds that did not fail, most frequent first. */
  List<String> warningLines() {
    List<String> lines = new ArrayList<>();
    warnings.values().stream()
        .sorted(
            Comparator.<Group>comparingLong(group -> -group.count)
                .thenComparingLong(Group::lowestSeed)
                .thenComparing(group -> group.lines.getFirst()))
        .limit(MAX_MESSAGES_SHOWN)
        .forEach(group -> lines.add(group.summaryLine()));
    if (warnings.size() > MAX_MESSAGES_SHOWN) {
      lines.add("    and other notes");
    }
    return lines;
  }

  private static String formatSeedCount(long count) {
    return count + (count == 1 ? " seed" : " seeds");
  }
}
