package labkit.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import kvsrv.DistributedLock;
import kvsrv.VersionedStore;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.Outcome;
import labkit.cluster.ServerFactory.Replica;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Subject;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failure of a lock is about the call that went wrong, whichever others are pending. */
@Tag("simulated")
class RecordedLocksTest {

  private static final class EmptyStore implements VersionedStore {
    @Override
    public GetReply get(String key) {
      return new GetReply("", 0, Err.ErrNoKey);
    }

    @Override
    public Err put(String key, String value, long version) {
      return Err.ErrNoKey;
    }
  }

  private record FakeLock(Runnable onAcquire, Runnable onRelease) implements DistributedLock {
    @Override
    public void acquire() {
      onAcquire.run();
    }

    @Override
    public void release() {
      onRelease.run();
    }
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(RecordedLocksTest.class);
  }

  private static void hang() {
    Failable.run(() -> new CountDownLatch(1).await());
  }

  /**
   * Each client acquires its lock, and releases it two seconds later. They start a second apart.
   */
  private static Outcome run(FakeLock... byClient) {
    return Outcome.of(() -> {
      Cluster cluster = new Cluster(1, Cluster.Net.RELIABLE, (_, _, _) -> Replica.of());
      ClientHistory history = new ClientHistory(cluster);
      RecordedLocks locks =
          new RecordedLocks(
              cluster.run(), (store, _) -> byClient[((RecordedStore) store).client()]);
      cluster
          .startClients(
              byClient.length,
              client -> {
                Thread.sleep(1000L * client);
                DistributedLock lock =
                    locks.make(new RecordedStore(client, cluster, new EmptyStore(), history), "l");
                lock.acquire();
                Thread.sleep(2000);
                lock.release();
              })
          .get();
    });
  }

  private static void assertBlames(int client, String method) {
    EventLog log = RecordedRun.latest().orElseThrow().log();
    Subject.Call call = log.diagnosis().subjects().subject().call().orElseThrow();

    assertThat(call.receiver()).isEqualTo(Caller.client(client));
    assertThat(call.method()).isEqualTo(method);
    assertThat(log.entries())
        .map(RecordedEvent::event)
        .anyMatch(event ->
            event instanceof Event.Called it
                && it.operation() == call.operation()
                && it.client() == client
                && it.text().startsWith(method));
  }

  @Test
  void blamesTheAcquireOfASecondHolder() {
    FakeLock open = new FakeLock(() -> {}, () -> {});

    assertThat(run(open, open).message()).contains("two clients acquired lock");
    assertBlames(1, "acquire");
  }

  @Test
  void blamesAnAcquireThatWaitsForAFreeLock() {
    assertThat(run(new FakeLock(RecordedLocksTest::hang, () -> {})).message())
        .contains("has been free");
    assertBlames(0, "acquire");
  }

  @Test
  void blamesABlockedReleaseRatherThanAnOlderAcquire() {
    Outcome outcome =
        run(
            new FakeLock(RecordedLocksTest::hang, () -> {}),
            new FakeLock(() -> {}, RecordedLocksTest::hang));

    assertThat(outcome.message()).contains("client 1 has been blocked in release()");
    assertBlames(1, "release");
  }
}
