package labkit.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.Notice;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HabitsTest {

  private static final String LEADING = "S0 sends S1 t1 0+0: ok; S0 sends S2 t1 0+0: ok; ";
  private static final String ELECTION = "; S1 asks S2 t2 0";

  @Test
  void doesNotBlameALeaderThatTheTestHasCutOff() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step(LEADING + "partition S0 | S1 S2; wait 0.6" + ELECTION);

    assertThat(texts(run.run().monitors())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait 0.6",
        "S0 sends S2 t1 0+0: lost; wait 0.6; S0 leads t1",
        "6 times every 0.1 s: S0 sends S2 t1 0+0: ok"
      })
  void notesALeaderThatSendsAFollowerNothing(String silence) {
    SyntheticRunParser run = new SyntheticRunParser();
    List.of(LEADING + "wait 0", silence, "wait 0" + ELECTION).forEach(run::step);

    assertThat(texts(run.run().monitors()))
        .singleElement()
        .asString()
        .startsWith("S1 started an election after its leader, S0, sent it nothing for ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "wait 0.25",
        "S0 sends S1 t1 0+0: lost; wait 0.6; S0 leads t1",
        "S0 sends S1 t1 0+0: delivered; wait 0.6; S0 leads t1",
        "S0 sends S2 t1 0+0: lost; wait 0.6",
        "S0 follows t1; wait 0.6",
        "S0 crashes; wait 0.6",
        "S2 asks S0 t2 0: granted; wait 0.6",
        "wait 0.6; S0 sends S1 Raft.beat {'n':1}: {}"
      })
  void doesNotBlameTheLeaderForAnyOtherElection(String cause) {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step(LEADING + cause + ELECTION);

    assertThat(texts(run.run().monitors())).isEmpty();
  }

  @Test
  void doesNotBlameALeaderThatTheSimulatorMayHaveHeldUp() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step(LEADING + "wait 0.3; the simulator pauses S0; wait 0.3" + ELECTION);
    EventListener advisor = SyntheticRun.newMonitors(Pace.MAY_PAUSE);
    run.run()
        .replayTo(
            new EventListener() {
              @Override
              public void onEvent(RecordedEvent recorded) {
                advisor.onEvent(recorded);
                if (recorded.event() instanceof Event.Step) {
                  advisor.onInterference();
                }
              }

              @Override
              public List<Violation> violations() {
                return List.of();
              }
            });

    assertThat(texts(advisor)).isEmpty();
  }

  @Test
  void notesAClientThatRepeatsARequestWithoutPausing() {
    assertThat(texts(retrying(0, _ -> "k")))
        .containsExactly(
            "a clerk retries without pausing: it sent 90 requests in 0.27 s during one call;"
                + " sleep briefly before trying again");
  }

  @Test
  void acceptsAPauseOfOneMillisecondAfterEachRound() {
    assertThat(texts(retrying(0.001, _ -> "k"))).isEmpty();
  }

  @Test
  void acceptsManyDifferentRequestsInOneCall() {
    assertThat(texts(retrying(0, round -> "k" + round))).isEmpty();
  }

  private static EventListener retrying(double pauseSeconds, IntFunction<String> keyOfRound) {
    SyntheticRun run = new SyntheticRun().start(3).call(1, "Get(\"k\")");
    for (int round = 0; round < 30; round++) {
      for (int server = 0; server < 3; server++) {
        String request = "{'key':'" + keyOfRound.apply(round) + "'}";
        run.send(Caller.client(1), server, "KvServer.get", request)
            .answer(server, "{'err':'ErrWrongLeader'}");
        double arrival = run.nowNanos() / 1e9;
        run.arrive().at(arrival + (server == 2 ? pauseSeconds : 0));
      }
    }
    return run.monitors();
  }

  private static List<String> texts(EventListener advisor) {
    return advisor.notices().stream().map(Notice::text).toList();
  }
}
