package labkit.mutation;

import static labkit.mutation.SecondWitness.TOLERANCE_NANOS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.Request;
import labkit.events.Subject;
import labkit.explain.code.Lead;
import labkit.explain.code.Lead.Execution;
import labkit.explain.code.Lead.Role;
import labkit.messages.StandardRequests;
import labkit.mutation.Claim.Verdict;
import labkit.mutation.LineTrace.Visit;

/**
 * Checks that each suspect line had its role, in the very execution that the report means. It knows
 * only a {@link LineTrace}, and which thread recorded each event.
 */
public final class RoleWitness {

  /** An event, and the thread that recorded it. */
  public record Sighting(long nanos, int thread, Event event) {}

  private static final int NO_OPERATION = Subject.Call.NO_OPERATION;
  private static final long NO_RPC = -1;

  private static final Pattern FOR_ENTRY = Pattern.compile("\\(for entry (\\d+)([,)])");
  private static final Pattern DELIVERED = Pattern.compile(": delivered ");

  /** While a thread was making a client's call, or handling an RPC. */
  private static final class Span {
    final Sighting begin;
    final int operation;
    final long rpc;
    long endNanos = Long.MAX_VALUE;

    Span(Sighting begin, int operation, long rpc) {
      this.begin = begin;
      this.operation = operation;
      this.rpc = rpc;
    }

    boolean covers(long nanos) {
      return begin.nanos <= nanos && nanos <= endNanos;
    }

    boolean contains(int thread, long nanos) {
      return begin.thread == thread && covers(nanos);
    }
  }

  private final List<Lead> leads;
  private final Optional<Subject.Call> call;
  private final Optional<Event> culprit;
  private final List<Sighting> sightings;
  private final List<Visit> visits;
  private final List<Span> spans = new ArrayList<>();

  /**
   * Prepares to check one report.
   *
   * @param call the one that the failure names
   * @param culprit the event that the report calls wrong
   */
  public RoleWitness(
      List<Lead> leads,
      Optional<Subject.Call> call,
      Optional<Event> culprit,
      List<Sighting> sightings,
      List<Visit> visits) {
    this.leads = leads;
    this.call = call;
    this.culprit = culprit;
    this.sightings = sightings;
    this.visits = visits;
    findSpans();
  }

  private void findSpans() {

    Map<Integer, Span> byThread = new HashMap<>();
    Map<Long, Span> byRpc = new HashMap<>(); // the sender's, and then the handler's
    List<Event.Called> unsubmitted = new ArrayList<>();
    for (Sighting it : sightings) {
      switch (it.event) {
        case Event.Called called -> {
          spans.add(new Span(it, called.operation(), NO_RPC));
          unsubmitted.add(called);
          byThread.put(it.thread, spans.getLast());
        }
        case ContractEvent.SubmitCalled submit -> {
          // The test may leave the call to another thread. With several waiting, it could be any.
          List<Event.Called> waiting =
              unsubmitted.stream()
                  .filter(called -> called.target().equals(Optional.of(submit.server())))
                  .toList();
          unsubmitted.removeAll(waiting);
          Span own = byThread.get(it.thread);
          if (waiting.size() == 1 && (own == null || !own.covers(it.nanos))) {
            spans.add(new Span(it, waiting.getFirst().operation(), NO_RPC));
          }
        }
        case Event.Sent sent ->
            Optional.ofNullable(byThread.get(it.thread))
                .filter(span -> span.covers(it.nanos))
                .ifPresent(span -> byRpc.put(sent.rpc(), span));
        case Event.Delivered(long rpc, int _) -> {
          Span sender = byRpc.get(rpc);
          spans.add(new Span(it, sender == null ? NO_OPERATION : sender.operation, rpc));
          byRpc.put(rpc, spans.getLast());
          byThread.put(it.thread, spans.getLast());
        }
        case Event.Answered _ ->
            Optional.ofNullable(byThread.remove(it.thread))
                .ifPresent(span -> span.endNanos = it.nanos);
        case Event.Returned returned -> {
          unsubmitted.removeIf(called -> called.operation() == returned.operation());
          spans.stream()
              .filter(span -> span.operation == returned.operation() && span.rpc == NO_RPC)
              .forEach(span -> span.endNanos = it.nanos);
        }
        default -> {}
      }
    }
  }

  public List<Claim> check() {
    return leads.stream()
        .map(lead ->
            new Claim(
                Claim.Check.ROLE,
                lead.execution().map(it -> check(lead, it)).orElse(Verdict.UNCHECKED),
                "%s %s: %s".formatted(lead.role(), lead.place(), lead.fact())))
        .toList();
  }

  private Verdict check(Lead lead, Execution run) {
    List<String> callees =
        visitsTo(lead, run.thread())
            .filter(it -> Math.abs(it.nanos() - run.nanos()) <= TOLERANCE_NANOS)
            .map(Visit::callee)
            .toList();
    if (callees.isEmpty()) {
      return Verdict.FALSE;
    }
    Optional<Execution> wait = executionOf(Role.WAITS, Role.UNWOKEN);
    Verdict owner = checkOwner(lead, run);
    if (owner == Verdict.FALSE
        || (DELIVERED.matcher(lead.fact()).find()
            && !callees.contains("send")
            && callees.stream().noneMatch(it -> it.startsWith("maybeYield")))) {
      return Verdict.FALSE;
    }
    return switch (lead.role()) {
      // The second witness checks what these say about fields and calls.
      case ACTED, WROTE, MISWROTE, HANDLED, SKIPPED, CHANGED_COMMAND, NEVER_RAN -> owner;
      case ALLOWED -> checkCondition(lead, run);
      case THREW -> checkThrow(lead, run, Event.Threw.class);
      case TASK_DIED -> checkThrow(lead, run, Event.PeriodicTaskFailed.class);
      case RETURNED, DECIDED, WAITS, REGISTERED -> checkCall(run);
      case COMPUTED -> {
        Verdict time = checkWorkForCall(run);
        yield time == Verdict.UNCHECKED ? owner : time;
      }
      case VIOLATED -> checkCulprit(run);
      case TOOK_VIEW -> Verdict.of(precedes(run, executionOf(Role.INVALIDATED_VIEW)));
      case INVALIDATED_VIEW -> Verdict.of(follows(run, executionOf(Role.TOOK_VIEW)));
      case TESTED ->
          Verdict.of(
              wait.filter(it -> it.thread() == run.thread()).isPresent() && precedes(run, wait));
      case CHANGED ->
          Verdict.of(
              wait.filter(it -> it.thread() != run.thread()).isPresent()
                  && follows(run, executionOf(Role.TESTED, Role.REGISTERED)));
      case SIGNALED -> Verdict.of(follows(run, executionOf(Role.TESTED)) && precedes(run, wait));
      case UNWOKEN ->
          Verdict.of(callees.stream().anyMatch(it -> it.matches("(?i).*(wait|park).*")));
      case LOCKED ->
          upheldIf(callees.stream().anyMatch(it -> it.matches("(?i).*(lock|wait|monitor).*")));
      case HOLDS_LOCK ->
          upheldIf(
              leads.stream()
                  .anyMatch(it ->
                      it.role() == Role.LOCKED
                          && it.execution().stream()
                              .anyMatch(taken -> taken.thread() == run.thread())));
      case STALLED ->
          upheldIf(
              sightingsOf(Event.Step.class)
                  .anyMatch(it -> it.thread == run.thread() && it.nanos >= run.nanos()));
    };
  }

  /** A condition comes no later than the line that it led to, which is listed before it. */
  private Verdict checkCondition(Lead lead, Execution run) {
    return Verdict.of(
        leads.subList(0, leads.indexOf(lead)).stream()
            .flatMap(it -> it.execution().stream())
            .anyMatch(it -> run.nanos() <= it.nanos()));
  }

  /**
   * Checks whose work a line is said to be. A thread that belongs to no call is working for the
   * entry whose doOp() returns next, and a result from there is the failing call's unless the
   * report names another request.
   */
  private Verdict checkOwner(Lead lead, Execution run) {
    List<Sighting> later =
        sightingsOf(ContractEvent.Executed.class)
            .filter(it -> it.thread == run.thread() && it.nanos >= run.nanos())
            .toList();
    List<ContractEvent.Executed> next =
        later.stream()
            .takeWhile(it -> it.nanos == later.getFirst().nanos)
            .map(it -> (ContractEvent.Executed) it.event)
            .toList();
    Matcher entry = FOR_ENTRY.matcher(lead.fact());
    boolean namesEntry = entry.find();
    if (namesEntry && next.stream().noneMatch(it -> entry.group(1).equals("" + it.index()))) {
      return Verdict.FALSE;
    }
    boolean namesRequest = namesEntry ? entry.group(2).equals(",") : lead.fact().contains(" (for ");
    List<Request> executed =
        next.stream().flatMap(it -> StandardRequests.readStandard(it.request()).stream()).toList();
    List<Request> failing =
        spans.stream()
            .filter(this::isOfFailingCall)
            .flatMap(span ->
                sightings.stream()
                    .flatMap(it ->
                        it.event instanceof Event.Called called
                                && called.operation() == span.operation
                            ? Stream.of(called.request())
                            : Stream.empty()))
            .toList();
    boolean isInStateMachine =
        !lead.place().getClassName().startsWith("rsm.")
            && spans.stream().noneMatch(it -> it.contains(run.thread(), run.nanos()));
    if (lead.role() == Role.COMPUTED
        && isInStateMachine
        && !executed.isEmpty()
        && !failing.isEmpty()) {
      return Verdict.of(namesRequest || !Collections.disjoint(executed, failing));
    }
    return upheldIf(namesEntry);
  }

  private static Verdict upheldIf(boolean isConfirmed) {
    return isConfirmed ? Verdict.UPHELD : Verdict.UNCHECKED;
  }

  private Stream<Visit> visitsTo(Lead lead, int thread) {
    return visits.stream()
        .filter(it -> it.thread().number() == thread && it.isOn(lead.place().getLineNumber()))
        .filter(it -> it.file().equals(lead.place().getFileName()));
  }

  private Stream<Sighting> sightingsOf(Class<? extends Event> kind) {
    return sightings.stream().filter(it -> kind.isInstance(it.event));
  }

  private Optional<Execution> executionOf(Role... roles) {
    return leads.stream()
        .filter(it -> List.of(roles).contains(it.role()))
        .flatMap(it -> it.execution().stream())
        .findFirst();
  }

  private static boolean precedes(Execution run, Optional<Execution> later) {
    return later.stream().allMatch(it -> run.nanos() <= it.nanos());
  }

  private static boolean follows(Execution run, Optional<Execution> earlier) {
    return earlier.stream().allMatch(it -> precedes(it, Optional.of(run)));
  }

  /**
   * If a thread has died after running the line, its last execution of it is the one that threw.
   */
  private Verdict checkThrow(Lead lead, Execution run, Class<? extends Event> kind) {
    List<Sighting> deaths =
        sightingsOf(kind).filter(it -> visitsTo(lead, it.thread).findAny().isPresent()).toList();
    return deaths.isEmpty()
        ? Verdict.UNCHECKED
        : Verdict.of(
            deaths.stream()
                .filter(it -> it.thread == run.thread() && it.nanos >= run.nanos())
                .anyMatch(death ->
                    visitsTo(lead, run.thread())
                        .filter(it -> it.callee().isEmpty() && it.nanos() <= death.nanos)
                        .noneMatch(it -> it.nanos() > run.nanos() + TOLERANCE_NANOS)));
  }

  private Verdict checkCulprit(Execution run) {
    Optional<Sighting> event =
        sightings.stream()
            .filter(it -> culprit.equals(Optional.of(it.event)))
            .reduce((_, last) -> last);
    return event.filter(it -> it.nanos < run.nanos()).isPresent()
        ? Verdict.FALSE
        : upheldIf(event.filter(it -> it.thread == run.thread()).isPresent());
  }

  private boolean isOfFailingCall(Span span) {
    return switch (culprit.orElse(null)) {
      case Event.Returned it when it.operation() == span.operation -> true;
      case Event.Answered it when it.rpc() == span.rpc -> true;
      case Event.Delivered it when it.rpc() == span.rpc -> true;
      case null, default ->
          span.operation != NO_OPERATION
              && call.filter(it -> it.operation() == span.operation).isPresent();
    };
  }

  /** A thread that belongs to no call, such as an event loop, may be working for any. */
  private Verdict checkCall(Execution run) {
    List<Span> around =
        spans.stream().filter(it -> it.contains(run.thread(), run.nanos())).toList();
    return around.isEmpty() || spans.stream().noneMatch(this::isOfFailingCall)
        ? checkWorkForCall(run)
        : Verdict.of(around.stream().anyMatch(this::isOfFailingCall));
  }

  /** Any thread may work for the call, but only while the call lasts. */
  private Verdict checkWorkForCall(Execution run) {
    List<Span> own = spans.stream().filter(this::isOfFailingCall).toList();
    if (own.isEmpty()) { // the test has called a server directly
      return call.map(it -> Verdict.of(it.nanos() <= run.nanos())).orElse(Verdict.UNCHECKED);
    }
    return own.stream().anyMatch(it -> it.covers(run.nanos()))
        ? upheldIf(own.stream().anyMatch(it -> it.contains(run.thread(), run.nanos())))
        : Verdict.FALSE;
  }
}
