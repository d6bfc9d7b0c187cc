package labkit.simulator.hooks;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the garbage collector from changing a standalone run: weak, soft and phantom references
 * created during the run behave as if it never collected anything.
 */
public final class ReferenceHooks {

  private static final List<@Nullable Object> REFERENTS = new ArrayList<>();

  private ReferenceHooks() {}

  /** Called by the constructor of each reference. */
  public static void retainReferent(@Nullable Object referent) {
    if (Hooks.isActive()) {
      REFERENTS.add(referent);
    }
  }

  public static void releaseReferents() {
    REFERENTS.clear();
  }
}
