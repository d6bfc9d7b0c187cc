package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;
import static org.apiguardian.api.API.Status.STABLE;

import labkit.events.Harm;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/** Assertions for the body of a lab test, in addition to the checks that its cluster makes. */
@API(status = STABLE)
public final class Expect {

  private Expect() {}

  /** Fails the test with a {@link String#format} message unless the condition holds. */
  public static void expect(boolean holds, String message, @Nullable Object... args) {
    if (!holds) {
      throw new AssertionError(String.format(message, args));
    }
  }

  /**
   * The same, for a limit on time, messages or space. {@code limitKind} says which, so that the
   * failure report may blame slow or wasteful code.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public static void expect(
      Harm limitKind, boolean holds, String message, @Nullable Object... args) {
    if (!holds) {
      TestRun.current().events().diagnosis().ranker().setFailureHarm(limitKind);
    }
    expect(holds, message, args);
  }
}
