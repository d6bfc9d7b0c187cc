package labkit.cluster;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A call of the student's code on a thread of its server, and the future of its result. */
record ServerCall<T>(Supplier<T> code, CompletableFuture<Optional<T>> result) implements Runnable {

  ServerCall(Supplier<T> code) {
    this(code, new CompletableFuture<>());
  }

  @Override
  public void run() {
    try {
      result.complete(Optional.of(code.get()));
    } catch (Throwable failure) {
      describe(failure);
      result.completeExceptionally(failure);
    }
  }

  /** Asks for its text here first: that may never end, and the future asks on the test's thread. */
  private static void describe(Throwable failure) {
    try {
      String _ = failure.toString();
    } catch (Throwable _) {
      // It will be thrown again when the test asks.
    }
  }

  /** Releases the caller with an empty result, because the server has crashed. */
  void cancel() {
    result.complete(Optional.empty());
  }

  /** The exception of a call without its wrapper, so that it shows the student's frames. */
  static RuntimeException unwrapped(Exception wrapping) {
    return switch (wrapping.getCause()) {
      case RuntimeException e -> e;
      case Error e -> throw e;
      case null, default -> new IllegalStateException(wrapping);
    };
  }
}
