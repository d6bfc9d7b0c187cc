package labkit.monitors.facts;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.Harm;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import org.jspecify.annotations.Nullable;

/**
 * What the monitors have found, how long each violation lasted, and whether a crash has done the
 * harm that it threatened.
 *
 * <p>Unless the monitor says otherwise, a suspicion about servers is over as soon as they have
 * applied all that any server has, with an entry that is newer than the suspicion. What is surely
 * wrong is over when this is true of all servers.
 */
final class FoundViolations {

  /**
   * Of each property, the first ones and the latest one are kept; but rather those that have done
   * harm in a crash than those that could have.
   */
  private static final int MOST_OF_A_PROPERTY = 3;

  private final ClusterFacts facts;
  private final List<Found> all = new ArrayList<>();
  private final List<Found> latest = new ArrayList<>();

  private final class Found {
    private final Certainty certainty;
    private final String property;
    private final Evidence evidence;
    private final long nanos = facts.nanos();
    private final int appliedBefore = facts.appliedByAny();
    private long untilNanos = Violation.STILL;

    /** The server that has crashed before it had saved what it lacked; null if none has. */
    private @Nullable Integer lacking;

    private Found(Certainty certainty, String property, Evidence evidence) {
      this.certainty = certainty;
      this.property = property;
      this.evidence = evidence;
    }

    private boolean harmsInCrash() {
      return evidence.harm == Harm.DATA_IN_CRASH;
    }

    private boolean lasts() {
      if (evidence.condition != null) {
        return evidence.condition.getAsBoolean();
      }
      int newest = facts.appliedByAny();
      Stream<ServerFacts> late =
          certainty == Certainty.SURE
              ? facts.servers().stream()
              : evidence.servers.stream().map(facts::peer);
      return evidence.servers.isEmpty()
          || newest <= appliedBefore
          || late.anyMatch(server -> !server.isUp || server.applied < newest);
    }

    private Violation now() {
      long since = evidence.sinceNanos < 0 ? nanos : evidence.sinceNanos;
      Harm harm = evidence.harm == null ? certainty.usualHarm() : evidence.harm;
      return new Violation(
          nanos,
          since,
          certainty,
          property,
          evidence.kind,
          evidence.headline,
          evidence.details,
          evidence.servers,
          evidence.shard,
          harm,
          untilNanos);
    }
  }

  FoundViolations(ClusterFacts facts) {
    this.facts = facts;
  }

  void happens() {
    latest.clear();
    if (facts.hasTimePassed()) {
      look();
    }
  }

  /** Notes what is over. */
  private void look() {
    for (Found found : all) {
      if (found.untilNanos == Violation.STILL && !found.lasts()) {
        found.untilNanos = facts.nanos();
      }
    }
  }

  /** Keeps a copy of the evidence, and returns it so that the monitor can complete it. */
  Evidence add(Certainty certainty, String property, Evidence evidence) {
    List<Found> others = all.stream().filter(found -> found.property.equals(property)).toList();
    if (others.size() >= MOST_OF_A_PROPERTY) {
      all.remove(
          others.reversed().stream()
              .filter(Found::harmsInCrash)
              .findFirst()
              .orElse(others.getLast()));
    }
    Found found = new Found(certainty, property, evidence.copy());
    all.add(found);
    latest.add(found);
    return found.evidence;
  }

  /** A server is about to crash. */
  void crashes(int server) {
    look();
    for (Found found : all) {
      if (found.harmsInCrash()
          && found.untilNanos == Violation.STILL
          && found.evidence.servers.contains(server)) {
        found.lacking = server;
      }
    }
  }

  /** A server starts, with what it had saved. */
  void starts(int server) {
    for (Found found : all) {
      if (found.harmsInCrash() && found.lacking != null && found.lacking == server) {
        found.evidence.harm = Harm.DATA_OVER_RESTART;
      }
    }
  }

  /** What the current event has shown. */
  List<Violation> latest() {
    return latest.isEmpty() ? List.of() : latest.stream().map(Found::now).toList();
  }

  /** Sure violations first, then suspicions; each in order of time. */
  List<Violation> all() {
    look();
    return all.stream()
        .map(Found::now)
        .sorted(Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos))
        .toList();
  }
}
