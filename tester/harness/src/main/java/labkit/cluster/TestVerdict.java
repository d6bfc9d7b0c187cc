package labkit.cluster;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import labkit.RemoteThrowable;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a test: passed, or the first failure. Later failures are consequences and are
 * dropped.
 *
 * <p>Threading: any thread decides it, one waits for it.
 */
final class TestVerdict {

  private final EventLog events;
  private final TestTime time;
  private final CompletableFuture<@Nullable Void> announced = new CompletableFuture<>();
  private final AtomicBoolean decided = new AtomicBoolean();
  private volatile UnaryOperator<String> explanation = UnaryOperator.identity();
  private volatile String prefix = "";

  TestVerdict(EventLog events, TestTime time) {
    this.events = events;
    this.time = time;
  }

  boolean isDecided() {
    return decided.get();
  }

  /** Sets a function that gets the message of any failed check, and returns a better one. */
  void explainWith(UnaryOperator<String> newExplanation) {
    explanation = newExplanation;
  }

  void prefixWith(String newPrefix) {
    prefix = newPrefix;
  }

  void pass() {
    if (decided.compareAndSet(false, true)) {
      events.turnOff();
      announced.complete(null);
    }
  }

  void fail(Throwable failure) {
    decide(failure).ifPresent(announced::completeExceptionally);
  }

  /**
   * Waits until the test has passed, which gives null, or has failed.
   *
   * @param late makes the failure of a test that takes longer than the limit
   */
  @Nullable Throwable await(Duration limit, Supplier<Throwable> late) {
    try {
      announced.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return null;
    } catch (ExecutionException e) {
      Optional<String> deadlock = time.deadlock();
      return e.getCause() instanceof CheckFailedError check && deadlock.isPresent()
          ? check.withMessage(check.getMessage() + "; " + deadlock.get())
          : e.getCause();
    } catch (InterruptedException e) {
      CheckFailedError failure = CheckFailedError.interrupted(e);
      return decide(failure).orElse(failure);
    } catch (TimeoutException _) {
      Throwable failure = late.get();
      Throwable explained = decide(failure).orElse(failure);
      events.turnOff(); // if another thread is about to decide
      return explained;
    }
  }

  /**
   * Decides the verdict. The events end before other threads see it and stop the servers.
   *
   * @return the failure with its explanation; empty if the verdict was decided before
   */
  private Optional<Throwable> decide(Throwable failure) {
    if (!decided.compareAndSet(false, true)) {
      return Optional.empty();
    }
    Throwable explained = explained(RemoteThrowable.tame(failure));
    endEvents(explained);
    return Optional.of(explained);
  }

  /** Explains a failed check. An exception of the code under test stays as it is. */
  private Throwable explained(Throwable failure) {
    if (!(failure instanceof AssertionError)) {
      return failure;
    }
    String message = String.valueOf(failure.getMessage());
    String better = prefix + explanation.apply(message);
    if (better.equals(message)) {
      return failure;
    }
    if (failure instanceof CheckFailedError check) {
      return check.withMessage(better);
    }
    AssertionError explained = new AssertionError(better, failure.getCause());
    explained.setStackTrace(failure.getStackTrace());
    return explained;
  }

  /** Ends the events with the failure: what happens after the verdict does not count. */
  private void endEvents(Throwable failure) {
    if (failure instanceof CheckFailedError check && check.isUnsafe()) {
      events.shows(Harm.DATA);
    }
    if (failure instanceof DeadlockError) {
      events.namesThreads();
    }
    time.warnings().forEach(events::add);
    String why =
        failure instanceof AssertionError
            ? String.valueOf(failure.getMessage())
            : failure.toString();
    events.end(new Event.Failed(why.lines().findFirst().orElse("")));
  }
}
