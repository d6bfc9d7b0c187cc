package codec.json;

import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which types each server has registered when many servers share a JVM. A real server is a
 * process that restarts with nothing registered, so if it reads its disk before registering its
 * types, it cannot decode what it saved.
 *
 * <p>Types registered by a static initializer count for all servers, because the initializer runs
 * only once per JVM.
 *
 * <p>Threading: thread-safe.
 */
public final class PerServer {

  private static final String INITIALIZER = "<clinit>";

  /** The method into which the simulator moves a static initializer, to repeat it in each run. */
  private static final String SIMULATED_INITIALIZER = "$simulator$reset";

  private static volatile Supplier<@Nullable Set<Class<?>>> currentServerTypes = () -> null;

  private PerServer() {}

  /**
   * Sets how to find the types registered by the calling thread's server.
   *
   * @param serverTypes returns a separate thread-safe set for each incarnation of a server, or null
   *     if the thread belongs to no server
   */
  public static void keepIn(Supplier<@Nullable Set<Class<?>>> serverTypes) {
    currentServerTypes = serverTypes;
  }

  /** An object that identifies this incarnation of the calling thread's server, if it has one. */
  static @Nullable Object currentServer() {
    return currentServerTypes.get();
  }

  static void markRegistered(Class<?> type) {
    Set<Class<?>> serverTypes = currentServerTypes.get();
    if (serverTypes == null || isInitializing()) {
      KnownType.of(type).isRegisteredEverywhere = true;
    } else {
      serverTypes.add(type);
    }
  }

  private static boolean isInitializing() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .map(StackWalker.StackFrame::getMethodName)
                .anyMatch(name -> name.equals(INITIALIZER) || name.equals(SIMULATED_INITIALIZER)));
  }

  /** Whether the calling thread's server has registered a type. */
  static boolean isRegistered(Class<?> type) {
    if (KnownType.of(type).isRegisteredEverywhere) {
      return true;
    }
    Set<Class<?>> serverTypes = currentServerTypes.get();
    return serverTypes == null || serverTypes.contains(type);
  }
}
