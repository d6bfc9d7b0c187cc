package labkit.mutation;

import static labkit.mutation.SecondWitness.TOLERANCE_NANOS;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
  private static final Pattern FOR_INPUT =
      Pattern.compile(
          "\\b(?:for|after) (?:S(?<peer>\\d+)'s |entry (?<entry>\\d+)(?!\\d)"
              + "|(?<call>the waiting call)|(?<start>the (?:re)?start)\\b|(?<client>a client's)"
              + "|the snapshot through index (?<snapshot>\\d+)|(?<method>\\w+)\\(\\))");
  private static final Pattern STATED_TIME = Pattern.compile(" by ([\\d.]+) s");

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

  /** Whether the claim is one that {@link #check()} has made about a line with this role. */
  public static boolean isAbout(Claim claim, Role role) {
    return claim.check() == Claim.Check.ROLE && claim.text().startsWith(role + " ");
  }

  public List<Claim> check() {
    return leads.stream()
        .map(lead ->
            new Claim(
                Claim.Check.ROLE,
                lead.execution().map(it -> check(lead, it)).orElseGet(() -> checkAbsence(lead)),
                "%s %s: %s".formatted(lead.role(), lead.place(), lead.fact())))
        .toList();
  }

  /**
   * The same rule holds for every role: the line ran there and then, it did what the report says,
   * any line that it led to ran later, and it was working for whom the report says. Then it must
   * stand in its role's relation to the run. No role is exempt, as PlantedLiesTest shows.
   */
  private Verdict check(Lead lead, Execution run) {
    Statement statement = Statement.of(visits, lead.place(), run);
    Verdict deed =
        Deed.statedBy(lead).map(it -> Verdict.of(statement.did(it))).orElse(Verdict.UNCHECKED);
    Verdict order =
        lead.link()
            .flatMap(this::statementOf)
            .map(it -> Verdict.of(statement.beginsBeforeEndOf(it)))
            .orElse(Verdict.UNCHECKED);
    Verdict owner = checkOwner(lead, run);
    if (!statement.hasRun() || deed.and(order).and(owner) == Verdict.FALSE) {
      return Verdict.FALSE;
    }
    Optional<Execution> wait = executionOf(Role.WAITS, Role.UNWOKEN);
    return switch (lead.role()) {
      case WROTE, MISWROTE, CHANGED_COMMAND -> deed;
      case ALLOWED -> order;
      case ACTED -> checkOutput(lead, statement);
      case VIOLATED -> checkOutput(lead, statement).and(checkCulprit(run));
      case HANDLED -> checkInput(lead, run).and(deed);
      case SKIPPED -> checkInput(lead, run).and(checkSkip(lead, statement));
      case NEVER_RAN -> Verdict.FALSE; // it has an execution
      case THREW -> checkThrow(lead, run, Event.Threw.class);
      case TASK_DIED -> checkThrow(lead, run, Event.PeriodicTaskFailed.class);
      case RETURNED, DECIDED, WAITS, REGISTERED -> checkCall(run);
      case COMPUTED -> checkWorkForCall(run).and(owner);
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
      case UNWOKEN -> Verdict.of(statement.did(Deed.WAIT));
      case LOCKED -> Verdict.of(statement.did(Deed.LOCK));
      case HOLDS_LOCK -> checkHolder(run);
      case STALLED -> Verdict.of(statement.wasHeldUp());
    };
  }

  private Optional<Statement> statementOf(Lead.Link link) {
    return link.execution().map(it -> Statement.of(visits, link.place(), it));
  }

  /** Without an execution, a line comes from a stack trace, unless it is said not to have run. */
  private Verdict checkAbsence(Lead lead) {
    Matcher time = STATED_TIME.matcher(lead.fact());
    Optional<Deed> effect = Deed.omittedBy(lead);
    if (lead.role() != Role.NEVER_RAN || effect.isEmpty() || !time.find()) {
      return Verdict.UNCHECKED;
    }
    long endNanos = SecondWitness.nanos(time.group(1)) - TOLERANCE_NANOS;
    return Verdict.of(
        visits.stream()
            .filter(it -> it.nanos() < endNanos && it.isOn(lead.place()))
            .noneMatch(effect.get()));
  }

  /** The line, or the one that it has supplied, sent, saved, delivered or returned something. */
  private Verdict checkOutput(Lead lead, Statement own) {
    Statement last = lead.link().flatMap(this::statementOf).orElse(own);
    return Deed.outputOf(lead).map(it -> Verdict.of(last.did(it))).orElse(Verdict.UNCHECKED);
  }

  private static Verdict checkSkip(Lead lead, Statement test) {
    return lead.link()
        .flatMap(link ->
            Deed.omittedBy(lead)
                .map(effect ->
                    Verdict.of(
                        test.wasTestedWithout(it -> it.isOn(link.place()) && effect.test(it)))))
        .orElse(Verdict.UNCHECKED);
  }

  /** The input that a line is said to be reacting to has reached its thread, or else its server. */
  private Verdict checkInput(Lead lead, Execution run) {
    Matcher input = FOR_INPUT.matcher(lead.fact().replaceFirst(" \\(for .*", ""));
    if (!input.find()) {
      return Verdict.UNCHECKED;
    }
    if (input.group("call") != null) {
      return call.map(it -> Verdict.of(it.nanos() <= run.nanos())).orElse(Verdict.FALSE);
    }
    String method = input.group("start") != null ? "<init>" : input.group("method");
    if (method != null) {
      return Verdict.upheldIf(
          visits.stream()
              .filter(it -> it.thread().number() == run.thread())
              .filter(it -> it.nanos() <= run.nanos() + TOLERANCE_NANOS)
              .anyMatch(it -> it.method().matches(".*[.$]" + method + "[($].*")));
    }
    List<Sighting> earlier =
        sightings.stream().filter(it -> it.nanos <= run.nanos() + TOLERANCE_NANOS).toList();
    int server =
        visitsTo(lead, run.thread()).findFirst().orElseThrow().thread().server().orElse(-1);
    if (input.group("peer") != null || input.group("client") != null) {
      int peer = Integer.parseInt(Objects.requireNonNullElse(input.group("peer"), "-1"));
      return checkMessage(run, server, peer, earlier);
    }
    String index = Objects.requireNonNullElse(input.group("entry"), input.group("snapshot"));
    List<Sighting> received =
        earlier.stream().filter(it -> indexReceived(it, server).isPresent()).toList();
    List<Sighting> stated =
        received.stream()
            .filter(it -> indexReceived(it, server).equals(Optional.of(index)))
            .toList();
    if (stated.isEmpty()) {
      return Verdict.FALSE;
    }
    // A thread that has received a later message is done with this one.
    Sighting last = stated.getLast();
    return Verdict.of(
        last.thread != run.thread()
            || received.stream()
                .noneMatch(it ->
                    it.thread == last.thread && last.nanos < it.nanos && it.nanos < run.nanos()));
  }

  private static Optional<String> indexReceived(Sighting sighting, int server) {
    return switch (sighting.event) {
      case Event.Applied it when it.server() == server -> Optional.of("" + it.index());
      case Event.SnapshotApplied it when it.server() == server -> Optional.of("" + it.index());
      default -> Optional.empty();
    };
  }

  /** A thread that has neither sent nor handled an RPC, such as an event loop, may serve any. */
  private static Verdict checkMessage(Execution run, int server, int peer, List<Sighting> earlier) {
    Map<Long, Event.Sent> requests = new HashMap<>();
    List<Event.Sent> own = new ArrayList<>();
    List<Event.Sent> all = new ArrayList<>();
    for (Sighting it : earlier) {
      switch (it.event) {
        case Event.Sent sent -> {
          requests.put(sent.rpc(), sent);
          if (it.thread == run.thread()) {
            own.add(sent);
          }
        }
        case Event.Redelivered(Event.Sent copy) -> {
          requests.put(copy.rpc(), copy);
          all.add(copy);
        }
        case Event.Delivered(long rpc, int _) -> {
          List<Event.Sent> request = Optional.ofNullable(requests.get(rpc)).stream().toList();
          all.addAll(request);
          if (it.thread == run.thread()) {
            own.addAll(request);
          }
        }
        default -> {}
      }
    }
    return Verdict.of(
        (own.isEmpty() ? all : own)
            .stream()
                .map(it -> List.of(it.from().server().orElse(-1), it.to()))
                .anyMatch(it -> it.containsAll(List.of(server, peer))));
  }

  /** A synchronized method takes its lock before any line, so the taker may be unknown. */
  private Verdict checkHolder(Execution run) {
    List<Optional<Execution>> takers =
        leads.stream().filter(it -> it.role() == Role.LOCKED).map(Lead::execution).toList();
    boolean isTaker =
        takers.stream().flatMap(Optional::stream).anyMatch(it -> it.thread() == run.thread());
    return takers.contains(Optional.empty()) ? Verdict.upheldIf(isTaker) : Verdict.of(isTaker);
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
    return Verdict.upheldIf(namesEntry);
  }

  private Stream<Visit> visitsTo(Lead lead, int thread) {
    return visits.stream().filter(it -> it.thread().number() == thread && it.isOn(lead.place()));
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
        : Verdict.upheldIf(event.filter(it -> it.thread == run.thread()).isPresent());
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
        ? Verdict.upheldIf(own.stream().anyMatch(it -> it.contains(run.thread(), run.nanos())))
        : Verdict.FALSE;
  }
}
