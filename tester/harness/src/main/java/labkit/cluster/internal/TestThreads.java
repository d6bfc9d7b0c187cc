package labkit.cluster.internal;

import java.time.Duration;
import java.util.Deque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.cluster.ThreadOwner;
import labkit.events.EventLog;
import labkit.usercode.CodeOrigin;
import org.apache.commons.lang3.ArrayUtils;
import org.jspecify.annotations.Nullable;

/** Starts a test's own threads, and stops them and cleans up when the test ends. Thread-safe. */
public final class TestThreads {

  /** How long the body may take to end after the test has failed. */
  private static final Duration BODY_EXIT_TIMEOUT = Duration.ofMillis(500);

  private final ThreadOwner test;
  private final EventLog events;
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final Deque<Runnable> endActions = new ConcurrentLinkedDeque<>();
  private volatile boolean isOver;

  /** By thread ID, where the thread was started. The cause is where its parent was started. */
  private final Map<Long, Throwable> origins = new ConcurrentHashMap<>();

  TestThreads(ThreadOwner test, EventLog events) {
    this.test = test;
    this.events = events;
  }

  boolean contains(Thread thread) {
    return threads.contains(thread);
  }

  /** Whether each of the test's threads has ended, is waiting without a timeout, or is exempt. */
  boolean areAllWaitingExcept(Predicate<Thread> isExempt) {
    return threads.stream()
        .allMatch(
            it -> !it.isAlive() || it.getState() == Thread.State.WAITING || isExempt.test(it));
  }

  public void atEnd(Runnable action) {
    endActions.addFirst(action);
  }

  public boolean isOver() {
    return isOver;
  }

  Thread start(Thread.Builder builder, String threadName, Runnable body) {
    Thread thread = Ownership.newThread(test, builder, threadName, body);
    // Targeted fault injection forks from a server's thread, whose stack is unrelated to any check.
    if (events.retainsEvents() && contains(Thread.currentThread())) {
      origins.put(thread.threadId(), new Throwable(null, currentOrigin()));
    }
    threads.add(thread);
    thread.start();
    return thread;
  }

  /**
   * Extends a stack trace down to the test's own line: where the test forked this thread or, if a
   * check failed on a server's thread, where the test is now.
   */
  void addOrigin(Throwable failure) {
    Thread body = threads.peek();
    if (failure instanceof AssertionError
        && Ownership.currentOwner() instanceof ServerInstance
        && !contains(Thread.currentThread())
        && body != null) {
      Stream.of(body.getStackTrace())
          .filter(frame -> CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER)
          .reduce((_, outer) -> outer)
          .ifPresent(test -> failure.setStackTrace(ArrayUtils.add(failure.getStackTrace(), test)));
    }
    for (Throwable origin = currentOrigin(); origin != null; origin = origin.getCause()) {
      failure.setStackTrace(ArrayUtils.addAll(failure.getStackTrace(), origin.getStackTrace()));
    }
  }

  private @Nullable Throwable currentOrigin() {
    return origins.get(Thread.currentThread().threadId());
  }

  void markOver() {
    isOver = true;
  }

  /** Interrupts the test's threads, waits briefly for the body, and runs the cleanup actions. */
  void stop(Thread bodyThread) throws InterruptedException {
    markOver();
    threads.forEach(Thread::interrupt);
    bodyThread.join(BODY_EXIT_TIMEOUT);
    Ownership.callAs(
        test,
        () -> {
          endActions.forEach(Runnable::run);
          return this;
        });
  }
}
