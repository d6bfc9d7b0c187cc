package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import labkit.events.Harm;
import labkit.events.RuleId;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.jspecify.annotations.Nullable;

/**
 * The violations reported so far, how long each lasted, and whether a crash made it harmful. A
 * monitor (an invariant check) reports each as either certain ({@code SURE}) or only suspected.
 *
 * <p>Unless its monitor says how long it lasts, a suspected violation ends once the servers
 * involved have caught up and applied an entry that is newer than the violation. A certain
 * violation ends once all servers have done so. Either kind lasts forever if it names no servers.
 */
final class ViolationLog {

  /**
   * To make room for a new violation, a rule drops its newest one that would do damage only in a
   * crash, or else its newest of all.
   */
  private static final int MAX_PER_RULE = 3;

  private final ClusterFacts facts;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Entry> fromCurrentEvent = new ArrayList<>();

  /** Told if the condition that a monitor attached to a suspicion throws. */
  BiConsumer<RuleId, Throwable> onBrokenSuspicion = (_, thrown) -> ExceptionUtils.rethrow(thrown);

  private final class Entry {
    private final Certainty certainty;
    private final RuleId rule;
    private final Evidence evidence;
    private final long nanos = facts.nowNanos();
    private final long eventNumber = facts.event().number();
    private final int maxAppliedWhenReported = facts.maxApplied();
    private long untilNanos = Violation.ONGOING;
    private boolean isBroken;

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
      if (evidence.condition != null) { // the monitor says how long it lasts
        return evaluate(evidence.condition).orElse(false);
      }
      int maxApplied = facts.maxApplied();
      Stream<ServerFacts> involved =
          certainty == Certainty.SURE
              ? facts.servers().stream()
              : evidence.servers.stream().map(facts::server);
      return evidence.servers.isEmpty()
          || maxApplied <= maxAppliedWhenReported
          || involved.anyMatch(server -> !server.isUp || server.lastApplied < maxApplied);
    }

    private boolean isWithdrawn() {
      return isBroken || evaluate(evidence.isWithdrawn).orElse(true);
    }

    /** Hints report suspicions too, and their bugs must not switch off the monitors. */
    private Optional<Boolean> evaluate(BooleanSupplier condition) {
      try {
        return Optional.of(condition.getAsBoolean());
      } catch (RuntimeException | Error thrown) {
        if (certainty == Certainty.SURE) {
          throw thrown;
        }
        isBroken = true;
        onBrokenSuspicion.accept(rule, thrown);
        return Optional.empty();
      }
    }

    private Violation toViolation() {
      Evidence shown = evidence.copy();
      if (evidence.harm == Harm.DATA_OVER_RESTART && !evidence.hasLossMattered.getAsBoolean()) {
        shown.harm = Harm.DATA_IN_CRASH;
      }
      // A lack of progress is noticed at whichever event comes next.
      if (evidence.sinceNanos < 0 && (certainty == Certainty.SURE || evidence.harm == Harm.DATA)) {
        shown.eventNumber = eventNumber;
      }
      shown.details += evidence.isInferred ? " (the cause is inferred)" : "";
      Violation violation = shown.toViolation(certainty, rule, nanos);
      return violation.withOutcome(violation.harm(), untilNanos);
    }
  }

  ViolationLog(ClusterFacts facts) {
    this.facts = facts;
  }

  void onNextEvent() {
    fromCurrentEvent.clear();
    if (facts.isPeriodicCheckDue()) {
      closeEndedViolations();
    }
  }

  private void closeEndedViolations() {
    for (Entry entry : entries) {
      if (entry.untilNanos == Violation.ONGOING && !entry.isOngoing()) {
        entry.untilNanos = facts.nowNanos();
      }
    }
  }

  /** Stores a copy of the evidence, and returns the copy so that the monitor can add details. */
  Evidence add(Certainty certainty, RuleId rule, Evidence evidence) {
    List<Entry> sameRule = entries.stream().filter(entry -> entry.rule.equals(rule)).toList();
    if (sameRule.size() >= MAX_PER_RULE) {
      entries.remove(
          sameRule.reversed().stream()
              .filter(Entry::needsCrashToHarm)
              .findFirst()
              .orElse(sameRule.getLast()));
    }
    Entry entry = new Entry(certainty, rule, evidence.copy());
    entries.add(entry);
    fromCurrentEvent.add(entry);
    return entry.evidence;
  }

  void beforeCrash(int server) {
    closeEndedViolations();
    for (Entry entry : entries) {
      if (entry.needsCrashToHarm()
          && entry.untilNanos == Violation.ONGOING
          && entry.evidence.servers.contains(server)) {
        entry.crashedServer = server;
      }
    }
  }

  /** Restarting without the unpersisted state turns a risk of data loss into actual loss. */
  void onServerStarted(int server) {
    for (Entry entry : entries) {
      if (entry.needsCrashToHarm() && Objects.equals(entry.crashedServer, server)) {
        entry.evidence.harm = Harm.DATA_OVER_RESTART;
      }
    }
  }

  List<Violation> revealedByCurrentEvent() {
    return fromCurrentEvent.isEmpty()
        ? List.of()
        : fromCurrentEvent.stream().map(Entry::toViolation).toList();
  }

  List<Violation> all() {
    closeEndedViolations();
    return entries.stream().filter(entry -> !entry.isWithdrawn()).map(Entry::toViolation).toList();
  }
}
