package labkit.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static labkit.cluster.Clusters.call;
import static labkit.cluster.Clusters.fork;
import static labkit.cluster.Clusters.raise;
import static labkit.cluster.Clusters.returning;
import static labkit.cluster.Clusters.start;
import static labkit.cluster.Clusters.startOne;
import static org.assertj.core.api.Assertions.assertThat;

import fixtures.Stubborn;
import fixtures.Stubborn.Ping;
import fixtures.Stubborn.Pong;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.Persister;

/** Nothing that a server does after its crash has any effect. */
class CrashTest {

  private final EchoService echo = new EchoService();
  private final Stubborn stubborn = new Stubborn();
  private final CompletableFuture<Thread> ended = new CompletableFuture<>();

  @AfterEach
  void release() {
    stubborn.released.set(true);
  }

  private void hang() {
    stubborn.ping(new Ping(""));
  }

  /** Crashes the server while its code hangs, and then lets that code go on. */
  private void crashWhileItHangs(Cluster cluster) throws InterruptedException {
    stubborn.called.await();
    cluster.servers().crash(0);
    release();
  }

  private static Future<Optional<Pong>> send(Cluster cluster, String method) {
    ClientEnd end = cluster.makeClerkEnds().ends().getFirst();
    return fork(() -> end.call(method, new Ping("a"), Pong.class));
  }

  private static Cluster startWithKill(Runnable kill) {
    return start(1, (_, _, _) -> new Replica(List.of(), kill));
  }

  @Test
  void savesOfACrashedServerAreLost() {
    Outcome.passes(() -> {
      Cluster cluster = start(1, echo);
      Persister disk = echo.instance(0).disk;
      disk.save(new byte[] {1}, new byte[] {2});
      cluster.servers().crash(0);
      disk.save(new byte[] {3, 3}, new byte[] {4, 4});
      disk.append(new byte[] {5});
      cluster.servers().start(0);
    });
    assertThat(echo.instance(0).disk.readRaftState()).containsExactly(1);
    assertThat(echo.instance(0).disk.readSnapshot()).containsExactly(2);
  }

  @Test
  void replyOfACrashedServerIsLost() {
    Outcome.passes(() -> {
      Cluster cluster = start(1, (_, _, _) -> Replica.of(stubborn));
      Future<Optional<Pong>> reply = send(cluster, "Stubborn.ping");
      crashWhileItHangs(cluster);
      assertThat(reply.get()).isEmpty();
    });
  }

  @Test
  void callsOfACrashedServerReachNobody() {
    Outcome.passes(() -> {
      Cluster cluster = start(2, echo);
      ClientEnd ofFirstInstance = echo.instance(0).peers.get(1);
      assertThat(EchoService.answers(ofFirstInstance)).isTrue();
      cluster.servers().crash(0);
      cluster.servers().start(0);
      assertThat(EchoService.answers(ofFirstInstance)).isFalse();
      assertThat(EchoService.answers(echo.instance(0).peers.get(1))).isTrue();
    });
  }

  @Test
  void interruptsTheThreadsThatTheServerStarted() {
    CountDownLatch sleeping = new CountDownLatch(3);
    CountDownLatch interrupted = new CountDownLatch(3);
    Runnable sleeper =
        () -> {
          try {
            sleeping.countDown();
            Thread.sleep(Long.MAX_VALUE);
          } catch (InterruptedException _) {
            interrupted.countDown();
          }
        };
    Outcome.passes(() -> {
      Cluster cluster =
          startOne(() -> {
            Thread.ofVirtual().start(sleeper);
            Thread.ofPlatform().daemon().start(sleeper);
            Thread.ofVirtual().start(() -> Thread.ofVirtual().start(sleeper));
          });
      sleeping.await();
      cluster.servers().crash(0);
      assertThat(interrupted.await(10, SECONDS)).isTrue();
    });
  }

  @Test
  void interruptsNoThreadWhileACallWaitsForTheCrashedServer() {
    CountDownLatch called = new CountDownLatch(1);
    CountDownLatch crashed = new CountDownLatch(1);
    CompletableFuture<String> answer = new CompletableFuture<>();
    CountDownLatch interrupted = new CountDownLatch(1);
    Runnable helper =
        () -> {
          try {
            crashed.await();
            answer.complete("released");
            Thread.sleep(Long.MAX_VALUE);
          } catch (InterruptedException _) {
            answer.complete("abandoned");
            interrupted.countDown();
          }
        };
    Supplier<String> call =
        () -> {
          called.countDown();
          return answer.join();
        };
    Outcome.passes(() -> {
      Cluster cluster = startOne(() -> Thread.ofVirtual().start(helper));
      Future<Optional<String>> result = fork(() -> cluster.servers().ask(0, call));
      called.await();
      cluster.servers().crash(0);
      crashed.countDown();
      assertThat(result.get()).isEmpty();
      assertThat(answer.get()).isEqualTo("released");
      assertThat(interrupted.await(10, SECONDS)).isTrue();
    });
  }

  // A Raft also starts threads in start(), which the test calls.
  @Test
  void warnsAboutThreadsThatSurviveKill() {
    Stubborn other = new Stubborn();
    String output =
        Outcome.passes(() -> {
          Cluster cluster =
              start(
                  2,
                  (_, me, _) -> {
                    if (me == 0) {
                      Thread.ofVirtual().name("ticker").start(this::hang);
                    }
                    return Replica.of();
                  });
          Thread.Builder sender = Thread.ofVirtual().name("sender");
          call(cluster.servers(), 1, () -> sender.start(() -> other.ping(new Ping(""))));
          stubborn.called.await();
          other.called.await();
        });
    other.released.set(true);
    String warning = "note: .*kill\\(\\): ";
    assertThat(output)
        .containsPattern(warning + "server-0-0: ticker in Stubborn.*Stubborn.java:\\d+")
        .containsPattern(warning + "server-0-1: sender in Stubborn.*Stubborn.java:\\d+");
  }

  @Test
  void discardsResultAfterCrash() {
    Outcome.passes(() -> {
      ServerGroup servers = start(1, echo).servers();
      assertThat(servers.ask(0, returning(() -> servers.crash(0)))).isEmpty();
    });
  }

  @Test
  void ignoresThreadExceptionAfterCrash() {
    Runnable dying =
        () -> {
          hang();
          ended.complete(Thread.currentThread());
          throw new IllegalStateException("of a dead server");
        };
    Outcome.passes(() -> {
      crashWhileItHangs(startOne(() -> Thread.ofVirtual().start(dying)));
      ended.get(10, SECONDS).join();
    });
  }

  /** A handler that throws an Error once it is released. */
  record Dying(Stubborn stubborn, CompletableFuture<Thread> ended) {

    public Pong fail(Ping ping) {
      stubborn.ping(ping);
      ended.complete(Thread.currentThread());
      throw new AssertionError("of a dead server");
    }
  }

  @Test
  void ignoresHandlerErrorAfterCrash() {
    Outcome.passes(() -> {
      Cluster cluster = start(1, (_, _, _) -> Replica.of(new Dying(stubborn, ended)));
      Future<?> _ = send(cluster, "Dying.fail");
      crashWhileItHangs(cluster);
      ended.get(10, SECONDS).join();
    });
  }

  @Tag("long")
  @Test
  void killThatHangsFailsAShutdown() {
    Outcome outcome =
        Outcome.of(() -> {
          try {
            startWithKill(this::hang).servers().killAll();
          } finally {
            release();
          }
        });
    assertThat(outcome.message()).startsWith("kill() of server-0-0 ").endsWith(" 2 s");
  }

  @Test
  void aCrashNeedsNoHelpFromKill() {
    Runnable kill = () -> raise(new UnsupportedOperationException());
    assertThat(Outcome.passes(() -> startWithKill(kill).servers().crash(0)))
        .contains("note: kill() of server-0-0 failed");
  }

  @Test
  void killThatThrowsAtTheEndOfATestIsAWarning() {
    Runnable kill = () -> raise(new IllegalStateException("cannot die"));
    assertThat(Outcome.passes(() -> startWithKill(kill)))
        .containsPattern("note: kill\\(\\) of server-0-0 .*java.lang.IllegalStateException")
        .contains("cannot die");
  }

  @Test
  void startThatThrowsFailsTheTestWithWhatItThrew() {
    IllegalStateException thrown = new IllegalStateException("no such disk");
    assertThat(Outcome.of(() -> startOne(() -> raise(thrown))).failure()).containsSame(thrown);
  }

  @Test
  void startThatHangsDoesNotHangTheTest() {
    Callable<String> client =
        () -> {
          stubborn.called.await();
          throw new AssertionError("the test goes on");
        };
    Outcome outcome =
        Outcome.of(() -> {
          Future<?> _ = fork(client);
          try {
            startOne(this::hang);
          } finally {
            release();
          }
        });
    assertThat(outcome.message()).isEqualTo("the test goes on");
  }
}
