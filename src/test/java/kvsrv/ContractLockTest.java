package kvsrv;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.clients.PutCounts;
import labkit.cluster.clients.RecordedLocks;
import labkit.cluster.clients.RecordedStore;
import labkit.cluster.raft.PlaysScript;
import org.junit.jupiter.api.Test;

/**
 * Not the course's, but run with its tests: what {@link DistributedLock} promises and no other test
 * asks for. Each test names its promise.
 */
@LabTest
class ContractLockTest {

  private static final String NAME = "lock";
  private static final int CLIENTS = 5;
  private static final Duration HOLD = Duration.ofMillis(10);
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final Duration LONG_HOLD = Duration.ofSeconds(12);
  private static final Duration SIMULATED_LONG_HOLD = Duration.ofSeconds(70);

  /** Each client may ask about every 20 ms, twice. */
  private static final int MOST_REQUESTS = 1_000;

  private static final long MANY_TURNS = 50;

  /** What is tested. */
  KvHandlers.Factory server() {
    return KvServer::new;
  }

  /** What is tested. */
  ClerkFactory clerk() {
    return Clerk::new;
  }

  /** What is tested. */
  DistributedLock.Factory lock() {
    return Lock::new;
  }

  private StoreTestCluster open(String title) {
    StoreTestCluster store = new StoreTestCluster(server(), clerk(), Net.RELIABLE);
    store.cluster().begin("Test contract, not the course's (2): " + title);
    return store;
  }

  private RecordedLocks locks(StoreTestCluster store, DistributedLock.Factory factory) {
    return new RecordedLocks(store.cluster().run(), factory);
  }

  // Here, because scripts of Lab 2 need both the server and the lock.
  @Test
  @PlaysScript("lost-reply")
  void TestScriptLostReply() throws InterruptedException {
    new ScriptTest().TestScript();
  }

  @Test
  @PlaysScript("lock-in-doubt")
  void TestScriptLockInDoubt() throws InterruptedException {
    new ScriptTest().TestScript();
  }

  @Test
  @PlaysScript("released-in-doubt")
  void TestScriptReleasedInDoubt() throws InterruptedException {
    new ScriptTest().TestScript();
  }

  // Promise (Factory.make): different names are different locks, also if they are similar.
  @Test
  void TestContractNames2() {
    StoreTestCluster store = open("names of locks");
    RecordedLocks locks = locks(store, lock());
    RecordedStore clerk = store.makeClerk();
    List<DistributedLock> all = new ArrayList<>();
    for (String name : List.of("lock", "lock1", "loc", "Lock", "lock ", "\u00e4/\ud83d\ude00")) {
      DistributedLock lock = locks.make(clerk, name);
      lock.acquire();
      all.add(lock);
    }
    all.forEach(DistributedLock::release);
    store.cluster().end();
  }

  // Promise (release()): a client that does not have the lock takes it from nobody. It never had
  // it, or it has released it before.
  @Test
  void TestContractRelease2() throws Exception {
    StoreTestCluster store = open("a release by somebody else");
    RecordedLocks locks = locks(store, lock());
    DistributedLock former = locks.make(store.makeClerk(), NAME);
    former.acquire();
    former.release();
    DistributedLock holder = locks.make(store.makeClerk(), NAME);
    holder.acquire();
    for (DistributedLock other : List.of(former, locks.make(store.makeClerk(), NAME))) {
      store.cluster().run().fork("a wrong release", () -> releaseInVain(other));
    }
    Thread.sleep(HOLD);
    DistributedLock next = locks.make(store.makeClerk(), NAME);
    CompletableFuture<DistributedLock> waiting =
        store.cluster().run().fork("the next client", () -> acquired(next));
    Thread.sleep(WAIT); // if it gets the lock now, two clients have it
    holder.release();
    waiting.get().release();
    store.cluster().end();
  }

  /** The call is a mistake of the client, so the lock may also complain, or never return. */
  private static DistributedLock releaseInVain(DistributedLock lock) {
    try {
      lock.release();
    } catch (RuntimeException _) {
      // As good as doing nothing.
    }
    return lock;
  }

  private static DistributedLock acquired(DistributedLock lock) {
    lock.acquire();
    return lock;
  }

  // Promise (DistributedLock): clients do not crash, so a lock has no time limit. A client waits
  // until the holder releases the lock, however long that takes.
  @Test
  void TestContractLongHold2() throws Exception {
    StoreTestCluster store = open("a client that has the lock for long");
    RecordedLocks locks = locks(store, lock());
    DistributedLock holder = locks.make(store.makeClerk(), NAME);
    holder.acquire();
    DistributedLock next = locks.make(store.makeClerk(), NAME);
    CompletableFuture<DistributedLock> waiting =
        store.cluster().run().fork("the next client", () -> acquired(next));
    Thread.sleep(store.cluster().isSimulated() ? SIMULATED_LONG_HOLD : LONG_HOLD);
    holder.release();
    waiting.get().release();
    store.cluster().end();
  }

  /** A clerk each of whose Puts was sent twice: nothing but ErrMaybe comes back. */
  private record DoubtfulStore(VersionedStore clerk) implements VersionedStore {

    @Override
    public GetReply get(String key) {
      return clerk.get(key);
    }

    @Override
    public Err put(String key, String value, long version) {
      clerk.put(key, value, version);
      return Err.ErrMaybe;
    }
  }

  // Promise (VersionedStore): a Put that returned ErrMaybe was executed, or it was not. A lock has
  // to find out.
  @Test
  void TestContractDoubt2() throws Exception {
    StoreTestCluster store = open("every Put returns ErrMaybe");
    RecordedLocks locks =
        locks(store, (clerk, name) -> lock().make(new DoubtfulStore(clerk), name));
    DistributedLock alone = locks.make(store.makeClerk(), "of one client");
    for (int i = 0; i < 3; i++) {
      alone.acquire();
      alone.release();
    }
    store.runClients(
        CLIENTS,
        WAIT,
        (clerk, stop) -> {
          DistributedLock lock = locks.make(clerk, NAME);
          while (!stop.get()) {
            useOnce(lock);
          }
          return PutCounts.NONE;
        });
    store.cluster().end();
  }

  private static void useOnce(DistributedLock lock) throws InterruptedException {
    lock.acquire();
    Thread.sleep(HOLD);
    lock.release();
  }

  // Promise (acquire()): it waits. What that costs others is worth a warning: the requests, and a
  // client that never gets its turn.
  @Test
  void TestContractWaiting2() throws Exception {
    StoreTestCluster store = open("clients that wait");
    RecordedLocks locks = locks(store, lock());
    DistributedLock first = locks.make(store.makeClerk(), NAME);
    first.acquire();
    AtomicBoolean stop = new AtomicBoolean();
    AtomicLongArray turns = new AtomicLongArray(CLIENTS);
    List<CompletableFuture<Integer>> clients =
        IntStream.range(0, CLIENTS)
            .mapToObj(i -> {
              DistributedLock lock = locks.make(store.makeClerk(), NAME);
              return store.cluster().run().fork("client", () -> takeTurns(lock, i, turns, stop));
            })
            .toList();
    int before = store.cluster().network().totalRpcs();
    Thread.sleep(WAIT);
    int requests = store.cluster().network().totalRpcs() - before;
    first.release();
    Thread.sleep(WAIT);
    stop.set(true);
    for (CompletableFuture<Integer> client : clients) {
      client.get();
    }
    if (requests > MOST_REQUESTS) {
      store
          .cluster()
          .run()
          .warn(
              "%d clients that waited for a lock for %d s sent %d requests (> %d): pause between two tries"
                  .formatted(CLIENTS, WAIT.toSeconds(), requests, MOST_REQUESTS));
    }
    List<Long> sorted =
        IntStream.range(0, CLIENTS)
            .mapToObj(turns::get)
            .sorted(Collections.reverseOrder())
            .toList();
    if (sorted.getLast() == 0 && sorted.getFirst() > MANY_TURNS) {
      store
          .cluster()
          .run()
          .warn(
              "one client got the lock %d times, another one never: pause before you ask again"
                  .formatted(sorted.getFirst()));
    }
    store.cluster().end();
  }

  private static int takeTurns(
      DistributedLock lock, int client, AtomicLongArray turns, AtomicBoolean stop)
      throws InterruptedException {
    while (!stop.get()) {
      lock.acquire();
      turns.incrementAndGet(client);
      Thread.sleep(HOLD);
      lock.release();
    }
    return client;
  }
}
