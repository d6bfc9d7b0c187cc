package labkit.hints;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import labkit.events.Analysis;
import labkit.events.Caller;
import labkit.events.EventListener;
import labkit.events.Notice;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

class BasicHintsTest {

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

  @Test
  void knowsNoSendersOnceAServerUsesAnothersEndpoint() {
    SyntheticRun run = new SyntheticRun().start(3);
    run.send(Caller.server(2), 1, "Raft.requestVote", "{'term':1}");
    assertThat(run.replayTo(new BasicHints(() -> OptionalInt.of(2))).describeUnknownSenders())
        .isEmpty();
    assertThat(run.replayTo(new BasicHints(() -> OptionalInt.of(0))).describeUnknownSenders())
        .get()
        .asString()
        .startsWith("a thread of S0 sent an RPC through a ClientEnd of S2");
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

  private static List<String> texts(EventListener hints) {
    return hints.ask(Analysis::notices).stream().map(Notice::text).toList();
  }
}
