package labkit.monitors;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import labkit.events.Assumption;
import labkit.events.EventListener;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.Monitor;

/**
 * Wraps a test's invariant monitors, so that a bug in one cannot fail the test or its report.
 *
 * <p>A monitor that throws is switched off for the rest of the run, with a note. If the exception
 * comes from code that monitors share, all are switched off: they could otherwise report false
 * violations based on half-updated facts. Violations found earlier are kept.
 */
public final class GuardedMonitors implements EventListener {

  public static final String NOTE_PREFIX = "the kit switched off ";

  private final Consumer<String> noteSink;
  private final ClusterMonitors monitors;
  private volatile boolean areAllDisabled;

  /**
   * Creates the monitors for one run.
   *
   * @param observers creates further monitors for a group, given its number, which share its facts
   * @param noteSink receives a line for the user whenever a monitor is switched off
   */
  public GuardedMonitors(IntFunction<List<Monitor>> observers, Consumer<String> noteSink) {
    this.noteSink = noteSink;
    monitors =
        new ClusterMonitors(
            observers,
            (monitor, thrown) ->
                noteSink.accept(formatNote("its monitor " + monitor.id().name(), thrown)));
  }

  public static String formatNote(String disabledMonitors, Throwable thrown) {
    return "%s%s for the rest of this run after an internal error, so a bug may go unreported: %s"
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

  public ShardMonitors shards() {
    return monitors.shards();
  }

  /** Whether an error has switched all monitors off, so that their facts are out of date. */
  public boolean areOff() {
    return areAllDisabled;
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
