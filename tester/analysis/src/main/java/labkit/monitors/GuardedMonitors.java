package labkit.monitors;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import labkit.events.Assumption;
import labkit.events.EventListener;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;

/**
 * Wraps a test's invariant monitors, so that a bug in one cannot fail the test or its report.
 *
 * <p>A monitor that throws is switched off for the rest of the run, with a note. If the exception
 * comes from code that monitors share, all are switched off: they could otherwise report false
 * violations based on half-updated facts. Violations found earlier are kept.
 *
 * <p>The monitors' own tests use {@link ClusterMonitors} directly, so exceptions reach them.
 */
public final class GuardedMonitors implements EventListener {

  public static final String NOTE_PREFIX = "the kit switched off ";

  private final Consumer<String> noteSink;
  private final EventListener monitors;
  private volatile boolean areAllDisabled;

  /**
   * Creates the monitors for one run.
   *
   * @param pace whether servers may pause for a long time, which rules out most timing checks
   * @param noteSink receives a line for the user whenever a monitor is switched off
   */
  public GuardedMonitors(Pace pace, Consumer<String> noteSink) {
    this.noteSink = noteSink;
    monitors =
        new ClusterMonitors(
            pace,
            (monitor, thrown) ->
                noteSink.accept(formatNote("its monitor " + monitor.id().name(), thrown)));
  }

  private static String formatNote(String disabledMonitors, Throwable thrown) {
    return ("%s%s for the rest of this run after an internal error, which does not affect"
            + " the result: %s")
        .formatted(NOTE_PREFIX, disabledMonitors, OneLine.of(thrown.toString()));
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    if (areAllDisabled) {
      return;
    }
    try {
      monitors.onEvent(recorded);
    } catch (RuntimeException | Error thrown) {
      disableAll(thrown);
    }
  }

  @Override
  public void waive(Assumption assumption) {
    monitors.waive(assumption);
  }

  @Override
  public List<Violation> latestViolations() {
    return areAllDisabled ? List.of() : guarded(monitors::latestViolations, List.of());
  }

  @Override
  public List<RecordedEvent> eventsToRetain() {
    return guarded(monitors::eventsToRetain, List.of());
  }

  @Override
  public Optional<String> describeBlockedClient() {
    return areAllDisabled
        ? Optional.empty()
        : guarded(monitors::describeBlockedClient, Optional.empty());
  }

  @Override
  public List<Violation> violations() {
    return guarded(monitors::violations, List.of());
  }

  private <T> T guarded(Supplier<T> query, T fallback) {
    try {
      return query.get();
    } catch (RuntimeException | Error thrown) {
      disableAll(thrown);
      return fallback;
    }
  }

  private void disableAll(Throwable thrown) {
    if (!areAllDisabled) {
      areAllDisabled = true;
      noteSink.accept(formatNote("its monitors", thrown));
    }
  }
}
