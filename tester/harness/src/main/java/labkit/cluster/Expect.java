package labkit.cluster;

import labkit.events.Harm;
import org.jspecify.annotations.Nullable;

/** The checks that the body of a lab test makes itself, in addition to those of its cluster. */
public final class Expect {

  private Expect() {}

  /**
   * Fails the test unless a condition holds.
   *
   * @param otherwise the failure's message, made as by {@link String#format}
   */
  public static void expect(boolean holds, String otherwise, @Nullable Object... args) {
    if (!holds) {
      throw new AssertionError(String.format(otherwise, args));
    }
  }

  /**
   * The same for a limit on time, messages or space: what makes servers slow explains only this
   * failure.
   */
  public static void expect(
      Harm limited, boolean holds, String otherwise, @Nullable Object... args) {
    if (!holds) {
      TestRun.current().events().shows(limited);
    }
    expect(holds, otherwise, args);
  }
}
