package labkit.runner.execution;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import labkit.events.EventListener;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.monitors.GuardedMonitors;
import labkit.monitors.MonitorRunner;

/**
 * Runs the monitors of real-time tests on a thread of their own, so that a thread that adds an
 * event does not wait for them. Thread-safe.
 */
final class BackgroundMonitors implements EventListener {

  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final EventListener monitors;

  // The thread belongs to no test, so it inherits nothing from the one that starts it. What comes
  // after the end is ignored.
  private final ThreadPoolExecutor thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform()
              .daemon()
              .name("monitors")
              .inheritInheritableThreadLocals(false)
              .factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  BackgroundMonitors(EventListener monitors) {
    this.monitors = monitors;
    thread.prestartCoreThread();
  }

  static void watchTests() {
    EventLog.watchWith(() ->
        new BackgroundMonitors(new GuardedMonitors(MonitorRunner.Pace.STEADY, RunNotes::add)));
  }

  @Override
  public void take(RecordedEvent entry) {
    thread.execute(() -> monitors.take(entry));
  }

  @Override
  public void end() {
    thread.shutdown();
  }

  /** The violations in all events until now. A test that is cut short has no end. */
  @Override
  public List<Violation> violations() {
    return ask(monitors::violations).orElse(List.of());
  }

  @Override
  public List<RecordedEvent> lasting() {
    return ask(monitors::lasting).orElse(List.of());
  }

  @Override
  public Optional<String> whoWaits() {
    return ask(monitors::whoWaits).flatMap(waits -> waits);
  }

  /** What the monitors say when they have seen all events until now; empty if that takes long. */
  private <T> Optional<T> ask(Callable<T> question) {
    try {
      if (thread.isShutdown()) {
        return thread.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS)
            ? Optional.of(question.call())
            : Optional.empty();
      }
      return Optional.of(thread.submit(question).get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (Exception _) { // of the question, or because it has taken too long
      return Optional.empty();
    }
  }
}
