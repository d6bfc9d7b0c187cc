package labkit.grader;

import java.io.IOException;
import java.io.UncheckedIOException;
import labkit.command.HandoutGrader.Request;
import labkit.command.WatchedFiles;
import labkit.runner.UsageException;
import labkit.runner.WatchScreen;

/**
 * {@code make WATCH=1 grade}: grades after each save. A save cancels the round in progress, whose
 * finished runs still count wherever the edit has left their code alone.
 */
final class GradingWatch {

  private final Request request;
  private final WatchedFiles files;
  private final SpareWorker spare;
  private final WatchScreen screen = new WatchScreen("your code");

  GradingWatch(Request request, WatchedFiles files, SpareWorker spare) {
    this.request = request;
    this.files = files;
    this.spare = spare;
  }

  /** Runs until the user ends the process. */
  void run() throws InterruptedException {
    while (true) {
      files.takeSnapshot();
      screen.beginRound();
      try {
        runRound(new SelfGrading(request, spare));
      } catch (IOException | UncheckedIOException e) {
        // Editors and Git remove a file for a moment when they replace it.
        System.err.println("Cannot read or write a file: " + e.getMessage());
      }
      files.awaitChange();
    }
  }

  private void runRound(SelfGrading round) throws IOException, InterruptedException {
    Thread thread = Thread.ofPlatform().name("watch-round").start(() -> grade(round));
    files.awaitChangeOrThreadEnd(thread);
    if (thread.isAlive()) {
      round.cancel();
      thread.join();
      screen.showRestart();
    } else if (!Signals.isShuttingDown()) {
      round.startSpareWorker();
      System.out.println("Waiting for the next save.");
    }
  }

  private static void grade(SelfGrading round) {
    try {
      round.run();
    } catch (IOException | UncheckedIOException e) {
      System.err.println("Cannot read or write a file: " + e.getMessage());
    } catch (UsageException e) {
      System.err.println(e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
