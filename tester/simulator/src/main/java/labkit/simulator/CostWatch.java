package labkit.simulator;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.CpuTime;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Notices simulations that use far more CPU time than a correct solution needs, and finds the code
 * that they spend it in. It reports once, while they are still running.
 *
 * <p>It reads real clocks, so it must never influence a run or its verdict. It only takes stack
 * traces between time slices, on the scheduler's thread.
 */
public final class CostWatch {

  /**
   * A chain of calls in the solution, and its share of the samples.
   *
   * @param frames innermost first, each with its most common line
   */
  public record Hotspot(int percent, List<StackTraceElement> frames) {}

  /** The CPU time so far, and the hotspots, busiest first. */
  public record Report(Duration cpuTime, List<Hotspot> hotspots) {}

  private static final long CHECK_INTERVAL_NANOS = 100_000_000;
  private static final int SLICES_PER_CLOCK_READ = 8;

  /** The samples are spread over this share of the initial allowance. */
  private static final double SAMPLING_SHARE = 0.15;

  private static final int SAMPLES = 200;
  private static final int MIN_PERCENT = 5;

  private static @Nullable CostWatch active;

  private final long nanosPerRun;
  private final long samplingNanos;
  private final Consumer<Report> onCostly;
  private final List<List<StackTraceElement>> samples = new ArrayList<>();

  private long allowedNanos;
  private long slices;
  private long usedNanos;
  private long lastCpuNanos;
  private long nextLookNanos = System.nanoTime();
  private long samplingEndNanos; // in terms of usedNanos; zero until sampling starts
  private boolean hasReported;

  /**
   * Creates a watch for a series of simulations.
   *
   * @param allowance the CPU time that the series may use
   * @param perRun what each finished simulation adds to the allowance
   * @param onCostly called on the scheduler's thread
   */
  public CostWatch(Duration allowance, Duration perRun, Consumer<Report> onCostly) {
    allowedNanos = allowance.toNanos();
    nanosPerRun = perRun.toNanos();
    samplingNanos = (long) (SAMPLING_SHARE * allowedNanos);
    this.onCostly = onCostly;
  }

  /** Adds the simulations that this work runs to the series. */
  public <T> T during(Supplier<T> work) {
    active = this;
    try {
      return work.get();
    } finally {
      active = null;
    }
  }

  /** The watch for a simulation that is starting, if there is one. */
  static @Nullable CostWatch onRunStarted() {
    CostWatch watch = active;
    if (watch != null) {
      watch.lastCpuNanos = CpuTime.nanos();
    }
    return watch;
  }

  void onRunEnded() {
    countCpuTime();
    allowedNanos += nanosPerRun;
    if (usedNanos <= allowedNanos) { // the series has caught up
      samplingEndNanos = 0;
      samples.clear();
    }
  }

  void onSliceEnded(SimulatedThread thread) {
    boolean isSampling = samplingEndNanos > 0;
    boolean isDue = isSampling || ++slices % SLICES_PER_CLOCK_READ == 0;
    if (hasReported || !isDue || System.nanoTime() - nextLookNanos < 0) {
      return;
    }
    countCpuTime();
    if (!isSampling) {
      samplingEndNanos = usedNanos > allowedNanos ? usedNanos + samplingNanos : 0;
    } else if (usedNanos < samplingEndNanos || samples.isEmpty()) {
      samples.add(UserCode.preferFramesWithSource(UserCode.solutionFrames(thread.stackTrace())));
    } else {
      hasReported = true;
      onCostly.accept(new Report(Duration.ofNanos(usedNanos), hotspotsOf(samples)));
    }
    nextLookNanos =
        System.nanoTime() + (samplingEndNanos > 0 ? samplingNanos / SAMPLES : CHECK_INTERVAL_NANOS);
  }

  private void countCpuTime() {
    long now = CpuTime.nanos();
    usedNanos += now - lastCpuNanos;
    lastCpuNanos = now;
  }

  /** A sample is empty if its thread had just ended, or was running only the test or the kit. */
  static List<Hotspot> hotspotsOf(List<List<StackTraceElement>> samples) {
    return splitByCallee(samples, 0, samples.size()).stream()
        .flatMap(stacks -> descend(stacks, 1, samples.size()))
        .sorted(Comparator.comparingInt(Hotspot::percent).reversed())
        .toList();
  }

  /**
   * Follows stacks with the same outer methods inward, while a few callees explain most of them.
   */
  private static Stream<Hotspot> descend(
      List<List<StackTraceElement>> stacks, int depth, int total) {
    List<List<List<StackTraceElement>>> callees = splitByCallee(stacks, depth, total);
    if (2 * callees.stream().mapToInt(List::size).sum() > stacks.size()) {
      return callees.stream().flatMap(it -> descend(it, depth + 1, total));
    }
    List<List<StackTraceElement>> outer =
        stacks.stream().map(it -> it.subList(it.size() - depth, it.size())).toList();
    return Stream.of(new Hotspot(100 * stacks.size() / total, mostCommon(outer)));
  }

  /** Groups stacks by the method this many calls from the outermost, and drops the small groups. */
  private static List<List<List<StackTraceElement>>> splitByCallee(
      List<List<StackTraceElement>> stacks, int depth, int total) {
    return stacks.stream()
        .filter(it -> it.size() > depth)
        .collect(groupingBy(it -> methodOf(it.reversed().get(depth))))
        .values()
        .stream()
        .filter(group -> 100 * group.size() >= MIN_PERCENT * total)
        .toList();
  }

  private static String methodOf(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  private static <T> T mostCommon(List<T> values) {
    Map<T, Long> counts = values.stream().collect(groupingBy(it -> it, counting()));
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }
}
