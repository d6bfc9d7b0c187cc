package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import labkit.cluster.TestRun;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Runs the actions (steps) that a {@link RequestRelay}, a test's proxy between a client and a
 * server, takes in the middle of a client's operation, such as another client's Put. They run one
 * at a time, on the test's threads.
 *
 * <p>The thread that sent the request must not run them, because a client with timeouts may
 * interrupt that thread, or retry on another one and return while the step is still running.
 *
 * <p>Threading: any thread.
 */
@API(status = MAINTAINED)
public final class RelaySteps {

  private final TestRun run = TestRun.current();

  /** Guarded by this. */
  private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

  /** Adds a step, which begins when the earlier ones have ended. */
  public synchronized <T extends @Nullable Object> CompletableFuture<T> add(Callable<T> step) {
    CompletableFuture<?> previous = last;
    CompletableFuture<T> result =
        run.fork(
            "relay",
            () -> {
              previous.get();
              return step.call();
            });
    last = result;
    return result;
  }

  /** Completes when all steps added so far have ended. */
  public synchronized CompletableFuture<?> all() {
    return last;
  }

  /** Waits for a step. An interrupt ends the wait, but not the step. */
  public static <T extends @Nullable Object> T await(CompletableFuture<T> step)
      throws InterruptedException {
    try {
      return step.get();
    } catch (ExecutionException e) {
      // Unreachable: if a step throws, fork() fails the test and never completes the future.
      throw new IllegalStateException("a step that throws fails the test instead", e);
    }
  }
}
