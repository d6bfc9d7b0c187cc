package labkit.simulator;

import java.lang.instrument.UnmodifiableClassException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import labkit.CpuTime;
import labkit.simulator.fields.RunningThread;
import org.jspecify.annotations.Nullable;

/**
 * What the code that explains a failure may do to a rerun. A run that decides a verdict is never
 * inspected.
 */
public final class Inspection {

  /** Hears about every lock and monitor, on the thread that takes or releases it. */
  public interface LockListener {

    void onAcquired(Object lock, InspectedThread thread);

    void onReleased(Object lock);
  }

  /** Adds an inspector's hooks to the classes under test. */
  public interface Instrumenter {

    /** Must call {@code rewriter}, which prepares a class for simulation, and return its result. */
    byte[] instrument(
        String name, byte[] original, ClassLoader loader, UnaryOperator<byte[]> rewriter);
  }

  static volatile Instrumenter instrumenter =
      (_, original, _, rewriter) -> rewriter.apply(original);

  static OptionalLong cpuDeadlineNanos = OptionalLong.empty();

  private Inspection() {}

  public static Instrumenter instrumenter() {
    return instrumenter;
  }

  /** Applies to the classes that are loaded or {@linkplain #retransform retransformed} later. */
  public static void setInstrumenter(Instrumenter newInstrumenter) {
    instrumenter = newInstrumenter;
  }

  /** Rewrites the loaded classes with these internal names again, from their original bytes. */
  public static void retransform(Predicate<String> names) throws UnmodifiableClassException {
    Agent.retransform(names);
  }

  /**
   * Abandons the following runs once they have used this much CPU time in total; null for never.
   */
  public static void setCpuLimit(@Nullable Duration limit) {
    cpuDeadlineNanos =
        limit == null ? OptionalLong.empty() : OptionalLong.of(CpuTime.nanos() + limit.toNanos());
  }

  /** Applies to the rest of the running simulation. */
  public static void setLockListener(LockListener listener) {
    Simulation.scheduler().lockListener = listener;
  }

  public static void abandonRun() {
    Simulation.scheduler().abandon();
  }

  public static @Nullable InspectedThread runningThreadOrNull() {
    return Simulation.scheduler().runningOrNull();
  }

  /** Identifies the running thread and its machine. */
  public static RunningThread runningThread() {
    SimulatedThread thread = Simulation.scheduler().runningOrNull();
    return thread == null
        ? new RunningThread(0, OptionalInt.empty(), null)
        : new RunningThread(thread.number(), thread.server(), thread.host);
  }

  public static List<InspectedThread> liveThreads() {
    return Simulation.scheduler().threads.alive().<InspectedThread>map(it -> it).toList();
  }
}
