package labkit.viewer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Runs a part of writing a run's files on another core, because the student is waiting for them.
 */
final class Background<T> {
  private final CompletableFuture<T> result;

  Background(Supplier<T> work) {
    // Not a virtual thread, which a simulating JVM would take for part of a run.
    result = CompletableFuture.supplyAsync(work, Thread.ofPlatform().daemon().name("page")::start);
  }

  /** Throws whatever the work threw. */
  T await() {
    try {
      return result.join();
    } catch (CompletionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    }
  }
}
