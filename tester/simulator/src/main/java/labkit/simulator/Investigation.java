package labkit.simulator;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.simulator.fields.CodeSites;
import labkit.simulator.fields.FieldRecorder;
import labkit.simulator.fields.FieldSelection;
import labkit.simulator.fields.PathRecorder;
import labkit.simulator.hooks.ChangeHooks;
import labkit.simulator.hooks.PathHooks;
import org.jspecify.annotations.Nullable;

/**
 * Answers a failure's {@link OpenQuestion}, by repeating its run with the solution's fields
 * recorded. The rerun is the same as the original until an experiment begins, and is abandoned once
 * it has the answer. The solution's classes have the recorder's hooks only in the meantime.
 */
public final class Investigation {

  /** How often to check for the hang, to spare the rest of a run that lasts until its limit. */
  private static final long LOOK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** How long a slow run takes to show its usual exchange of messages. */
  private static final long CLUE_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  private static volatile @Nullable Investigation current;

  private final OpenQuestion question;
  private final long failureNanos;
  private final FieldRecorder fields;
  private final PathRecorder paths;
  private final LockOrigins locks = new LockOrigins();

  private List<String> findings = List.of();
  private boolean hasBegun;
  private long nextLookNanos;

  private interface Experiment {
    List<String> run() throws InterruptedException;
  }

  private Investigation(
      OpenQuestion question, long failureNanos, FieldSelection selection, CodeSites sites) {
    this.question = question;
    this.failureNanos = failureNanos;
    fields = FieldRecorder.forLatestWrites(selection, FieldRecording::runningThread);
    paths = new PathRecorder(fields, sites, FieldRecording::runningThread);
  }

  /**
   * Returns lines for the failure's report; none if the rerun finds nothing in time.
   *
   * @param failureNanos when the original run failed
   * @param cpuLimit covers instrumenting the solution and the rerun
   * @param replay repeats the run, with its events checked by monitors
   */
  public static List<String> answer(
      OpenQuestion question,
      long failureNanos,
      FieldSelection selection,
      Duration cpuLimit,
      Runnable replay) {
    CodeSites sites = new CodeSites();
    Investigation investigation = new Investigation(question, failureNanos, selection, sites);
    Simulation.setCpuLimit(cpuLimit);
    try {
      FieldRecording.withTemporaryHooks(selection, sites, () -> investigation.follow(replay));
    } finally {
      Simulation.setCpuLimit(null);
    }
    return investigation.findings;
  }

  private void follow(Runnable replay) {
    current = this;
    EventHooks.setObserver(this::onEvent);
    ChangeHooks.setChangeListener(fields);
    PathHooks.setPathListener(question instanceof OpenQuestion.NewValue ? null : paths);
    try {
      replay.run();
    } finally {
      PathHooks.setPathListener(null);
      ChangeHooks.setChangeListener(null);
      EventHooks.setObserver(null);
      current = null;
    }
    if (question instanceof OpenQuestion.NewValue wanted) {
      findings = findNewValue(wanted).stream().toList();
    }
  }

  /** Call this as a simulated test fails, while its events are still being recorded. */
  public static void beforeFailure(EventLog log) {
    Investigation investigation = current;
    if (investigation != null
        && investigation.question instanceof OpenQuestion.Stuck stuck
        && Simulation.isRunning()
        && !investigation.hasBegun
        && log.nowNanos() == investigation.failureNanos) {
      investigation.hasBegun = true;
      investigation.conclude(investigation.analysisOf(stuck, log)::run);
    }
  }

  private HangAnalysis analysisOf(OpenQuestion.Stuck stuck, EventLog log) {
    return new HangAnalysis(stuck, log, paths, locks);
  }

  private void onEvent(EventLog log, RecordedEvent entry) {
    fields.onEvent(log, entry);
    if (!Simulation.isRunning()) {
      return;
    }
    Simulation.scheduler().lockOrigins = question instanceof OpenQuestion.NewValue ? null : locks;
    if (hasBegun) {
      keepCluesToSlowness(entry.nanos());
      return;
    }
    switch (question) {
      case OpenQuestion.Stuck stuck -> {
        if (isTimeToLook(entry.nanos()) && analysisOf(stuck, log).canBeginEarly()) {
          begin(analysisOf(stuck, log)::run);
        }
      }
      case OpenQuestion.Slow slow -> {
        // Starting any sooner would change who wins the election.
        if (entry.event() instanceof Event.Applied) {
          nextLookNanos = entry.nanos() + CLUE_DELAY_NANOS;
          begin(new SlownessExperiment(slow.threads())::run);
        }
      }
      case OpenQuestion.NewValue wanted -> {
        if (entry.nanos() > wanted.toNanos()) {
          Simulation.scheduler().abandon();
        }
      }
    }
  }

  /** The experiment may prove nothing, or the run may end before it does. */
  private void keepCluesToSlowness(long nanos) {
    if (question instanceof OpenQuestion.Slow slow && nanos >= nextLookNanos) {
      nextLookNanos = Long.MAX_VALUE;
      slow.leader().ifPresent(it -> findings = HangClues.aboutPeersOf(it, paths, nanos));
    }
  }

  private boolean isTimeToLook(long nanos) {
    boolean isDue = nanos >= nextLookNanos && nanos + LOOK_INTERVAL_NANOS < failureNanos;
    nextLookNanos = isDue ? nanos + LOOK_INTERVAL_NANOS : nextLookNanos;
    return isDue;
  }

  /** Uses a thread of its own, because the calling thread may hold the solution's locks. */
  private void begin(Experiment experiment) {
    hasBegun = true;
    Thread _ =
        SimulatedHost.runOffHost(() ->
            Thread.ofVirtual()
                .name("experiment")
                .inheritInheritableThreadLocals(false)
                .start(() -> conclude(experiment)));
  }

  private void conclude(Experiment experiment) {
    try {
      List<String> found = experiment.run();
      findings = fields.isComplete() && !found.isEmpty() ? found : findings;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      Simulation.scheduler().abandon();
    }
  }

  private Optional<String> findNewValue(OpenQuestion.NewValue wanted) {
    Map<FieldChange.Variable, String> values = new HashMap<>();
    for (FieldChange change : fields.history().changes()) {
      String before = values.put(change.variable(), change.value());
      if (wanted.fromNanos() <= change.nanos()
          && change.nanos() <= wanted.toNanos()
          && String.valueOf(wanted.before()).equals(before)
          && String.valueOf(wanted.after()).equals(change.value())) {
        return Optional.of(
            "%s went from %s to %s %s"
                .formatted(change.variable().field(), before, change.value(), change.origin()));
      }
    }
    return Optional.empty();
  }
}
