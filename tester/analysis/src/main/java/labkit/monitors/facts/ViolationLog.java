package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Harm;
import labkit.events.RuleId;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import org.jspecify.annotations.Nullable;

/**
 * The violations reported so far, how long each lasted, and whether a crash made it harmful.
 *
 * <p>By default, a suspicion ends once its servers have caught up and applied an entry that is
 * newer than the suspicion. A certain violation ends once all servers have.
 */
final class ViolationLog {

  /** Keeps each rule's earliest violations and its latest, evicting harmless ones first. */
  private static final int MAX_PER_RULE = 3;

  private final ClusterFacts facts;
  private final List<Entry> all = new ArrayList<>();
  private final List<Entry> latest = new ArrayList<>();

  private final class Entry {
    private final Certainty certainty;
    private final RuleId rule;
    private final Evidence evidence;
    private final long nanos = facts.nanos();
    private final int appliedBefore = facts.maxApplied();
    private long untilNanos = Violation.ONGOING;

    /** The server that crashed while its state was still unpersisted, if any. */
    private @Nullable Integer crashedServer;

    private Entry(Certainty certainty, RuleId rule, Evidence evidence) {
      this.certainty = certainty;
      this.rule = rule;
      this.evidence = evidence;
    }

    private boolean needsCrashToHarm() {
      return evidence.harm == Harm.DATA_IN_CRASH;
    }

    private boolean isOngoing() {
      if (evidence.condition != null) {
        return evidence.condition.getAsBoolean();
      }
      int newest = facts.maxApplied();
      Stream<ServerFacts> involved =
          certainty == Certainty.SURE
              ? facts.servers().stream()
              : evidence.servers.stream().map(facts::server);
      return evidence.servers.isEmpty()
          || newest <= appliedBefore
          || involved.anyMatch(server -> !server.isUp || server.lastApplied < newest);
    }

    private Violation toViolation() {
      long since = evidence.sinceNanos < 0 ? nanos : evidence.sinceNanos;
      Harm harm = evidence.harm == null ? certainty.defaultHarm() : evidence.harm;
      return new Violation(
          nanos,
          since,
          certainty,
          rule,
          evidence.kind,
          evidence.headline,
          evidence.details,
          evidence.servers,
          evidence.subjects,
          evidence.shard,
          harm,
          untilNanos);
    }
  }

  ViolationLog(ClusterFacts facts) {
    this.facts = facts;
  }

  void onNextEvent() {
    latest.clear();
    if (facts.isTick()) {
      closeEndedViolations();
    }
  }

  private void closeEndedViolations() {
    for (Entry entry : all) {
      if (entry.untilNanos == Violation.ONGOING && !entry.isOngoing()) {
        entry.untilNanos = facts.nanos();
      }
    }
  }

  /** Stores a copy of the evidence, and returns the copy so that the monitor can add details. */
  Evidence add(Certainty certainty, RuleId rule, Evidence evidence) {
    List<Entry> others = all.stream().filter(entry -> entry.rule.equals(rule)).toList();
    if (others.size() >= MAX_PER_RULE) {
      all.remove(
          others.reversed().stream()
              .filter(Entry::needsCrashToHarm)
              .findFirst()
              .orElse(others.getLast()));
    }
    Entry entry = new Entry(certainty, rule, evidence.copy());
    all.add(entry);
    latest.add(entry);
    return entry.evidence;
  }

  void beforeCrash(int server) {
    closeEndedViolations();
    for (Entry entry : all) {
      if (entry.needsCrashToHarm()
          && entry.untilNanos == Violation.ONGOING
          && entry.evidence.servers.contains(server)) {
        entry.crashedServer = server;
      }
    }
  }

  /** Restarting without the unpersisted state turns potential harm into real harm. */
  void onServerStarted(int server) {
    for (Entry entry : all) {
      if (entry.needsCrashToHarm()
          && entry.crashedServer != null
          && entry.crashedServer == server) {
        entry.evidence.harm = Harm.DATA_OVER_RESTART;
      }
    }
  }

  List<Violation> latest() {
    return latest.isEmpty() ? List.of() : latest.stream().map(Entry::toViolation).toList();
  }

  List<Violation> all() {
    closeEndedViolations();
    return all.stream()
        .map(Entry::toViolation)
        .sorted(Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos))
        .toList();
  }
}
