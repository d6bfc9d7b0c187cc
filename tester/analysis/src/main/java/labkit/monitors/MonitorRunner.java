package labkit.monitors;

import java.util.List;
import labkit.events.Assumption;
import labkit.events.EventListener;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.monitors.facts.ClusterFacts;
import labkit.monitors.facts.FactsUpdater;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.Subscribers;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Runs all monitors (checks of invariants and progress) on one server group's events. */
public final class MonitorRunner implements EventListener {

  private final ClusterFacts facts = new ClusterFacts();
  private final Subscribers monitors;
  private final FactsUpdater updater;

  public MonitorRunner(Pace pace) {
    this(pace, FailureHandler.RETHROW);
  }

  MonitorRunner(Pace pace, FailureHandler onFailure) {
    monitors =
        new Subscribers(
            facts,
            AllMonitors.create(pace),
            (monitor, thrown) -> {
              if (AllMonitors.isSharedTracker(monitor)) {
                ExceptionUtils.rethrow(thrown); // others depend on it, so all must be disabled
              }
              onFailure.monitorThrew(monitor, thrown);
            });
    updater = new FactsUpdater(facts, monitors);
  }

  /** Whether servers may be paused for a long time. If so, most timing checks are skipped. */
  public enum Pace {
    STEADY,
    MAY_PAUSE
  }

  /** Handles a monitor that has thrown. The monitor receives no further events. */
  @FunctionalInterface
  interface FailureHandler {

    FailureHandler RETHROW =
        (monitor, thrown) -> {
          throw new IllegalStateException(monitor.id().name() + " threw", thrown);
        };

    void monitorThrew(Monitor monitor, Throwable thrown);
  }

  /** Removes the monitors that assume one log holds all operations, which is false in Lab 5. */
  void dropSingleGroupMonitors() {
    monitors.removeIf(Monitor.SingleGroup.class::isInstance);
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    updater.update(recorded);
  }

  @Override
  public void waive(Assumption assumption) {
    updater.waive(assumption);
  }

  @Override
  public void onEnd() {}

  @Override
  public List<Violation> latestViolations() {
    return facts.latestViolations();
  }

  @Override
  public List<Violation> violations() {
    return facts.violations();
  }
}
