package labkit.cluster.requirements;

import static labkit.events.LogLine.shortSeconds;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import labkit.Requirement;
import labkit.events.Act;
import labkit.events.Subject;

/**
 * Times whatever the solution still owes. In each round, the checks say what is outstanding. A debt
 * that is the same in every round until its requirement's limit has passed fails the test.
 */
final class Deadlines {

  /** The kit sees a state only when it polls, and a result only once its own thread has run. */
  private static final Duration OBSERVATION_DELAY = Duration.ofMillis(150);

  /** A skewed clock can stretch the solution's timers by this factor. */
  private static final double MAX_SKEW = 1.25;

  /**
   * The words of a failure, which become "at 3.2 s, PROBLEM, although CONDITION since 2.1 s".
   *
   * @param condition in the present perfect, such as "S0 has been the leader"
   */
  record Complaint(String problem, String condition, Subject subject, Act act) {}

  private record Debt(Requirement requirement, List<?> identity) {}

  private final Findings findings;
  private final double stretch;
  private Map<Debt, Long> sinceNanos = new HashMap<>();
  private Map<Debt, Long> previousRound = new HashMap<>();
  private long nowNanos;
  private long previousRoundNanos;

  Deadlines(Findings findings, boolean areClocksSkewed) {
    stretch = areClocksSkewed ? MAX_SKEW : 1;
    this.findings = findings;
  }

  void beginRound(long nanos) {
    previousRoundNanos = nowNanos;
    nowNanos = nanos;
    previousRound = sinceNanos;
    sinceNanos = new HashMap<>();
  }

  /**
   * Says that a requirement's condition holds, but its outcome has not happened.
   *
   * @param identity what is owed, and how far it has got; any change restarts the clock
   * @param lastFaultNanos when the test last hindered it, which also restarts the clock
   */
  void expect(
      Requirement requirement,
      List<?> identity,
      long lastFaultNanos,
      Supplier<Complaint> complaint) {
    expect(requirement, requirement.limit(), identity, lastFaultNanos, complaint);
  }

  /** The same, where the lab allows more time than the requirement's usual limit. */
  void expect(
      Requirement requirement,
      Duration limit,
      List<?> identity,
      long lastFaultNanos,
      Supplier<Complaint> complaint) {
    if (lastFaultNanos >= previousRoundNanos) {
      return;
    }
    Debt debt = new Debt(requirement, identity);
    Long known = previousRound.get(debt);
    long since = known == null ? nowNanos : known;
    sinceNanos.put(debt, since);
    if (nowNanos - since > limit.toNanos() * stretch + OBSERVATION_DELAY.toNanos()) {
      Complaint words = complaint.get();
      findings.fail(
          requirement,
          words.subject,
          words.act,
          "at %s, %s, although %s since %s; the deadline is %s"
              .formatted(
                  shortSeconds(nowNanos),
                  words.problem,
                  words.condition,
                  shortSeconds(since),
                  limit.equals(requirement.limit())
                      ? requirement.describeLimit()
                      : shortSeconds(limit.toNanos())));
    }
  }
}
