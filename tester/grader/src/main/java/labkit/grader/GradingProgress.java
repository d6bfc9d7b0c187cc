package labkit.grader;

import labkit.grader.marks.PlainText;

/**
 * Prints how far a grading is: on a terminal in one line that changes, else in a new line now and
 * then, so that a log shows that it goes on. Threading: any thread.
 */
final class GradingProgress implements AutoCloseable {

  private static final long TERMINAL_MS = 500;
  private static final long LOG_MS = 30_000;
  private static final String ERASE = "\r\u001b[K";

  // Set by the script. Java's Console exists only if both input and output are terminals.
  private final boolean isTerminal = "1".equals(System.getenv("GRADE_TERMINAL"));

  private final long runsOfEach;
  private final Thread printer;

  // Guarded by this.
  private String what;
  private int all;
  private long startNanos = System.nanoTime();
  private boolean isOnScreen;
  private int runs;
  private int finished;

  /**
   * Begins to print.
   *
   * @param runsOfEach the most runs that a submission can have; 0 if that is unknown
   */
  GradingProgress(String what, int submissions, long runsOfEach) {
    this.what = what;
    all = submissions;
    this.runsOfEach = runsOfEach;
    printer = Thread.ofVirtual().name("progress").start(this::print);
  }

  /** The last phase is finished: counts something else from now on. */
  synchronized void begin(String whatNow, int count) {
    what = whatNow;
    all = count;
    startNanos = System.nanoTime();
    finished = 0;
    runs = 0;
  }

  synchronized void run() {
    runs++;
  }

  /** A submission has all its runs, its audit, or its public seeds. */
  synchronized void finished() {
    finished++;
  }

  private void print() {
    try {
      while (true) {
        Thread.sleep(isTerminal ? TERMINAL_MS : LOG_MS);
        synchronized (this) {
          isOnScreen = isTerminal;
          System.err.print(isTerminal ? ERASE + line() : line() + "\n");
          System.err.flush();
        }
      }
    } catch (InterruptedException _) {
      // Closed.
    }
  }

  // Guarded by this.
  private String line() {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    String speed =
        runs == 0
            ? ""
            : ", %d runs, %s per second".formatted(runs, PlainText.number(runs / seconds, 1));
    double done = (double) finished / Math.max(1, all);
    if (runsOfEach > 0) {
      done = Math.clamp((double) runs / all / runsOfEach, done, 1);
    }
    String left =
        done == 0
            ? ""
            : ", about %d min left".formatted((long) (seconds / done * (1 - done) / 60) + 1);
    return "%d of %d %s%s%s".formatted(finished, all, what, speed, left);
  }

  /** Erases the line before other output. */
  synchronized void clear() {
    if (isOnScreen) {
      System.err.print(ERASE);
      System.err.flush();
      isOnScreen = false;
    }
  }

  /** Prints no more. */
  @Override
  public void close() {
    printer.interrupt();
    clear();
  }
}
