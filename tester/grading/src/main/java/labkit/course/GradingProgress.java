package labkit.course;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import labkit.events.Plurals;
import labkit.grader.grades.PlainText;
import labkit.runner.ProgressLine;

/**
 * Reports progress: on a terminal as one line that updates in place, and otherwise as an occasional
 * new line, so that a log shows that grading is alive. Thread-safe.
 */
final class GradingProgress implements AutoCloseable {

  private static final long TERMINAL_INTERVAL_MS = 500;
  private static final long LOG_INTERVAL_MS = 30_000;

  /** A rough CPU time, most of which goes into starting a JVM for each server and clerk. */
  private static final int SECONDS_PER_AUDITED_TEST = 6;

  // Set by build/grade. System.console() is no substitute, because it exists only if both input and
  // output are terminals.
  private final boolean isTerminal = "1".equals(System.getenv("GRADE_TERMINAL"));

  private final long maxRunsPerSubmission;
  private final ScheduledExecutorService printer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().name("progress").factory());

  // Guarded by this.
  private String label;
  private int total;
  private long startNanos = System.nanoTime();
  private final ProgressLine screen = new ProgressLine(System.err, isTerminal, Duration.ZERO);
  private int runs;
  private int finishedCount;
  private double laterSeconds;

  /**
   * Starts printing "3 of 40 LABEL". {@code maxRunsPerSubmission} is only for estimating the time
   * left; 0 if unknown.
   */
  GradingProgress(String label, int submissions, long maxRunsPerSubmission) {
    this.label = label;
    total = submissions;
    this.maxRunsPerSubmission = maxRunsPerSubmission;
    long delayMs = isTerminal ? TERMINAL_INTERVAL_MS : LOG_INTERVAL_MS;
    var _ = printer.scheduleWithFixedDelay(this::print, delayMs, delayMs, TimeUnit.MILLISECONDS);
  }

  /** Adds the audits that will follow this phase to the time left. */
  synchronized void expectAudits(int testsPerSubmission, int threads) {
    laterSeconds = (double) total * testsPerSubmission * SECONDS_PER_AUDITED_TEST / threads;
  }

  synchronized void startPhase(String newLabel, int count) {
    laterSeconds = 0;
    label = newLabel;
    total = count;
    startNanos = System.nanoTime();
    finishedCount = 0;
    runs = 0;
  }

  synchronized void countRun() {
    runs++;
  }

  /** Counts a submission that has completed the current phase. */
  synchronized void countFinished() {
    finishedCount++;
  }

  private synchronized void print() {
    screen.showNow(line());
  }

  synchronized String line() {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    String speed =
        runs == 0
            ? ""
            : ", %s, %s per second"
                .formatted(
                    Plurals.of(runs, "run", "runs"),
                    PlainText.formatNumber(runs / seconds, runs < seconds ? 2 : 1));
    double fractionDone = (double) finishedCount / Math.max(1, total);
    if (maxRunsPerSubmission > 0) {
      fractionDone = Math.clamp((double) runs / total / maxRunsPerSubmission, fractionDone, 1);
    }
    String timeLeft =
        fractionDone == 0
            ? ""
            : ", about %d min left"
                .formatted((long) ((seconds / fractionDone - seconds + laterSeconds) / 60) + 1);
    return "%d of %d %s%s%s".formatted(finishedCount, total, label, speed, timeLeft);
  }

  /** Erases the progress line. Call this before printing anything else. */
  synchronized void clear() {
    screen.clear();
  }

  @Override
  public void close() {
    printer.shutdown();
    clear();
  }
}
