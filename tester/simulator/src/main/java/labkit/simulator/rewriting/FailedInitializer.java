package labkit.simulator.rewriting;

import labkit.events.OneLine;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.UserCode;

/**
 * A class under test that failed to initialize before the first run.
 *
 * @param thrown what its static initializer threw, or why the JVM rejected the class
 */
public record FailedInitializer(String className, Throwable thrown) {

  static FailedInitializer of(String className, LinkageError error) {
    Throwable cause = error instanceof ExceptionInInitializerError ? error.getCause() : null;
    return new FailedInitializer(
        className, RemoteThrowable.safeToPrint(cause == null ? error : cause));
  }

  /** Whether the class comes from one of the solution's jars. */
  public boolean isInLibrary() {
    return !UserCode.jarOf(className).isEmpty();
  }

  public String describe() {
    return "static initialization of %s failed%s: %s"
        .formatted(
            className,
            UserCode.innermostLine(thrown.getStackTrace()).map(place -> " at " + place).orElse(""),
            OneLine.of(thrown.toString()));
  }
}
