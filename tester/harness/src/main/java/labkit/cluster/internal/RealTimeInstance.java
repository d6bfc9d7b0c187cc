package labkit.cluster.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import labkit.Requirement;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.cluster.environment.ProcessControl;
import labkit.events.Plurals;
import labrpc.ClientEnd;
import org.jspecify.annotations.Nullable;
import raft.Persister;

/**
 * One lifetime of a server, from start to stop, in a real-time test. It runs either on threads of
 * this process, which can only be asked to stop, or in its own process, which is killed.
 */
public final class RealTimeInstance extends ServerInstance {

  private static final Duration RETURN_LIMIT = Requirement.KILLED_SUBMIT.limit();

  /** The test's calls into this instance. Each completes when its call has returned. */
  private final List<CompletableFuture<Boolean>> pendingCalls = new CopyOnWriteArrayList<>();

  private volatile boolean isCrashed;

  /** Null if this instance runs in this process. */
  private volatile @Nullable ProcessControl process;

  /** Set if {@link #detach} called the solution's kill() method, and it hung or threw. */
  private Optional<CheckFailedError> killFailure = Optional.empty();

  public RealTimeInstance(
      String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    super(name, server, run, disk, peers);
  }

  @Override
  public void setProcessControl(ProcessControl control) {
    process = control;
    if (isGone()) { // the test ended while the server was starting
      control.killProcess();
    }
  }

  @Override
  public @Nullable ProcessControl ownProcess() {
    return process;
  }

  @Override
  @SuppressWarnings("UndefinedEquals") // each call removes the very future that it added
  public <T> Optional<T> ask(Supplier<T> call) {
    CompletableFuture<Boolean> returned = new CompletableFuture<>();
    pendingCalls.add(returned);
    try {
      if (isCrashed) { // it crashed just before the call was added
        return Optional.empty();
      }
      Optional<T> result = unlessProcessIsGone(() -> Ownership.callAs(this, call));
      return isCrashed ? Optional.empty() : result;
    } finally {
      pendingCalls.remove(returned);
      returned.complete(true);
    }
  }

  @Override
  public Persister detach(StopMode mode) {
    ProcessControl control = process;
    // Unless it is a crash, call the solution's kill() now, while its process still exists.
    if (control != null) {
      killFailure = mode == StopMode.CRASH ? Optional.empty() : callKill();
      if (mode == StopMode.SHUT_DOWN) {
        killFailure = killFailure.or(() -> checkSubmitsReturn(control));
      }
      control.killProcess();
    }
    isCrashed = mode == StopMode.CRASH;
    return super.detach(mode);
  }

  /** The test cannot check this itself, because the end of the process releases every call. */
  private Optional<CheckFailedError> checkSubmitsReturn(ProcessControl control) {
    return Optional.of(control.awaitSubmits(RETURN_LIMIT))
        .filter(blocked -> blocked > 0)
        .map(blocked ->
            new CheckFailedError(
                "%s still blocked %s after kill() of %s"
                    .formatted(
                        Plurals.of(blocked, "submit() call was", "submit() calls were"),
                        Requirement.describe(RETURN_LIMIT),
                        this)));
  }

  @Override
  public Optional<CheckFailedError> stop(StopMode mode) {
    leaveCrashPoint();
    Optional<CheckFailedError> failure = killFailure.or(this::callKill);
    if (mode == StopMode.CRASH) {
      interruptAfterPendingCalls();
    } else if (mode == StopMode.TEST_OVER) {
      interruptThreads();
    }
    return failure;
  }

  /** An earlier interrupt could end the very thread that is about to release one of the calls. */
  private void interruptAfterPendingCalls() {
    var _ =
        CompletableFuture.allOf(pendingCalls.toArray(CompletableFuture[]::new))
            .orTimeout(RETURN_LIMIT.toNanos(), TimeUnit.NANOSECONDS)
            .whenComplete((_, _) -> interruptThreads());
  }
}
