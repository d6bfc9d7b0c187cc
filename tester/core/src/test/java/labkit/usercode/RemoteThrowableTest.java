package labkit.usercode;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A solution's throwable may override its methods to do anything. */
class RemoteThrowableTest {

  private static class Odd extends RuntimeException {
    Odd() {
      super("oops");
    }
  }

  private static final class NoText extends Odd {
    @Override
    @SuppressWarnings({"OverrideThrowableToString", "ToStringReturnsNull"}) // that is the point
    public @Nullable String toString() {
      return null;
    }
  }

  private static final class Throws extends Odd {
    @Override
    public String getMessage() {
      throw new IllegalStateException("no message");
    }
  }

  private static final class Recursive extends Odd {
    @Override
    @SuppressWarnings("InfiniteRecursion") // that is the point
    public String getMessage() {
      return "again: " + getMessage();
    }
  }

  private static final class NoStack extends Odd {
    @Override
    public StackTraceElement @Nullable [] getStackTrace() {
      return null;
    }
  }

  private static final class HolesInStack extends Odd {
    @Override
    @SuppressWarnings("NullAway") // that is the point
    public @Nullable StackTraceElement[] getStackTrace() {
      return new StackTraceElement[5];
    }
  }

  private static final class CauseThrows extends Odd {
    @Override
    public synchronized Throwable getCause() {
      throw this;
    }
  }

  static final List<Throwable> MISBEHAVING =
      List.of(
          new NoText(),
          new Throws(),
          new Recursive(),
          new NoStack(),
          new HolesInStack(),
          new CauseThrows(),
          new IllegalStateException("around", new Throws()),
          new IllegalStateException("x".repeat(5_000_000)));

  @ParameterizedTest
  @FieldSource("MISBEHAVING")
  void replacesMisbehavingThrowable(Throwable odd) {
    Throwable safe = RemoteThrowable.safeToPrint(odd);

    assertThat(safe).isNotSameAs(odd);
    assertThat(safe.toString()).isNotEmpty().hasSizeLessThan(30_000);
    assertThat(safe.getStackTrace()).doesNotContainNull();
    for (Throwable cause = safe; cause != null; cause = cause.getCause()) {
      assertThat(String.valueOf(cause.getMessage())).hasSizeLessThan(30_000);
    }
  }

  @Test
  void keepsOrdinaryThrowable() {
    Throwable usual = new IllegalStateException("oops", new AssertionError());
    assertThat(RemoteThrowable.safeToPrint(usual)).isSameAs(usual);
  }

  @Test
  void preservesAssertionTypeAndStack() {
    AssertionError odd =
        new AssertionError("expected 1") {
          @Override
          public synchronized Throwable getCause() {
            throw new IllegalStateException("no cause");
          }
        };

    Throwable safe = RemoteThrowable.safeToPrint(odd);

    assertThat(safe).isInstanceOf(AssertionError.class).hasMessage("expected 1");
    assertThat(safe.getStackTrace())
        .extracting(StackTraceElement::getMethodName)
        .startsWith("preservesAssertionTypeAndStack");
  }
}
