package labkit.explain.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.MessageJson;
import labkit.events.Request;
import labkit.events.RuleId;
import labkit.events.Subject;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import org.apache.commons.lang3.function.FailableConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulated.FailedCalls;

/** The lines behind a failure whose subject is one call. */
@Tag("simulated")
class FailedCallLinesTest {

  private static final Subject SERVER = new Subject(List.of(0), List.of());

  static {
    Simulation.prepare("simulated.FailedCalls");
  }

  private long deathNanos;

  private interface Scenario {
    void play(EventLog log) throws InterruptedException;
  }

  private interface Work {
    void run() throws InterruptedException;
  }

  private static List<String> leads(Subject subject, Scenario scenario) {
    return leads(subject, Optional.empty(), scenario);
  }

  private static List<String> leads(
      Subject subject, Optional<Violation> violation, Scenario scenario) {
    Investigation.Question question =
        new Investigation.Question(
            subject,
            violation,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            /* hasThrown= */ false,
            0);
    return InvestigationTest.describe(
        Investigation.answer(
            question,
            InvestigationTest.classesIn(FailedCalls.class),
            Duration.ofMinutes(1),
            () -> {
              Simulation.run(
                  1,
                  SimulationOptions.DEFAULT,
                  () -> {
                    EventLog log =
                        new EventLog(Simulation::nanosSinceStart, TraceLevel.EVENTS_ONLY);
                    scenario.play(log);
                    log.end(new Event.Failed("wrong"));
                  });
              return Optional.empty();
            }));
  }

  private static Subject directCall(String method) {
    return SERVER.with(new Subject.Call(Caller.server(0), method, Subject.Call.NO_OPERATION, 0));
  }

  /** Starts the work on a server's thread, and gives it time to finish or to block. */
  private static void runOn(int server, Work work) throws InterruptedException {
    SimulatedHost host = Simulation.newHost("S" + server, server);
    Thread.startVirtualThread(() -> {
      host.adoptCurrentThread();
      try {
        work.run();
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    });
    Thread.sleep(250);
  }

  @Test
  void namesTheGuardThatIgnoresWhatTheFirstKillChanged() {
    List<String> leads =
        leads(
            directCall("start"),
            _ -> {
              FailedCalls.Undead raft = new FailedCalls.Undead();
              runOn(0, raft::kill);
              raft.kill();
              raft.start();
            });

    assertThat(leads)
        .singleElement()
        .asString()
        .startsWith(
            "Undead.start: let the failing call through without reading isDead, which line N in kill had set");
  }

  @Test
  void namesTheLineThatFirstRemovedAWaitingCallsEntry() {
    List<String> leads =
        leads(
            directCall("submit"),
            _ -> {
              FailedCalls.Waiters rsm = new FailedCalls.Waiters();
              runOn(0, () -> rsm.submit(3));
              runOn(0, () -> rsm.submit(4));
              runOn(0, () -> rsm.apply(4));
              runOn(0, () -> rsm.submit(1));
              runOn(0, () -> rsm.dropUpTo(2));
              runOn(0, () -> rsm.giveUp(3));
              runOn(0, () -> rsm.apply(3));
            });

    assertThat(leads)
        .containsExactly(
            "Waiters.submit: the failing call waits here",
            "Waiters.submit: that call stored its entry in waiters",
            "Waiters.giveUp: called remove() on waiters, which took that entry away");
  }

  @Test
  void namesTheLastChangeToWhatACallWaitsFor() {
    List<String> leads =
        leads(
            directCall("submit"),
            _ -> {
              FailedCalls.Watcher rsm = new FailedCalls.Watcher();
              runOn(0, rsm::submit);
              runOn(0, rsm::apply);
              runOn(0, rsm::apply);
              Thread.sleep(1050);
            });

    assertThat(leads)
        .containsExactly(
            "Watcher.submit: the failing call waits here",
            "Watcher.apply: set applied to 2, the last change to what that call waits for");
  }

  @Test
  void namesWhereAPeriodicTaskDiedRatherThanTheCallThatThenHangs() {
    Scenario scenario =
        log -> {
          FailedCalls.Watcher rsm = new FailedCalls.Watcher();
          runOn(0, rsm::submit);
          runOn(
              0,
              () -> {
                try {
                  rsm.watch();
                } catch (ConcurrentModificationException e) {
                  log.add(new Event.PeriodicTaskFailed(0, e.getClass(), "it threw"));
                  deathNanos = log.entries().getLast().nanos();
                }
              });
          Thread.sleep(1050);
        };
    assertThat(leads(directCall("submit"), scenario)).noneMatch(it -> it.contains("died"));
    Violation death =
        new Violation(
            deathNanos,
            deathNanos,
            Violation.Certainty.SUSPECTED,
            new RuleId(""),
            ViolationKind.PERIODIC_TASK_DIED,
            "",
            "",
            List.of(0),
            Subject.NONE,
            Violation.NO_SHARD,
            Harm.PROGRESS,
            Violation.ONGOING,
            Violation.NO_EVENT);

    assertThat(leads(directCall("submit"), Optional.of(death), scenario))
        .satisfiesExactly(
            it -> assertThat(it).startsWith("Watcher.watch: the periodic task died here"),
            it ->
                assertThat(it)
                    .isEqualTo(
                        "Watcher.fail: called remove() on open while that line was iterating over it"));
  }

  @Test
  void findsAnEntryThatAnotherThreadStoredForTheWaitingCall() {
    assertThat(leadsOnEventLoop(rsm -> runOn(0, () -> rsm.submit(13))))
        .endsWith(
            "EventLoop.submit: that call stored its entry in waiters",
            "EventLoop.submit: called put() on waiters, which took that entry away");
    assertThat(leadsOnEventLoop(rsm -> runOn(0, rsm::stop)))
        .endsWith("EventLoop.stop: called clear() on waiters, which took that entry away");
  }

  private static List<String> leadsOnEventLoop(
      FailableConsumer<FailedCalls.EventLoop, InterruptedException> afterSubmit) {
    return leads(
        directCall("submit"),
        _ -> {
          FailedCalls.EventLoop rsm = new FailedCalls.EventLoop();
          runOn(0, rsm::run);
          runOn(0, () -> rsm.submit(3));
          afterSubmit.accept(rsm);
          Thread.sleep(1000);
        });
  }

  @Test
  void namesTheClerksTestOfTheReplyThatShouldHaveEndedItsCall() {
    Caller client = Caller.client(0);
    List<String> leads =
        leads(
            SERVER.with(new Subject.Call(client, "get", 7, 0)).blaming(client),
            log -> {
              log.add(new Event.Called(0, 7, "get", Request.Simple.OTHER));
              AtomicInteger rpcs = new AtomicInteger();
              new FailedCalls.Stubborn().get(handler -> call(log, rpcs.incrementAndGet(), handler));
            });

    assertThat(leads)
        .containsExactly(
            "Stubborn.get: the failing call tested the reply here, and sent the request again; code = 404");
  }

  @Test
  void followsAResultBackOnlyIfTheClerkIsNotAtFault() {
    Caller client = Caller.client(0);
    Subject put = SERVER.with(new Subject.Call(client, "put", 7, 0));
    Scenario scenario =
        log -> {
          log.add(new Event.Called(0, 7, "put", Request.Simple.OTHER));
          new FailedCalls.Forgetful().put(handler -> call(log, 1, handler));
        };

    assertThat(leads(put, scenario))
        .singleElement()
        .asString()
        .contains("result was obtained here");
    assertThat(leads(put.blaming(client), scenario))
        .singleElement()
        .asString()
        .startsWith("Forgetful.put: the failing call returned here; returned 409");
  }

  /** Fails the test at the fifth request, which follows a reply from the other server. */
  private static int call(EventLog log, int rpc, IntSupplier handler) throws InterruptedException {
    int server = (rpc - 1) % 2;
    log.add(new Event.Sent(rpc, Caller.client(0), server, "get", MessageJson.NONE));
    if (rpc == 5) {
      log.end(new Event.Failed("livelock"));
      return 200;
    }
    AtomicInteger reply = new AtomicInteger();
    runOn(
        server,
        () -> {
          log.add(new Event.Delivered(rpc, server));
          reply.set(handler.getAsInt());
          log.add(new Event.Answered(rpc, server, MessageJson.NONE));
          log.add(new Event.Arrived(rpc, Caller.client(0)));
        });
    return reply.get();
  }
}
