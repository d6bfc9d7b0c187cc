package labkit.grader.student;

import java.io.IOException;
import java.io.UncheckedIOException;
import labkit.UsageException;
import labkit.command.HandoutGrader.Request;
import labkit.command.WatchedFiles;
import labkit.grader.GradingMachine;
import labkit.grader.Signals;
import labkit.runner.WatchScreen;
import org.apache.commons.io.IOUtils;

/**
 * {@code make WATCH=1 grade}: grades after each save. A save cancels the round in progress, whose
 * finished runs still count wherever the edit has left their code alone.
 */
final class GradingWatch {

  private static final String WAITING = "Waiting for the next save.";

  private final Request request;
  private final SpareWorker spare = new SpareWorker();
  private final WatchScreen screen;

  GradingWatch(Request request, WatchScreen screen) {
    this.request = request;
    this.screen = screen;
  }

  /** Runs until the user ends the process. */
  void run() throws InterruptedException {
    // If closing fails, its JVM exits with this one, and make clean deletes its folder.
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().unstarted(() -> IOUtils.closeQuietly(spare)));
    for (boolean isFirst = true; ; isFirst = false) {
      WatchedFiles files = WatchedFiles.start(HandoutCourse.inputsOf(request));
      screen.beginRound();
      try {
        runRound(new SelfGrading(request, spare, GradingMachine.LOCAL), files);
      } catch (IOException | UncheckedIOException | UsageException e) {
        // Editors and Git remove a file or folder for a moment when they replace it.
        if (isFirst && e instanceof UsageException mistake) {
          throw mistake;
        }
        report(e);
        System.out.println(WAITING);
      }
      files.awaitChange();
    }
  }

  private void runRound(SelfGrading round, WatchedFiles files)
      throws IOException, InterruptedException {
    Thread thread = Thread.ofPlatform().name("watch-round").start(() -> grade(round));
    files.awaitChangeOrThreadEnd(thread);
    if (thread.isAlive()) {
      round.cancel();
      thread.join();
      screen.showRestart();
    } else if (!Signals.isShuttingDown()) {
      round.startSpareWorker();
      System.out.println(WAITING);
    }
  }

  private static void report(Exception problem) {
    boolean isAboutFile = problem instanceof IOException || problem instanceof UncheckedIOException;
    System.err.println((isAboutFile ? "Cannot read or write a file: " : "") + problem.getMessage());
  }

  private static void grade(SelfGrading round) {
    try {
      round.run();
    } catch (IOException | UncheckedIOException | UsageException e) {
      report(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
