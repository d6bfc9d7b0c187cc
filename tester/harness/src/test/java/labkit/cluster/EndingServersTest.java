package labkit.cluster;

import static labkit.cluster.Clusters.SHORT_WAIT;
import static labkit.cluster.Clusters.TIMEOUT;
import static labkit.cluster.Clusters.events;
import static labkit.cluster.Clusters.raise;
import static labkit.cluster.Clusters.start;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.cluster.ServerFactory.Program;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.ServerGroup.ProgramEnd;
import labkit.events.Event;
import org.junit.jupiter.api.Test;

/** A server with a main method ends when that returns, and can crash itself. */
class EndingServersTest {

  private static ServerGroup startProgram(Program main) {
    return start(1, (_, _, _) -> Replica.of().running(main)).servers();
  }

  @Test
  void programCanCallPeersAndEndsItsServerOnReturn() {
    AtomicBoolean isAnswered = new AtomicBoolean();
    ServerFactory factory =
        (ends, me, disk) ->
            me == 0
                ? new EchoService().start(ends, me, disk)
                : Replica.of().running(() -> isAnswered.set(EchoService.answers(ends.getFirst())));
    Outcome.passes(() -> {
      ServerGroup servers = start(2, factory).servers();
      assertThat(servers.awaitProgramEnd(TIMEOUT)).contains(new ProgramEnd(1, true));
      assertThat(servers.isRunning(1)).isFalse();
      assertThat(servers.isRunning(0)).isTrue();
      assertThat(servers.awaitProgramEnd(SHORT_WAIT)).isEmpty();
      assertThat(events()).contains(new Event.Exited(1)).doesNotContain(new Event.Crashed(1));

      servers.start(1); // it can be restarted
      assertThat(servers.awaitProgramEnd(TIMEOUT)).isPresent();
    });
    assertThat(isAnswered).isTrue();
  }

  @Test
  void aServerCanCrashItself() {
    AtomicBoolean hasContinued = new AtomicBoolean();
    CompletableFuture<ServerGroup> servers = new CompletableFuture<>();
    Program exiting =
        () -> {
          servers.join().exit();
          hasContinued.set(true);
        };
    Outcome.passes(() -> {
      servers.complete(startProgram(exiting));
      assertThat(servers.join().awaitProgramEnd(TIMEOUT)).contains(new ProgramEnd(0, false));
      assertThat(events()).contains(new Event.Crashed(0));
    });
    assertThat(hasContinued).isFalse();
  }

  @Test
  void crashIsNotReportedAsProgramEnd() {
    Outcome.passes(() -> {
      ServerGroup servers = startProgram(new CountDownLatch(1)::await);
      servers.crash(0);
      assertThat(servers.awaitProgramEnd(SHORT_WAIT)).isEmpty();
    });
  }

  @Test
  void aProgramThatThrowsFailsTheTest() {
    Program throwing = () -> raise(new IllegalStateException("no task"));
    Outcome outcome = Outcome.of(() -> startProgram(throwing).awaitProgramEnd(TIMEOUT));
    assertThat(outcome.failure()).get().asString().contains("no task");
  }
}
