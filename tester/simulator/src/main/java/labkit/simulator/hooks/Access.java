package labkit.simulator.hooks;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An access to a variable. */
public record Access(Kind kind, AccessSite site, AccessContext context) {

  /** What is done to the variable. */
  public enum Kind {
    READ,
    WRITE
  }

  static Access of(Kind kind, int site, @Nullable AccessContext context) {
    return new Access(kind, AccessSite.of(site), Objects.requireNonNull(context));
  }
}
