package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Reports the uses of static fields outside initializers, while race detection is on. The listener
 * runs with all other hooks turned off, so it cannot affect the run.
 */
public final class StaticFieldHooks {

  public interface Listener {
    /** {@code owner} is an internal class name, and {@code value} has been read or is stored. */
    void onUse(String owner, String name, @Nullable Object value, boolean isWrite, AccessSite site);
  }

  private static @Nullable Listener listener;

  private StaticFieldHooks() {}

  public static void setStaticFieldListener(@Nullable Listener newListener) {
    listener = newListener;
  }

  public static void onStaticField(
      @Nullable Object value, String owner, String name, boolean isWrite, int site) {
    Listener current = listener;
    ThreadState thread = RaceDetector.caller();
    if (current == null || thread == null || thread.initializerDepth > 0) {
      return;
    }
    HookHandler handler = Hooks.handler;
    Hooks.handler = Hooks.REAL;
    RaceDetector.running = null;
    try {
      current.onUse(owner, name, value, isWrite, AccessSite.byId(site));
    } finally {
      RaceDetector.running = thread;
      Hooks.handler = handler;
    }
  }
}
