package rsm;

import codec.Codec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import org.jspecify.annotations.Nullable;

/**
 * A replicated list: each operation adds its number, and is answered by its place. So it is seen
 * whose answer a submit gets, and whether the replicas do the same.
 */
final class LedgerTestService implements StateMachine {

  static {
    Codec.register(LedgerAdd.class, Added.class);
  }

  /**
   * Adds a number that no other operation has. But all are equal, as two operations of a service
   * may be: by equality, nobody can tell his own from another one.
   */
  record LedgerAdd(int number) {

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof LedgerAdd;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** The answer: the same number, and its place from 1 on. */
  record Added(int number, int place) {}

  private record Snapshot(List<Integer> numbers) {}

  /** What all replicas have executed, in all their lives. */
  static final class Book {

    // Guarded by this.
    private final List<Integer> numbers = new ArrayList<>();
    private final Map<Integer, Integer> places = new HashMap<>();

    private volatile boolean isSlow;

    void slowDown() {
      isSlow = true;
    }

    /** A replica has executed an operation as its n-th one. */
    synchronized void check(int server, int place, int number) {
      // What a server has executed so far is what the book has up to there.
      int before = places.getOrDefault(number, place);
      if (before < place) {
        throw CheckFailedError.unsafe(
            "server %d executed operation %d twice, as its %s and as its %s one",
            server, number, ordinal(before), ordinal(place));
      }
      if (place == numbers.size() + 1) {
        places.put(number, place);
        numbers.add(number);
      }
      int known = numbers.get(place - 1);
      if (known != number) {
        throw CheckFailedError.unsafe(
            "server %d executed operation %d as its %s one, but another server, or this one before a"
                + " restart, executed operation %d as its %s one: the order must be the same",
            server, number, ordinal(place), known, ordinal(place));
      }
    }

    private static String ordinal(int place) {
      int last = place % 100 / 10 == 1 ? 0 : place % 10;
      return place + List.of("th", "st", "nd", "rd").get(last > 3 ? 0 : last);
    }

    synchronized int size() {
      return numbers.size();
    }

    /** Where an operation was executed; 0: nowhere so far. */
    synchronized int placeOf(int number) {
      return places.getOrDefault(number, 0);
    }
  }

  private static final long SLOW_OPERATION_NANOS = 3_000_000;
  private static final long SLOW_SNAPSHOT_NANOS = 5_000_000;

  private final int server;
  private final Book book;
  private final ThreadOwner owner = ThreadOwner.current();
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicInteger snapshotsInProgress = new AtomicInteger();

  /** Guarded by this: the reader thread changes it, the test looks. */
  private final List<Integer> numbers = new ArrayList<>();

  /** Guarded by this: whether nothing was executed since the last restore. */
  private boolean isJustRestored;

  LedgerTestService(int server, Book book) {
    this.server = server;
    this.book = book;
  }

  @Override
  public Object doOp(@Nullable Object req) {
    if (!(req instanceof LedgerAdd(int number))) {
      throw CheckFailedError.fatal("DoOp was called with something that nobody submitted");
    }
    if (!busy.compareAndSet(false, true)) {
      throw CheckFailedError.fatal(
          "server %d calls DoOp before its last call of DoOp has returned", server);
    }
    int place = add(number);
    pauseIfSlow(SLOW_OPERATION_NANOS);
    busy.set(false);
    return new Added(number, place);
  }

  private synchronized int add(int number) {
    if (!owner.isGone()) {
      checkSnapshots(number);
      book.check(server, numbers.size() + 1, number);
    }
    isJustRestored = false;
    numbers.add(number);
    return numbers.size();
  }

  /**
   * Checks what the next operation reveals about a snapshot that is being taken or was restored.
   */
  private void checkSnapshots(int number) {
    if (snapshotsInProgress.get() > 0) {
      throw CheckFailedError.fatal(
          "server %d executed an operation while another thread was taking a snapshot: only the"
              + " reader thread knows a snapshot's index",
          server);
    }
    int place = book.placeOf(number);
    if (isJustRestored && place > 0 && place != numbers.size() + 1) {
      throw CheckFailedError.unsafe(
          "server %d restored a snapshot that holds %d operations, and then executed the %s one%s:"
              + " the snapshot does not match the index that Raft has for it",
          server, numbers.size(), Book.ordinal(place), place <= numbers.size() ? " again" : "");
    }
  }

  @Override
  public byte[] snapshot() {
    snapshotsInProgress.incrementAndGet();
    pauseIfSlow(SLOW_SNAPSHOT_NANOS);
    byte[] snapshot = Codec.encode(new Snapshot(numbers()));
    snapshotsInProgress.decrementAndGet();
    return snapshot;
  }

  private void pauseIfSlow(long nanos) {
    if (book.isSlow) {
      LockSupport.parkNanos(nanos);
    }
  }

  @Override
  public synchronized void restore(byte[] snapshot) {
    List<Integer> restored = Codec.decode(snapshot, Snapshot.class).numbers;
    if (owner.isGone()) {
      return;
    }
    if (restored.size() < numbers.size()) {
      throw CheckFailedError.unsafe(
          "server %d restores a snapshot of %d operations, though it has executed %d already",
          server, restored.size(), numbers.size());
    }
    for (int i = 0; i < restored.size(); i++) {
      book.check(server, i + 1, restored.get(i));
    }
    numbers.clear();
    numbers.addAll(restored);
    isJustRestored = true;
  }

  synchronized List<Integer> numbers() {
    return List.copyOf(numbers);
  }

  /** How many operations it has executed, in this life or before its snapshot. */
  synchronized int size() {
    return numbers.size();
  }
}
