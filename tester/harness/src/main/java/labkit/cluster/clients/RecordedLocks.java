package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import kvsrv.DistributedLock;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.Request;
import labkit.events.Response.Code;
import labkit.events.Subject;
import labkit.events.SubjectTracker;
import org.apiguardian.api.API;

/**
 * Records calls to Lab 2's distributed locks. The test fails if two clients hold the same lock, if
 * no waiting client acquires a free lock, or if a release does not return.
 *
 * <p>Threading: thread-safe.
 */
@API(status = MAINTAINED)
public final class RecordedLocks {

  /** Avoids the IDs of the clerks' operations, which start at 0. */
  private static final int FIRST_OPERATION_ID = 1_000_000;

  /** Long enough even for a client that uses exponential backoff. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final TestRun run;
  private final DistributedLock.Factory factory;
  private final AtomicInteger nextOperationId = new AtomicInteger(FIRST_OPERATION_ID);

  /** Keyed by lock name. Guarded by this. */
  private final Map<String, LockState> states = new HashMap<>();

  private final SubjectTracker subjects;

  private static final class LockState {
    private int holder = -1; // -1 while the lock is free
    private final Set<Integer> waiting = new HashSet<>();

    /** Each client's latest call to this lock. */
    private final Map<Integer, Subject.Call> calls = new HashMap<>();

    /** Since when clients have been waiting for the free lock; meaningful only while they are. */
    private long idleSince = System.nanoTime();

    /** When each client that is now in release() entered it. */
    private final Map<Integer, Long> releasingSince = new TreeMap<>();
  }

  /** Starts a thread that checks the timeouts until the test ends. */
  public RecordedLocks(TestRun run, DistributedLock.Factory factory) {
    this.run = run;
    this.factory = factory;
    subjects = run.events().diagnosis().subjects();
    run.fork("watch of the locks", this::watch);
  }

  public DistributedLock make(RecordedStore clerk, String name) {
    int client = clerk.client();
    // answered() fails the test if the result is null.
    DistributedLock lock =
        CheckFailedError.answered(
            factory.make(clerk, name), "the factory for lock %s of client %d", name, client);
    return new DistributedLock() {
      @Override
      public void acquire() {
        Subject.Call call = recordCall(client, new Request.Lock(/* isAcquire= */ true, name));
        onAcquireCalled(name, client, call);
        lock.acquire();
        recordReturn(call, Code.HAS_LOCK);
        onAcquired(name, client);
      }

      @Override
      public void release() {
        Subject.Call call = recordCall(client, new Request.Lock(/* isAcquire= */ false, name));
        onReleaseCalled(name, client, call);
        lock.release();
        onReleased(name, client);
        recordReturn(call, new Code("done"));
      }
    };
  }

  private Subject.Call recordCall(int client, Request.Lock call) {
    String label =
        call.isAcquire() ? OperationText.acquire(call.lock()) : OperationText.release(call.lock());
    int operation = nextOperationId.getAndIncrement();
    run.events().add(new Event.Called(client, operation, label, call));
    return subjects.onCalled(Caller.client(client), Subject.Call.methodIn(label), operation);
  }

  private void recordReturn(Subject.Call call, Code result) {
    subjects.onReturned(call);
    run.events().add(new Event.Returned(call.operation(), Event.Answer.DONE, result));
  }

  /** The oldest pending call, which a failure is about by default, may be a blameless waiter's. */
  private void blame(LockState lock, int client) {
    subjects.blame(Subject.of(Objects.requireNonNull(lock.calls.get(client))));
  }

  private LockState state(String name) {
    return states.computeIfAbsent(name, _ -> new LockState());
  }

  private synchronized void onAcquireCalled(String name, int client, Subject.Call call) {
    LockState lock = state(name);
    lock.calls.put(client, call);
    if (lock.waiting.isEmpty()) {
      lock.idleSince = System.nanoTime();
    }
    lock.waiting.add(client);
  }

  private synchronized void onAcquired(String name, int client) {
    LockState lock = state(name);
    lock.waiting.remove(client);
    if (lock.holder >= 0) {
      blame(lock, client);
      // MIT's wording. The second number is not a lock, but the client that holds it.
      throw CheckFailedError.unsafe("%d: two clients acquired lock %d", client, lock.holder);
    }
    lock.holder = client;
  }

  /** Any client may call release(), but only the holder's call frees the lock. */
  private synchronized void onReleaseCalled(String name, int client, Subject.Call call) {
    LockState lock = state(name);
    lock.calls.put(client, call);
    lock.releasingSince.put(client, System.nanoTime());
    if (lock.holder == client) {
      lock.holder = -1;
      lock.idleSince = System.nanoTime();
    }
  }

  private synchronized void onReleased(String name, int client) {
    state(name).releasingSince.remove(client);
  }

  private Void watch() throws InterruptedException {
    while (true) {
      Thread.sleep(CHECK_INTERVAL);
      checkTimeouts();
    }
  }

  private synchronized void checkTimeouts() {
    states.forEach((name, lock) -> {
      lock.releasingSince.forEach((client, since) -> {
        if (System.nanoTime() - since > TIMEOUT.toNanos()) {
          blame(lock, client);
          throw CheckFailedError.fatal(
              "client %d has been blocked in release() for %d s%s",
              client,
              TIMEOUT.toSeconds(),
              lock.holder < 0 ? "" : ", while client " + lock.holder + " holds the lock");
        }
      });
      boolean isIdle = lock.holder < 0 && !lock.waiting.isEmpty();
      if (isIdle && System.nanoTime() - lock.idleSince > TIMEOUT.toNanos()) {
        blame(lock, lock.waiting.iterator().next());
        throw CheckFailedError.fatal(
            "lock %s has been free for %d s, but %s in acquire()",
            name, TIMEOUT.toSeconds(), describeWaiters(lock.waiting));
      }
    });
  }

  private static String describeWaiters(Set<Integer> clients) {
    return clients.size() == 1
        ? "client " + clients.iterator().next() + " is still waiting"
        : clients.size() + " clients are still waiting";
  }
}
