package labkit.cluster.internal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A call into the student's code on one of its server's threads, and the call's result. */
public record ServerCall<T>(Supplier<T> code, CompletableFuture<Optional<T>> result)
    implements Runnable {

  ServerCall(Supplier<T> code) {
    this(code, new CompletableFuture<>());
  }

  @Override
  public void run() {
    try {
      result.complete(Optional.of(code.get()));
    } catch (Throwable failure) {
      callToStringHere(failure);
      result.completeExceptionally(failure);
    }
  }

  /** A student's exception may hang in toString(). It should hang this thread, not the test's. */
  private static void callToStringHere(Throwable failure) {
    try {
      String _ = failure.toString();
    } catch (Throwable _) {
      // The test will hit the same exception when it calls toString().
    }
  }

  /** Releases the caller with an empty result, because the server has crashed. */
  void cancel() {
    result.complete(Optional.empty());
  }

  /** Returns the call's own exception, with the student's frames. Throws it if it is an Error. */
  public static RuntimeException unwrap(Exception wrapper) {
    return switch (wrapper.getCause()) {
      case RuntimeException e -> e;
      case Error e -> throw e;
      case null, default -> new IllegalStateException(wrapper);
    };
  }
}
