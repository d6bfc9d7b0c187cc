package labkit.monitors;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.events.Analysis;
import labkit.events.Assumption;
import labkit.events.EventListener;
import labkit.events.ExpiredWait;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a test's invariant monitors, so that a bug in one cannot fail the test or its report.
 *
 * <p>A monitor that throws is switched off for the rest of the run, with a note. If the exception
 * comes from code that monitors share, all are switched off: they could otherwise report false
 * violations based on half-updated facts. Violations found earlier are kept. Either case is a
 * {@link #malfunction}, whereas an {@link Explainer} that throws costs only its explanations.
 */
public final class GuardedMonitors implements EventListener {

  public static final String NOTE_PREFIX = "the kit switched off ";

  private final Consumer<String> noteSink;
  private final ClusterMonitors monitors;
  private final Explainer explainer;

  /** The explainer's own monitors, on which no verdict depends. */
  private final List<Monitor> observers = new ArrayList<>();

  private volatile @Nullable String malfunction;
  private volatile boolean areAllDisabled;
  private volatile boolean isExplainerDisabled;

  /**
   * Creates the monitors for one run.
   *
   * @param newExplainer creates the run's explainer, which may read what is known about shards
   * @param noteSink receives a line for the user whenever a monitor is switched off
   */
  public GuardedMonitors(
      Function<ShardMonitors, Explainer> newExplainer, Consumer<String> noteSink) {
    this.noteSink = noteSink;
    ShardMonitors shards = new ShardMonitors();
    explainer = newExplainer.apply(shards);
    monitors = new ClusterMonitors(shards, this::addObservers, this::onMonitorFailed);
  }

  private List<Monitor> addObservers(int group) {
    List<Monitor> added = explained(() -> explainer.observersOf(group), List.of());
    observers.addAll(added);
    return added;
  }

  private void onMonitorFailed(Monitor monitor, Throwable thrown) {
    String check = "check " + monitor.id().name();
    if (!observers.contains(monitor)) {
      recordMalfunction(check, thrown);
    }
    noteSink.accept(formatNote("its " + check, thrown));
  }

  private void recordMalfunction(String checks, Throwable thrown) {
    if (malfunction == null) {
      malfunction = "the kit's %s crashed with %s".formatted(checks, OneLine.of(thrown.toString()));
    }
  }

  private static String formatNote(String disabledMonitors, Throwable thrown) {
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
    tellExplainer(Explainer::onEvent, recorded);
  }

  @Override
  public void onWaitExpired(ExpiredWait wait) {
    tellExplainer(Explainer::onWaitExpired, wait);
  }

  @Override
  public void onEnd() {
    tellExplainer((it, _) -> it.onEnd(), this);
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
  public List<Violation> violations() {
    return guarded(monitors::violations, List.of());
  }

  @Override
  public Optional<String> malfunction() {
    return Optional.ofNullable(malfunction);
  }

  @Override
  public boolean isFounded(Violation violation) {
    return guarded(() -> monitors.isFounded(violation), false)
        && (violation.kind() == ViolationKind.CUSTOM
            || ask(Analysis::describeUnknownSenders).isEmpty());
  }

  @Override
  public Optional<String> describeVoteRequests(int candidate) {
    return areAllDisabled
        ? Optional.empty()
        : guarded(() -> monitors.describeVoteRequests(candidate), Optional.empty());
  }

  @Override
  public <T> T ask(Function<Analysis, T> question) {
    return explained(() -> question.apply(explainer), question.apply(Analysis.NONE));
  }

  /** Takes the argument separately, because without C2 a capturing lambda is slow to allocate. */
  private <T> void tellExplainer(BiConsumer<Explainer, T> call, T argument) {
    try {
      if (!isExplainerDisabled && !areAllDisabled) {
        call.accept(explainer, argument);
      }
    } catch (RuntimeException | Error thrown) {
      disableExplainer(thrown);
    }
  }

  /** The explainer relies on the monitors' facts, which are out of date once those are off. */
  private <T> T explained(Supplier<T> query, T fallback) {
    try {
      return isExplainerDisabled || areAllDisabled ? fallback : query.get();
    } catch (RuntimeException | Error thrown) {
      disableExplainer(thrown);
      return fallback;
    }
  }

  private void disableExplainer(Throwable thrown) {
    isExplainerDisabled = true;
    noteSink.accept(formatNote("its explanations", thrown));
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
      recordMalfunction("invariant checks", thrown);
      noteSink.accept(formatNote("its invariant checks", thrown));
    }
  }
}
