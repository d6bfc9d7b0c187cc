package labkit.cluster.environment;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.ThreadNames;
import labkit.simulator.Simulation;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Lists this process's threads, including virtual ones, and reads their inheritable thread-locals.
 *
 * <p>The JDK has no public API for this, so the JVM needs {@code --add-exports
 * java.base/jdk.internal.vm=ALL-UNNAMED --add-opens java.base/java.lang=ALL-UNNAMED}, which make
 * and Surefire set. Without them, only platform threads are listed and no inherited values are
 * found. HotSpotDiagnosticMXBean.dumpThreads is not an option, because it can crash JDK 25 while
 * virtual threads are busy.
 */
public final class AllThreads {

  private static final int MAX_LOCATIONS = 8;
  private static final Optional<Internals> INTERNALS = Internals.open();

  private AllThreads() {}

  /** The threads that are alive now. */
  public static Stream<Thread> stream() {
    return Simulation.isRunning()
        ? Simulation.threads()
        : INTERNALS
            .map(internals -> internals.threadsIn(internals.rootContainer))
            .orElseGet(() -> Thread.getAllStackTraces().keySet().stream());
  }

  /** A thread's inherited value, or empty if it has none or the value cannot be read. */
  public static <T> Optional<T> inheritedBy(
      Thread thread, InheritableThreadLocal<@Nullable T> local) {
    return INTERNALS.flatMap(internals -> internals.inheritedBy(thread, local));
  }

  /** The holder of the java.util.concurrent lock that this thread is waiting for, if any. */
  public static Optional<Thread> holderOfLockFor(Thread waiting) {
    return LockWaits.holderFor(waiting);
  }

  /** The innermost place in user code; see {@link UserCode#placeSuffix}. */
  public static String userCodeLocationOf(Thread thread) {
    return UserCode.placeSuffix(thread.getStackTrace(), 1);
  }

  /** Such as {@code handler and 2 more in Rsm.submit (Rsm.java:88), raft-1-ticker in ...}. */
  public static String summary(Collection<Thread> threads) {
    TreeMap<String, List<Thread>> byLocation =
        threads.stream()
            .collect(
                Collectors.groupingBy(
                    AllThreads::userCodeLocationOf, TreeMap::new, Collectors.toList()));
    return byLocation.entrySet().stream()
            .limit(MAX_LOCATIONS)
            .map(place -> names(place.getValue()) + place.getKey())
            .collect(Collectors.joining(", "))
        + (byLocation.size() > MAX_LOCATIONS ? ", ..." : "");
  }

  private static String names(List<Thread> threads) {
    String first = threads.stream().map(ThreadNames::of).min(String::compareTo).orElse("");
    return threads.size() == 1 ? first : first + " and " + (threads.size() - 1) + " more";
  }

  /** The JDK's tree of thread containers, and its maps of inheritable thread-locals. */
  private record Internals(
      Object rootContainer,
      Method threads,
      Method children,
      Field inheritedValues,
      Method entryOf,
      Field entryValue) {

    static Optional<Internals> open() {
      try {
        Class<?> container = Class.forName("jdk.internal.vm.ThreadContainer");
        Object root =
            Class.forName("jdk.internal.vm.ThreadContainers").getMethod("root").invoke(null);
        Class<?> values = Class.forName("java.lang.ThreadLocal$ThreadLocalMap");
        Internals internals =
            new Internals(
                root,
                container.getMethod("threads"),
                container.getMethod("children"),
                Thread.class.getDeclaredField("inheritableThreadLocals"),
                values.getDeclaredMethod("getEntry", ThreadLocal.class),
                Class.forName("java.lang.ThreadLocal$ThreadLocalMap$Entry")
                    .getDeclaredField("value"));
        // These fail without --add-opens, as in a server's own process, which never uses them.
        boolean _ = internals.inheritedValues.trySetAccessible();
        boolean _ = internals.entryOf.trySetAccessible();
        boolean _ = internals.entryValue.trySetAccessible();
        return Optional.of(internals);
      } catch (ReflectiveOperationException | RuntimeException _) {
        return Optional.empty();
      }
    }

    @SuppressWarnings("unchecked")
    Stream<Thread> threadsIn(Object container) {
      try {
        Stream<Thread> own = (Stream<Thread>) threads.invoke(container);
        Stream<Object> inner = (Stream<Object>) children.invoke(container);
        return Stream.concat(own, inner.flatMap(this::threadsIn));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("this JDK tracks its threads in an unsupported way", e);
      }
    }

    @SuppressWarnings("unchecked") // the map holds only values of type T for this key
    <T> Optional<T> inheritedBy(Thread thread, InheritableThreadLocal<@Nullable T> local) {
      try {
        Object values = inheritedValues.get(thread);
        @Nullable Object entry = values == null ? null : entryOf.invoke(values, local);
        return entry == null ? Optional.empty() : Optional.ofNullable((T) entryValue.get(entry));
      } catch (ReflectiveOperationException _) {
        return Optional.empty();
      }
    }
  }
}
