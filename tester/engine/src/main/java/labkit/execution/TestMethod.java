package labkit.execution;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A test, as a worker (a JVM that runs tests) describes it to its parent process.
 *
 * @param disabledReason why it is disabled; null if it is enabled
 * @param measuresSpeed whether it is tagged {@code speed}, so that no other test may run beside it
 * @param own null unless the student has added this test
 */
public record TestMethod(
    String packageName,
    String name,
    @Nullable String disabledReason,
    boolean measuresSpeed,
    @Nullable Own own) {

  /**
   * What sets a student's own test apart from a lab's.
   *
   * @param qualifiedName such as {@code LogTest.truncates}, by which it can also be selected
   * @param whyNotSimulated why JUnit always runs it in real time; otherwise null
   */
  public record Own(String qualifiedName, @Nullable String whyNotSimulated) {}

  public TestMethod(String packageName, String name, @Nullable String disabledReason) {
    this(packageName, name, disabledReason, /* measuresSpeed= */ false, /* own= */ null);
  }

  /** Why this test runs in real time even when the others are simulated; usually empty. */
  public Optional<String> whyNotSimulated() {
    return Optional.ofNullable(own).map(Own::whyNotSimulated);
  }
}
