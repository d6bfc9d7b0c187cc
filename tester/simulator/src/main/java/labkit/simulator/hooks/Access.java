package labkit.simulator.hooks;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A read or write of a variable, as a race report describes it. */
public record Access(Kind kind, AccessSite site, AccessContext context) {

  public enum Kind {
    READ,
    WRITE
  }

  static Access of(Kind kind, int siteId, @Nullable AccessContext context) {
    return new Access(kind, AccessSite.byId(siteId), Objects.requireNonNull(context));
  }
}
