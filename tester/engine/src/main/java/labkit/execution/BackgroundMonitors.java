package labkit.execution;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import labkit.events.Analysis;
import labkit.events.Assumption;
import labkit.events.EventHooks;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.monitors.Pace;

/**
 * Runs a real-time test's monitors, which check its events against invariants, on their own thread,
 * so that recording an event never waits for them. Thread-safe.
 */
public final class BackgroundMonitors implements EventListener {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final EventListener monitors;

  // The thread belongs to no test, so it must not inherit thread-locals. Events that arrive after
  // the end are discarded.
  private final ThreadPoolExecutor executor =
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
    executor.prestartCoreThread();
  }

  public static void install() {
    // STEADY: real-time tests inject no long pauses, so monitors with timeouts can run.
    EventHooks.setListenerFactory(level ->
        new BackgroundMonitors(RunMonitors.create(level, Pace.STEADY, RunEvidence::addNote)));
  }

  @Override
  public void onEvent(RecordedEvent entry) {
    executor.execute(() -> monitors.onEvent(entry));
  }

  @Override
  public void waive(Assumption assumption) {
    executor.execute(() -> monitors.waive(assumption));
  }

  @Override
  public void onEnd() {
    executor.shutdown();
  }

  /** Does not wait for {@link #onEnd}, which an aborted test never calls. */
  @Override
  public List<Violation> violations() {
    return query(monitors::violations).orElse(List.of());
  }

  @Override
  public Optional<String> malfunction() {
    return query(monitors::malfunction)
        .orElse(Optional.of("the kit's invariant checks did not finish"));
  }

  @Override
  public Optional<String> describeVoteRequests(int candidate) {
    return query(() -> monitors.describeVoteRequests(candidate)).flatMap(it -> it);
  }

  @Override
  public boolean isFounded(Violation violation) {
    return query(() -> monitors.isFounded(violation)).orElse(false);
  }

  @Override
  public List<RecordedEvent> eventsToRetain() {
    return query(monitors::eventsToRetain).orElse(List.of());
  }

  @Override
  public <T> T ask(Function<Analysis, T> question) {
    return query(() -> monitors.ask(question)).orElse(question.apply(Analysis.NONE));
  }

  /** Queries the monitors once they have caught up with the events; empty on timeout or error. */
  private <T> Optional<T> query(Callable<T> query) {
    try {
      if (executor.isShutdown()) {
        return executor.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            ? Optional.of(query.call())
            : Optional.empty();
      }
      return Optional.of(executor.submit(query).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (Exception _) {
      return Optional.empty();
    }
  }
}
