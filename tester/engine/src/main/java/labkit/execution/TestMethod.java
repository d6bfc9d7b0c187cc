package labkit.execution;

import org.jspecify.annotations.Nullable;

/**
 * A test, as a worker (a JVM that runs tests) describes it to its parent process.
 *
 * @param disabledReason why it is disabled; null if it is enabled
 * @param measuresSpeed whether it is tagged {@code speed}, so that no other test may run beside it
 */
public record TestMethod(
    String packageName, String name, @Nullable String disabledReason, boolean measuresSpeed) {

  public TestMethod(String packageName, String name, @Nullable String disabledReason) {
    this(packageName, name, disabledReason, /* measuresSpeed= */ false);
  }
}
