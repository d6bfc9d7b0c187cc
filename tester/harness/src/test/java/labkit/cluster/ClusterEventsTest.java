package labkit.cluster;

import static labkit.cluster.Clusters.call;
import static labkit.cluster.Clusters.events;
import static labkit.cluster.Clusters.fork;
import static labkit.cluster.Clusters.raise;
import static labkit.cluster.Clusters.requests;
import static labkit.cluster.Clusters.returning;
import static labkit.cluster.Clusters.start;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Event.Crashed;
import labkit.events.Event.Saved;
import labkit.events.Event.Started;
import labkit.events.NumberedRequest;
import labkit.events.RecordValue;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.Persister;
import trace.Trace;

/** The events that a cluster records. */
class ClusterEventsTest {

  private final EchoService echo = new EchoService();

  private interface Body {
    void run(Cluster cluster, ServerGroup servers) throws Exception;
  }

  /** Runs a test with three servers, and returns the message of its failure. */
  private String failureOf(Body body) {
    return Outcome.of(
            () -> {
              Cluster cluster = start(3, echo);
              body.run(cluster, cluster.servers());
            })
        .message();
  }

  private void passes(Body body) {
    assertThat(failureOf(body)).isEmpty();
  }

  @Test
  void recordsStartsCrashesAndRestoredState() {
    passes((_, servers) -> {
      echo.instance(1).disk.save(new byte[10], new byte[3]);
      servers.crash(1);
      servers.start(1);
    });
    assertThat(events())
        .containsSubsequence(
            new Started(0), new Started(1), new Started(2), new Crashed(1), new Started(1));
    assertThat(events(Event.StateRestored.class))
        .containsExactly(new Event.StateRestored(1, 10, 3));
  }

  @Test
  void identifiesSendersByNumber() {
    passes((cluster, _) -> {
      assertThat(EchoService.answers(echo.instance(0).peers.get(2))).isTrue();
      assertThat(EchoService.answers(cluster.makeClerkEnds(4).ends().get(1))).isTrue();
    });
    assertThat(requests()).containsExactly("S0>2", "C4>1");
    assertThat(events())
        .contains(new Event.Delivered(1, 2))
        .contains(new Event.Arrived(1, Caller.server(0)))
        .contains(new Event.Arrived(2, Caller.client(4)));
  }

  @Test
  void attributesSavesToTheirServer() {
    passes((_, servers) -> {
      Persister disk = echo.instance(1).disk;
      call(servers, 1, () -> disk.save(new byte[10], new byte[3]));
      call(servers, 1, () -> disk.append(new byte[2]));
      call(servers, 1, () -> disk.save(new byte[5], new byte[3]));
    });
    assertThat(events())
        .containsSubsequence(
            new Saved(1, 10, 3, true), new Saved(1, 12, 3, false), new Saved(1, 5, 3, false));
  }

  @Test
  void attributesSavesToTheDisksOwnerOnAnyThread() {
    passes((_, servers) -> {
      Persister disk = echo.instance(1).disk;
      disk.save(new byte[10], new byte[0]); // as in a submit
      servers.ask(2, () -> disk).orElseThrow().append(new byte[2]);
      call(servers, 2, () -> disk.append(new byte[3]));
      servers.crash(1);
      disk.append(new byte[4]);
      servers.start(1);
      echo.instance(1).disk.append(new byte[5]);
    });
    assertThat(events(Saved.class))
        .containsExactly(
            new Saved(1, 10, 0, false),
            new Saved(1, 12, 0, false),
            new Saved(1, 15, 0, false),
            new Saved(1, 20, 0, false));
  }

  @Test
  void attributesAppliesToTheChannelsCreator() {
    passes((_, servers) -> {
      ApplyChannel channel = servers.ask(1, ApplyChannel::new).orElseThrow();
      Future<Boolean> _ = fork(() -> channel.send(new ApplyMsg.Command("x", 1)));
      channel.receive();
    });
    assertThat(events()).contains(new Event.Applied(1, 1, "x"));
  }

  @Test
  void attributesAnnotationsToTheCalledService() {
    passes((_, servers) -> servers.callAsService(1, returning(() -> Trace.annotate("submitted"))));
    assertThat(events()).contains(new Event.Annotated(1, "submitted"));
  }

  @Test
  void recordsNothingFromACrashedServer() {
    CompletableFuture<Boolean> crashed = new CompletableFuture<>();
    Runnable saving =
        () -> {
          crashed.join(); // it ignores interrupts, as some solutions do
          echo.instance(1).disk.save(new byte[99], new byte[0]);
        };
    passes((_, servers) -> {
      Thread thread = servers.ask(1, () -> Thread.ofPlatform().start(saving)).orElseThrow();
      servers.crash(1);
      crashed.complete(true);
      thread.join();
    });
    assertThat(events()).doesNotContain(new Saved(1, 99, 0, false));
  }

  /** A failure whose getMessage() is slow. */
  private static final class SlowFailure extends AssertionError {

    @Override
    public String getMessage() {
      try {
        Thread.sleep(200);
      } catch (InterruptedException _) {
        // Return the message early.
      }
      return "slow";
    }
  }

  @Test
  void omitsShutdownAfterAFailure() {
    String failure =
        failureOf((_, servers) -> {
          servers.disconnect(2);
          Future<?> _ = fork(() -> raise(new SlowFailure()));
          Thread.sleep(100_000);
        });
    assertThat(failure).isEqualTo("slow");
    assertThat(events().getLast()).isEqualTo(new Event.Failed("slow"));
    assertThat(events(Crashed.class)).isEmpty();
  }

  @Test
  void omitsShutdownAfterAPass() {
    for (int i = 0; i < 20; i++) {
      passes((_, _) -> {});
      assertThat(events(Crashed.class)).isEmpty();
    }
  }

  @Test
  void recordsNothingAfterTheVerdict() {
    assertThat(failureOf((_, _) -> CheckFailedError.fatal("first line%nsecond line")))
        .startsWith("first line");
    assertThat(events().getLast()).isEqualTo(new Event.Failed("first line"));
  }

  private record Note(String text) {}

  @Test
  void keepsAValueThatLooksLikeALabelIntact() {
    Note note = new Note("a, b=c]) to S9");
    passes((cluster, _) -> cluster.operations().callSubmit(2, note).doneWith(note));
    RecordValue value = new RecordValue("Note", Map.of("text", note.text()));
    assertThat(events())
        .contains(
            new Event.Called(0, 0, "", "submit(" + note + ") to S2", value, Optional.of(2)),
            new Event.Returned(0, Event.Answer.DONE, note.toString(), value));
  }

  private record Numbered(int number) implements NumberedRequest {}

  @Test
  void givesASubmitItsRequestsNumberUnlessThatIsTaken() {
    passes((cluster, _) ->
        assertThat(Stream.of(1, 2, 5, 5).map(Numbered::new))
            .extracting(request -> cluster.operations().callSubmit(0, request).operation())
            .containsExactly(1, 2, 5, 6));
  }

  @Test
  void recordsTheTestsOwnOperations() {
    passes((cluster, _) -> cluster.operations().call(Caller.TESTER, "query()").done("done"));
    assertThat(events()).contains(new Event.Returned(0, Event.Answer.DONE, "done"));
  }
}
