package labkit.engine;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * For each test class, the order of static initializers in a fresh JVM, such as the one in which a
 * student replays a seed. A warm worker needs it to go on to that class. Thread-safe.
 */
public final class InitializerOrders {

  private final Map<List<String>, AtomicReference<@Nullable List<String>>> orders =
      new ConcurrentHashMap<>();

  /**
   * Empty if the order cannot be determined. Only one thread asks a fresh JVM for it, and the
   * others wait.
   */
  List<String> of(Program program, Supplier<List<String>> fromFreshJvm) {
    AtomicReference<@Nullable List<String>> known =
        orders.computeIfAbsent(
            List.of(program.classPath(), program.setup().testClass()),
            _ -> new AtomicReference<>());
    synchronized (known) {
      List<String> order = Objects.requireNonNullElseGet(known.get(), fromFreshJvm);
      known.set(order);
      return order;
    }
  }
}
