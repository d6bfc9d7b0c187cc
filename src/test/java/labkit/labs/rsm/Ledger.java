package labkit.labs.rsm;

import codec.Codec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.cluster.ThreadOwner;
import labkit.events.NumberedRequest;
import org.jspecify.annotations.Nullable;
import rsm.StateMachine;

/**
 * A replicated list. Each operation appends its number and returns its position, which reveals
 * whose result a submit() call gets and whether the replicas agree.
 */
final class Ledger implements StateMachine {

  static {
    Codec.register(LedgerAdd.class, Added.class);
  }

  /**
   * Appends a unique number. All instances are nevertheless equal, as two operations of a real
   * service may be, so an Rsm cannot use equals() to recognize its own operation.
   */
  record LedgerAdd(int number) implements NumberedRequest {

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof LedgerAdd;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** The result: the operation's number and its 1-based position. */
  record Added(int number, int place) {}

  private record Snapshot(List<Integer> numbers) {}

  /** The operations that any replica has executed, across all restarts. */
  static final class Book {

    // Guarded by this.
    private final List<Integer> numbers = new ArrayList<>();
    private final Map<Integer, Integer> places = new HashMap<>();

    private final LongSupplier clock = TestRun.current().events()::nowNanos;
    private volatile boolean isSlow;

    /** The time since the test began. Unlike System.nanoTime(), this does not affect the run. */
    Duration now() {
      return Duration.ofNanos(clock.getAsLong());
    }

    void slowDown() {
      isSlow = true;
    }

    /** Checks an operation that a replica has executed at the given position. */
    synchronized void check(int server, int place, int number) {
      // Everything that the server executed before this position already matches the book.
      int before = places.getOrDefault(number, place);
      if (before < place) {
        throw CheckFailedError.unsafe(
            "server %d executed operation %d twice, as its %s and its %s operation",
            server, number, ordinal(before), ordinal(place));
      }
      if (place == numbers.size() + 1) {
        places.put(number, place);
        numbers.add(number);
      }
      int known = numbers.get(place - 1);
      if (known != number) {
        throw CheckFailedError.unsafe(
            "server %d executed operation %d as its %s operation, but another server,"
                + " or this one before a restart, executed operation %d as its %s; all"
                + " replicas must use the same order",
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

    /** The position at which an operation was executed, or 0 if it has not been executed. */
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

  /** Guarded by this. The reader thread writes it, and the test reads it. */
  private final List<Integer> numbers = new ArrayList<>();

  /** Whether nothing has been executed since the last restore. Guarded by this. */
  private boolean isJustRestored;

  /** When this replica executed each operation, by number. Guarded by this. */
  private final Map<Integer, Duration> executionTimes = new HashMap<>();

  Ledger(int server, Book book) {
    this.server = server;
    this.book = book;
  }

  @Override
  public Object doOp(@Nullable Object req) {
    if (!(req instanceof LedgerAdd(int number))) {
      throw CheckFailedError.fatal("doOp was called with something that was never submitted");
    }
    if (!busy.compareAndSet(false, true)) {
      throw CheckFailedError.fatal(
          "server %d called doOp before its previous doOp call had returned", server);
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
    executionTimes.put(number, book.now());
    numbers.add(number);
    return numbers.size();
  }

  /**
   * Checks what the next operation reveals about a snapshot that is being taken or was restored.
   */
  private void checkSnapshots(int number) {
    if (snapshotsInProgress.get() > 0) {
      throw CheckFailedError.fatal(
          "server %d executed an operation while another thread was taking a snapshot;"
              + " take snapshots on the reader thread, which alone knows their index",
          server);
    }
    int place = book.placeOf(number);
    if (isJustRestored && place > 0 && place != numbers.size() + 1) {
      throw CheckFailedError.unsafe(
          "server %d restored a snapshot that holds %d operations, and then executed"
              + " the %s operation%s; either the snapshot does not match the index that Raft has"
              + " for it, or execution resumed from the wrong entry",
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
          "server %d restored a snapshot that holds %d operations, although it had"
              + " already executed %d",
          server, restored.size(), numbers.size());
    }
    for (int i = 0; i < restored.size(); i++) {
      book.check(server, i + 1, restored.get(i));
    }
    numbers.clear();
    numbers.addAll(restored);
    isJustRestored = true;
  }

  /** When this replica executed an operation; empty if it has not, or has only restored it. */
  synchronized Optional<Duration> executionTime(int number) {
    return Optional.ofNullable(executionTimes.get(number));
  }

  synchronized List<Integer> numbers() {
    return List.copyOf(numbers);
  }

  /** The number of operations executed, including those restored from a snapshot. */
  synchronized int size() {
    return numbers.size();
  }
}
