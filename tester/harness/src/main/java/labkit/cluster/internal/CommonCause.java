package labkit.cluster.internal;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The usual cause of a failure, attached to it as a suppressed exception. It is not part of the
 * message, so that a report can leave it out once the actual cause is known.
 */
public final class CommonCause extends Exception {

  CommonCause(String line) {
    super(line, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  public static Optional<String> of(Throwable failure) {
    return Stream.of(failure.getSuppressed())
        .filter(CommonCause.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage);
  }
}
