package labkit.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.runner.WatchScreen;
import labkit.solution.InputFiles;

/** Watch mode: starts a round after each save. A save also cancels the round in progress. */
public abstract class WatchLoop {

  private static final int JOIN_INTERVAL_MS = 20;

  /** Work that has a thread of its own. Any thread may cancel it. */
  public record Round(Runnable work, Runnable cancel) {}

  protected final WatchScreen screen;

  protected WatchLoop(WatchScreen screen) {
    this.screen = screen;
  }

  protected abstract InputFiles inputs();

  /** Reads the files. Empty if they have an error, which this method has shown. */
  protected abstract Optional<Round> begin() throws IOException;

  /** Prepares for the next save. */
  protected abstract void afterRound() throws IOException;

  /**
   * A file error must not end the watch, because editors and Git briefly remove what they replace.
   */
  protected abstract void show(Exception problem);

  /** Runs until the user ends the process. */
  public final void run() throws InterruptedException {
    while (true) {
      new BackgroundRecording(ProjectLayout.CURRENT).installIfDone();
      Thread poller = WatchedFiles.startPoller(inputs());
      screen.beginRound();
      try {
        Optional<Round> round = begin();
        if (round.isPresent()) {
          runUntilChange(round.get(), poller);
          afterRound();
        }
      } catch (IOException | UncheckedIOException e) {
        show(e);
      }
      poller.join();
    }
  }

  private void runUntilChange(Round round, Thread poller) throws InterruptedException {
    Thread thread = Thread.ofPlatform().name("watch-round").start(round.work);
    while (thread.isAlive() && poller.isAlive()) {
      thread.join(JOIN_INTERVAL_MS);
    }
    if (thread.isAlive()) {
      round.cancel.run();
      thread.join();
      screen.showRestart();
    }
  }

  /** Says why a round could not run. */
  public static String describe(Exception problem) {
    return switch (problem) {
      case IOException _ -> "Cannot read or write a file: " + problem;
      case UncheckedIOException _ -> "Cannot read or write a file: " + problem.getCause();
      default -> String.valueOf(problem.getMessage());
    };
  }
}
