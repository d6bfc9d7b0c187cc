package labkit.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.explain.code.Lead;
import labkit.explain.code.Lead.Hop;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.LineTrace.Visit;

/**
 * Checks that each suspect line is connected to the failure's subject. It takes a line's path as a
 * claim, and tests every link against the run's messages and a {@link LineTrace}.
 *
 * @param servers those that the failure or its violations name; empty if they name none
 * @param events empty if some of them were dropped
 */
public record ConnectionWitness(
    List<Lead> leads, Set<Integer> servers, List<RecordedEvent> events) {

  NavigableSet<Long> times() {
    NavigableSet<Long> times = new TreeSet<>();
    leads.forEach(lead -> lead.path().forEach(it -> times.add(it.nanos())));
    return times;
  }

  /** A claim for each link, and one for the end of each path. */
  public List<Claim> check(List<Visit> visits) {
    List<Claim> claims = new ArrayList<>();
    for (Lead lead : leads) {
      List<Hop> path = lead.path();
      for (int i = 0; i < path.size(); i++) {
        Hop hop = path.get(i);
        Optional<Visit> visit = find(hop, visits);
        Verdict verdict = Verdict.FALSE;
        if (visit.isPresent()) {
          verdict =
              i + 1 < path.size()
                  ? checkLink(hop, visit.get(), path.get(i + 1), visits)
                  : checkEnd(hop);
        }
        claims.add(
            new Claim(
                Claim.Check.CONNECTION, verdict, lead.place() + " is connected through " + hop));
      }
      if (path.isEmpty()) {
        claims.add(new Claim(Claim.Check.CONNECTION, Verdict.UNCHECKED, lead.fact()));
      }
    }
    return claims;
  }

  private static Optional<Visit> find(Hop hop, List<Visit> visits) {
    return visits.stream()
        .filter(it -> it.thread().number() == hop.thread())
        .filter(it -> Math.abs(it.nanos() - hop.nanos()) <= SecondWitness.TOLERANCE_NANOS)
        .filter(it ->
            it.file().equals(hop.place().getFileName()) && it.isOn(hop.place().getLineNumber()))
        .findFirst();
  }

  private Verdict checkLink(Hop source, Visit visit, Hop dependent, List<Visit> visits) {
    if (source.thread() == dependent.thread()) {
      return Verdict.UPHELD;
    }
    if (source.server() != dependent.server()) {
      Verdict verdict = checkMessages(source, Set.of(dependent.server()), dependent.nanos());
      // Machines also share static fields, and whatever the test hands to them.
      boolean mayShare = source.isShared() || source.server() < 0 || dependent.server() < 0;
      return verdict == Verdict.FALSE && mayShare ? Verdict.UNCHECKED : verdict;
    }
    // Two threads can also reach an object without a field, as through a lambda.
    return find(dependent, visits)
            .filter(it -> !Collections.disjoint(it.fields(), visit.fields()))
            .isPresent()
        ? Verdict.UPHELD
        : Verdict.UNCHECKED;
  }

  private Verdict checkEnd(Hop end) {
    return end.server() < 0 || servers.isEmpty() || servers.contains(end.server())
        ? Verdict.UPHELD
        : checkMessages(end, servers, Long.MAX_VALUE);
  }

  /** Whether a chain of messages leads from the hop to one of the machines in time. */
  private Verdict checkMessages(Hop from, Set<Integer> machines, long untilNanos) {
    Set<Integer> reached = new HashSet<>(Set.of(from.server()));
    Set<Long> rpcs = new HashSet<>();
    for (RecordedEvent entry : events) {
      if (entry.nanos() >= from.nanos() && entry.nanos() <= untilNanos) {
        switch (entry.event()) {
          case Event.Sent it when reached.contains(machineOf(it.from())) -> rpcs.add(it.rpc());
          case Event.Answered it when reached.contains(it.server()) -> rpcs.add(it.rpc());
          case Event.Delivered it when rpcs.contains(it.rpc()) -> reached.add(it.server());
          case Event.Arrived it when rpcs.contains(it.rpc()) -> reached.add(machineOf(it.caller()));
          default -> {}
        }
      }
    }
    return events.isEmpty()
        ? Verdict.UNCHECKED
        : Verdict.of(!Collections.disjoint(reached, machines));
  }

  private static int machineOf(Caller caller) {
    return caller.server().orElse(Caller.TESTER);
  }
}
