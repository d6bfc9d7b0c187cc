package labkit.grader.student;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import labkit.runner.ProgressLine;
import labkit.workers.AwakeClock;
import org.apache.commons.lang3.StringUtils;

/**
 * The progress line of {@code make grade}. A thread of its own redraws it, so it keeps moving
 * however long a run takes. All other output must go through {@link #print}. Thread-safe.
 */
final class StatusLine implements AutoCloseable {

  private static final long INTERVAL_MS = 250;

  /** A line that wraps cannot be redrawn, and this fits the narrowest common terminal. */
  private static final int MAX_LENGTH = 79;

  private final Duration start = AwakeClock.SYSTEM.now();
  private final ScheduledExecutorService ticker =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("status").factory());

  // Guarded by this.
  private final ProgressLine line;
  private final List<Supplier<String>> activities = new ArrayList<>();
  private Supplier<String> summary = () -> "";

  StatusLine(ProgressLine line) {
    this.line = line;
  }

  void start() {
    var _ =
        ticker.scheduleWithFixedDelay(
            this::redraw, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
  }

  /** Shows the start of a phase at once, even if the output is not a terminal. */
  synchronized void begin(String phase) {
    summary = () -> phase;
    line.showNow(phase);
  }

  /** The text is computed for each redraw, while this object is locked. */
  synchronized void summarize(Supplier<String> text) {
    summary = text;
  }

  /** Shows an activity, whose text may change, for as long as the work takes. */
  <T> T whileDoing(Supplier<String> activity, Supplier<T> work) {
    synchronized (this) {
      activities.add(activity);
    }
    try {
      return work.get();
    } finally {
      synchronized (this) {
        activities.remove(activity);
      }
    }
  }

  private synchronized void redraw() {
    String state = summary.get();
    if (!state.isEmpty()) {
      long seconds = AwakeClock.SYSTEM.now().minus(start).toSeconds();
      String doing =
          activities.stream().map(Supplier::get).distinct().collect(Collectors.joining(", "));
      String text = "%d s, %s%s".formatted(seconds, state, doing.isEmpty() ? "" : ": " + doing);
      line.show(StringUtils.abbreviate(text, MAX_LENGTH));
    }
  }

  synchronized void print(Consumer<String> stream, List<String> lines) {
    line.clear();
    lines.forEach(stream);
  }

  @Override
  public synchronized void close() {
    ticker.shutdown();
    summary = () -> "";
    line.clear();
  }
}
