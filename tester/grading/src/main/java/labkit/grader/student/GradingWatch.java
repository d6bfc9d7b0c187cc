package labkit.grader.student;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import labkit.UsageException;
import labkit.command.HandoutGrader.Request;
import labkit.command.WatchLoop;
import labkit.grader.GradingMachine;
import labkit.grader.Signals;
import labkit.runner.WatchScreen;
import labkit.solution.InputFiles;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * {@code make WATCH=1 grade}: grades after each save. A save cancels the round in progress, whose
 * finished runs still count wherever the edit has left their code alone.
 */
final class GradingWatch extends WatchLoop {

  private static final String WAITING = "Waiting for the next save.";

  private final Request request;
  private final GradingMachine machine;
  private final SpareWorker spare = new SpareWorker();
  private @Nullable SelfGrading latest;

  GradingWatch(Request request, WatchScreen screen, GradingMachine machine) {
    super(screen);
    this.machine = machine;
    this.request = request;
    // If closing fails, its JVM exits with this one, and make clean deletes its folder.
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().unstarted(() -> IOUtils.closeQuietly(spare)));
  }

  @Override
  protected InputFiles inputs() {
    return HandoutCourse.inputsOf(request);
  }

  @Override
  protected Optional<Round> begin() throws IOException {
    try {
      SelfGrading grading = new SelfGrading(request, spare, machine);
      latest = grading;
      return Optional.of(new Round(() -> grade(grading), grading::cancel));
    } catch (UsageException e) {
      if (latest == null) { // the command itself is wrong
        throw e;
      }
      show(e);
      return Optional.empty();
    }
  }

  private static void grade(SelfGrading grading) {
    try {
      grading.run();
    } catch (IOException | UncheckedIOException | UsageException e) {
      System.err.println(describe(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  protected void afterRound() throws IOException {
    if (latest != null && !latest.isCanceled() && !Signals.isShuttingDown()) {
      latest.startSpareWorker();
      System.out.println(WAITING);
    }
  }

  @Override
  protected void show(Exception problem) {
    System.err.println(describe(problem));
    System.out.println(WAITING);
  }
}
