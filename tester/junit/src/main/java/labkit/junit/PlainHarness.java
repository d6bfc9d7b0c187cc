package labkit.junit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import labkit.events.ThreadNames;
import labkit.simulator.Simulation;
import labkit.simulator.Simulation.Body;
import labkit.usercode.UserCode;

/**
 * Supervises simulated tests and describes their failures in projects without the labkit-harness
 * module. It uses no libraries, so that nothing can clash with the project's own.
 */
final class PlainHarness implements Harness {

  private static final int MAX_THREADS_SHOWN = 8;
  private static final int MAX_RACES_SHOWN = 3;

  @Override
  public Body supervised(Body test, long seed, Duration limit, boolean isDetailed) {
    return () -> {
      CompletableFuture<Optional<Throwable>> result = new CompletableFuture<>();
      Thread.setDefaultUncaughtExceptionHandler(
          (_, thrown) -> result.complete(Optional.of(thrown)));
      // A platform thread, as under JUnit: some libraries treat virtual threads differently.
      Thread thread =
          Thread.ofPlatform().daemon(false).name("test").start(() -> result.complete(run(test)));
      Optional<Throwable> failure;
      try {
        failure = result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        failure = Optional.of(timeoutFailure(thread, limit));
      }
      List<String> races =
          Simulation.races().stream()
              .limit(MAX_RACES_SHOWN)
              .flatMap(race -> race.lines().stream())
              .toList();
      if (!races.isEmpty()) { // report races first: they probably caused any other failure
        Throwable report = assertionError(races, new StackTraceElement[0]);
        failure.ifPresent(report::addSuppressed);
        throw report;
      }
      if (failure.isPresent()) {
        throw failure.get();
      }
    };
  }

  private static Optional<Throwable> run(Body test) {
    try {
      test.run();
      return Optional.empty();
    } catch (Throwable thrown) {
      return Optional.of(thrown);
    }
  }

  private static Throwable timeoutFailure(Thread testThread, Duration limit) {
    String cause = Simulation.noProgressCause().map(why -> "; " + why.summary().text()).orElse("");
    String title = "the test did not finish in " + limit.toSeconds() + " s of virtual time";
    List<String> lines = new ArrayList<>(List.of(title + " (limitSeconds)" + cause));
    Simulation.threads()
        .flatMap(thread ->
            UserCode.innermostLine(thread.getStackTrace())
                .map(place -> "  %s is at %s".formatted(ThreadNames.of(thread), place))
                .stream())
        .limit(MAX_THREADS_SHOWN)
        .forEach(lines::add);
    return assertionError(lines, testThread.getStackTrace());
  }

  private static Throwable assertionError(List<String> lines, StackTraceElement[] stack) {
    AssertionError failure = new AssertionError(String.join("\n", lines));
    failure.setStackTrace(stack);
    return failure;
  }

  @Override
  public String groupingKey(Throwable failure) {
    return failure.getClass().getName() + UserCode.innermostLine(failure.getStackTrace());
  }

  @Override
  public List<String> describe(Throwable failure, String replayCommand) {
    String place = UserCode.innermostLine(failure.getStackTrace()).map(it -> it + ": ").orElse("");
    String message = failure instanceof AssertionError ? failure.getMessage() : null;
    return (place + (message == null || message.isBlank() ? failure : message.strip()))
        .lines()
        .toList();
  }
}
