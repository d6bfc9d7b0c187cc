package labkit.cluster.internal;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.ClusterControl;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.usercode.RemoteThrowable;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * A test's verdict: a pass or the first failure. Later failures are dropped as consequences.
 *
 * <p>Threading: any thread may decide it, and one thread waits for it.
 */
public final class TestVerdict {

  private final ThreadOwner test;
  private final EventLog events;
  private final RunMode mode;
  private final ClusterControl control;
  private final TestThreads threads;
  private final CompletableFuture<@Nullable Void> outcome = new CompletableFuture<>();
  private final AtomicBoolean decided = new AtomicBoolean();
  private final Queue<UnaryOperator<String>> diagnoses = new ConcurrentLinkedQueue<>();
  private final Queue<UnaryOperator<String>> explanations = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Throwable firstFailure;

  /** False if a check has rejected what a server did, rather than what it failed to do. */
  private volatile boolean mayBeHang = true;

  private volatile String messagePrefix = "";
  private volatile @Nullable CommonCause commonCause;

  TestVerdict(
      ThreadOwner test,
      EventLog events,
      RunMode mode,
      ClusterControl control,
      TestThreads threads) {
    this.test = test;
    this.events = events;
    this.mode = mode;
    this.control = control;
    this.threads = threads;
  }

  boolean mayBeHang() {
    return mayBeHang;
  }

  public boolean isDecided() {
    return decided.get();
  }

  /**
   * Adds one of the kit's own analyses, which must see a check's original message. Only the first
   * one that changes the message counts.
   */
  public void addDiagnosis(UnaryOperator<String> diagnosis) {
    diagnoses.add(diagnosis);
  }

  /** Adds a test's rewriter. All of them apply, in order, after the diagnosis. */
  public void addExplanation(UnaryOperator<String> explanation) {
    explanations.add(explanation);
  }

  /** Lets a diagnosis add a line that guesses at the cause. */
  public void setCommonCause(String line) {
    commonCause = new CommonCause(line);
  }

  public void prefixWith(String prefix) {
    messagePrefix = prefix;
  }

  public void pass() {
    if (decided.compareAndSet(false, true)) {
      events.turnOff();
      outcome.complete(null);
    }
  }

  /** Once targeted fault injection has taken over, only a safety violation fails the test. */
  public void fail(Throwable failure) {
    if (!control.isTakenOver()
        || (failure instanceof CheckFailedError check && check.isSafetyViolation())) {
      decideAsFailed(failure).ifPresent(outcome::completeExceptionally);
    } else if (control.isHeldByCurrentThread() || !test.equals(Ownership.currentOwner())) {
      // A fault-injecting thread or a server failed, so injection is over and the test is moot.
      pass();
    }
  }

  /** Waits for the verdict, and returns the failure, or null for a pass. */
  @Nullable Throwable await(Duration limit, Supplier<Throwable> timeoutFailure) {
    try {
      outcome.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      return null;
    } catch (ExecutionException e) {
      Optional<String> deadlock = mayBeHang ? mode.blameDeadlockIfAny(events) : Optional.empty();
      return e.getCause() instanceof CheckFailedError check && deadlock.isPresent()
          ? check.withMessage(check.getMessage() + "; " + deadlock.get())
          : e.getCause();
    } catch (InterruptedException e) {
      CheckFailedError failure = CheckFailedError.interrupted(e);
      return decideAsFailed(failure).orElse(failure);
    } catch (TimeoutException _) {
      // If the test has failed already, it is an explanation that hangs.
      Throwable failure = Objects.requireNonNullElseGet(firstFailure, timeoutFailure);
      Throwable explained = decideAsFailed(failure).orElse(failure);
      events.turnOff(); // another thread may have decided, but not yet stopped recording
      return explained;
    }
  }

  /**
   * Makes a failure the verdict. Recording stops here, before other threads can see the verdict and
   * stop the servers.
   *
   * @return the failure with its explanation, or empty if the verdict was already decided
   */
  private Optional<Throwable> decideAsFailed(Throwable failure) {
    if (!decided.compareAndSet(false, true)) {
      return Optional.empty();
    }
    Throwable printable = RemoteThrowable.safeToPrint(failure);
    if (Ownership.currentOwner() != null) {
      threads.addOrigin(printable);
    }
    firstFailure = printable;
    mayBeHang =
        !(failure instanceof CheckFailedError check
            && (check.isSafetyViolation() || Ownership.currentOwner() instanceof ServerInstance));
    Throwable explained = withExplanation(printable);
    Optional.ofNullable(commonCause).ifPresent(explained::addSuppressed);
    recordFinalEvents(explained);
    return Optional.of(explained);
  }

  /** Rewrites and prefixes an AssertionError's message. Other exceptions are unchanged. */
  private Throwable withExplanation(Throwable failure) {
    if (!(failure instanceof AssertionError)) {
      return failure;
    }
    String message = String.valueOf(failure.getMessage());
    String diagnosed = diagnose(message);
    String explainedMessage = messagePrefix + explain(diagnosed);
    if (explainedMessage.equals(message)) {
      return failure;
    }
    if (failure instanceof CheckFailedError check) {
      // A diagnosis has found another failure behind the check's, whereas an explanation only
      // rewords it.
      return check
          .withGist(diagnosed.equals(message) ? check.gist() : diagnosed)
          .withMessage(explainedMessage);
    }
    AssertionError explained = new AssertionError(explainedMessage, failure.getCause());
    explained.setStackTrace(failure.getStackTrace());
    return explained;
  }

  private String diagnose(String original) {
    for (UnaryOperator<String> diagnosis : diagnoses) {
      String message = rewriteSafely(diagnosis, original);
      if (!message.equals(original)) {
        return message;
      }
    }
    return original;
  }

  private String explain(String diagnosed) {
    String message = diagnosed;
    for (UnaryOperator<String> explanation : explanations) {
      message = rewriteSafely(explanation, message);
    }
    return message;
  }

  /** A broken rewriter must not lose the message, or keep the test from ending. */
  private static String rewriteSafely(UnaryOperator<String> rewriter, String message) {
    String problem;
    try {
      String rewritten = rewriter.apply(message);
      if (!StringUtils.isBlank(rewritten)) {
        return rewritten;
      }
      problem = "returned no message";
    } catch (Throwable e) {
      problem = "threw " + RemoteThrowable.safeToPrint(e);
    }
    return message + "\nthe function that explains this failure " + problem;
  }

  /** Tells the event log what kind of failure this is, and records it as the last event. */
  private void recordFinalEvents(Throwable failure) {
    if (failure instanceof CheckFailedError check && check.isSafetyViolation()) {
      events.diagnosis().ranker().setFailureHarm(Harm.DATA);
    }
    if (failure instanceof DeadlockError) {
      events.diagnosis().ranker().markBlockedThreadsKnown();
    }
    events
        .diagnosis()
        .onFailure(
            Ownership.currentOwner() instanceof ServerInstance instance
                ? Optional.of(instance.server())
                : Optional.empty());
    if (events.diagnosis().hasListener() && mayBeHang) {
      events.diagnosis().setThreadsAtFailure(ServerThreads.positions(test));
      EventHooks.beforeFailure(events);
    }
    mode.warnings().forEach(events::add);
    String why =
        failure instanceof AssertionError
            ? String.valueOf(failure.getMessage())
            : failure.toString();
    events.end(new Event.Failed(why.lines().findFirst().orElse("")));
  }
}
