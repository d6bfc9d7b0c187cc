package labkit.explain.code;

import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Act;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.Subject;
import labkit.events.ThreadPosition;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.messages.RaftMessage;
import labkit.simulator.InspectedThread;
import labkit.simulator.Inspection;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labkit.simulator.ThreadStall;
import labkit.simulator.fields.SolutionOutline;
import labkit.timeline.CodeTrace;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lines behind a failure, by repeating its run with the solution's steps recorded. The
 * rerun is the same as the original until an experiment begins, and is abandoned as soon as it has
 * shown the symptom. The solution's classes have the recorder's hooks only in the meantime.
 */
public final class Investigation {

  /**
   * What the original run has shown.
   *
   * @param subject what its failure is about
   * @param violation the best explanation of its failure
   * @param blamed the event that was wrong first
   * @param holdup what kept it from making progress, if anything did
   * @param act what the failed check found the solution to have done, if that is known
   * @param hasThrown whether it ended with an exception, whose line the rerun must reach
   */
  public record Question(
      Subject subject,
      Optional<Violation> violation,
      Optional<RecordedEvent> blamed,
      Optional<OpenQuestion> holdup,
      Optional<Act> act,
      boolean hasThrown,
      long failureNanos) {}

  /**
   * What the rerun has found.
   *
   * @param proof what an experiment or the recording has shown, as lines for the report
   * @param leads the lines that have a role in the failure
   * @param trace marks the given lines. It takes a while, so call it after printing them, and only
   *     once.
   * @param problem why the trace or some lines are missing
   */
  public record Answer(
      List<String> proof,
      List<Lead> leads,
      Function<List<Lead>, Optional<CodeTrace>> trace,
      Optional<String> problem) {

    public Answer {
      proof = List.copyOf(proof);
      leads = List.copyOf(leads);
    }
  }

  /** How often to check for the hang, to spare the rest of a run that lasts until its limit. */
  private static final long LOOK_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private static final String NOT_REACHED =
      "there is no Code view, because the rerun that records your code did not reach the failure, probably for lack of time; try a shorter test, or FIELD=";

  private static final String CUT_OFF =
      "the rerun that records your code ran out of time, so it may have missed some suspect lines";

  /** Causes can form a cycle. */
  private static final int MAX_CAUSES = 8;

  private final Question question;
  private final Recorder recorder;
  private final LockOrigins locks = new LockOrigins();
  private final Symptom symptom;
  private final Moments moments;
  private final ChangedCommands commands;
  private final Optional<CallFinder> callFinder;

  private @Nullable Recording recording;

  private @Nullable HangAnalysis hang;

  private boolean hasFoundBlamed;
  private boolean hasBegun;

  /** If the first wrong event is a request's arrival, that RPC, whose handler is the culprit. */
  private long blamedRpc = Step.NO_RPC;

  private long nextLookNanos;
  private long lastEventNanos;

  private interface Experiment {
    Optional<LostWakeup> run() throws InterruptedException;
  }

  private Investigation(Question question, Program program) {
    this.question = question;
    symptom = new Symptom(question);
    // A call that fails after a wrong event or an exception is only a consequence.
    callFinder =
        question
            .subject
            .call()
            .filter(_ -> question.holdup.isPresent() || question.blamed.isEmpty())
            .map(CallFinder::new);

    Optional<Violation> account =
        question.holdup.flatMap(OpenQuestion::account).or(() -> question.violation);
    long symptomNanos =
        account
            .map(it -> question.holdup.isPresent() ? it.sinceNanos() : it.nanos())
            .or(() -> question.blamed.map(RecordedEvent::nanos))
            .orElse(question.failureNanos);
    recorder = new Recorder(program, symptomNanos);
    List<Integer> servers =
        account.stream()
            .flatMap(it -> Stream.concat(it.servers().stream(), it.subjects().servers().stream()))
            .distinct()
            .toList();
    symptom.servers = servers.isEmpty() ? question.subject.servers() : servers;
    List<Integer> indexes =
        Stream.concat(account.stream().map(Violation::subjects), Stream.of(question.subject))
            .flatMap(it -> it.indexes().stream())
            .filter(it -> it > 0)
            .toList();
    moments = new Moments(indexes, account.map(Violation::shard).orElse(Violation.NO_SHARD));
    commands = new ChangedCommands(recorder, indexes);
  }

  /**
   * Finds no lines if the rerun does not reach the symptom in time.
   *
   * @param classes the internal names of the classes whose source the user has
   * @param cpuLimit covers instrumenting the solution and the rerun
   * @param replay repeats the run with its events checked by monitors, and returns its failure
   */
  public static Answer answer(
      Question question,
      List<String> classes,
      Duration cpuLimit,
      Supplier<Optional<Throwable>> replay) {
    Inspection.setCpuLimit(cpuLimit);
    try {
      SolutionOutline solution = new SolutionOutline(classes);
      Program program = new Program(solution, Program.Detail.STEPS_AND_VALUES);
      Investigation investigation = new Investigation(question, program);
      if (!investigation.tryFollow(replay)) {
        // A huge method may have room for the hooks for steps, but not for those for values.
        investigation = new Investigation(question, new Program(solution, Program.Detail.STEPS));
        boolean _ = investigation.tryFollow(replay);
      }
      return investigation.conclusion();
    } finally {
      Inspection.setCpuLimit(null);
    }
  }

  private boolean tryFollow(Supplier<Optional<Throwable>> replay) {
    return StepRecording.tryRun(recorder.program, recorder, this::onEvent, () -> follow(replay));
  }

  private void follow(Supplier<Optional<Throwable>> replay) {
    EventHooks.setFailureObserver(this::beforeFailure);
    try {
      Optional<Throwable> failure = replay.get();
      symptom.thrown = failure.flatMap(Investigation::innermostInSolution).orElse(null);
      // A test may stop recording before it fails, and a hang may outlast the CPU limit.
      if (recording == null && (failure.isPresent() || hasFoundBlamed || isHangUnderWay())) {
        symptom.isCutOff = failure.isEmpty();
        keepSteps(lastEventNanos);
      }
    } finally {
      EventHooks.setFailureObserver(null);
    }
  }

  private boolean isHangUnderWay() {
    return question
        .holdup
        .flatMap(OpenQuestion::account)
        .filter(it -> it.sinceNanos() < lastEventNanos)
        .isPresent();
  }

  private static Optional<Throwable> innermostInSolution(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(it -> !UserCode.solutionFrames(it.getStackTrace()).isEmpty())
        .reduce((_, cause) -> cause);
  }

  private Answer conclusion() {
    if (recording == null) {
      return new Answer(List.of(), List.of(), _ -> Optional.empty(), Optional.of(NOT_REACHED));
    }

    Recording steps = recording;
    symptom.callEnd =
        callFinder
            .filter(_ -> symptom.thrown == null)
            .flatMap(it -> it.lastStep(steps))
            .orElse(null);
    // Waking threads throughout a slow run has changed its times.
    boolean showsTimes = !(question.holdup.orElse(null) instanceof OpenQuestion.Slow);
    boolean hasValues =
        recorder.program.detail != Program.Detail.STEPS && recorder.valueError().isEmpty();
    question.subject.call().ifPresent(it -> recorder.errands.setFailingCall(it.operation()));
    Optional.ofNullable(symptom.blamed).ifPresent(recorder.errands::setFailingCallOf);
    Suspects suspects = new Suspects(steps, symptom, new Facts(showsTimes, recorder.errands));
    List<Lead> found = suspects.leads();
    return new Answer(
        Stream.concat(
                symptom.lostWakeup.map(LostWakeup::proof).stream(),
                suspects.remarks().stream().map(Violation.Certainty.OBSERVED.prefix::concat))
            .toList(),
        found,
        leads -> hasValues ? CodeTraces.of(steps, symptom, leads, showsTimes) : Optional.empty(),
        recorder
            .valueError()
            .map(it -> "an internal error left the timeline without its Code view: " + it)
            .or(() -> Optional.of(CUT_OFF).filter(_ -> symptom.isCutOff)));
  }

  private void beforeFailure(EventLog log) {
    noteFailingThread();
    if (question.holdup.orElse(null) instanceof OpenQuestion.Stuck stuck
        && Simulation.isRunning()
        && !hasBegun
        && log.nowNanos() == question.failureNanos) {
      hasBegun = true;
      conclude(examine(stuck, log));
    }
  }

  private void noteFailingThread() {
    ThreadSteps running = ThreadSteps.running();
    if (running != null && symptom.failingThread < 0) {
      symptom.failingThread = running.number;
      symptom.getter =
          Optional.ofNullable(running.getter)
              .filter(it -> Simulation.nanosSinceStart() - it.nanos() <= Recording.MOMENT_NANOS)
              .orElse(null);
    }
    Optional.ofNullable(ThreadSteps.running())
        .flatMap(ThreadSteps::thrower)
        .ifPresent(symptom.failedSteps::add);
  }

  private Experiment examine(OpenQuestion.Stuck stuck, EventLog log) {
    HangAnalysis analysis = new HangAnalysis(stuck, log, locks);
    hang = analysis;
    return () -> {
      takeSnapshot();
      symptom.heldLocks = analysis.overdueLocks(Objects.requireNonNull(recording));
      return analysis.proveLostWakeup();
    };
  }

  private void onEvent(EventLog log, RecordedEvent entry) {
    if (!Simulation.isRunning()) {
      return;
    }
    if (recording != null) {
      // The test may end before the experiment does, if it was waiting only for the woken thread.
      if (hang != null && symptom.lostWakeup.isEmpty() && entry.event().isProgress()) {
        symptom.lostWakeup = hang.lostWakeup();
      }
      return;
    }
    lastEventNanos = entry.nanos();
    Optional<Step> cause = recorder.onEvent(entry.event());
    InspectedThread thread = Inspection.runningThreadOrNull();
    if (thread != null && callFinder.isPresent()) {
      callFinder.get().onEvent(entry.event(), thread.number(), recorder.stepCount());
    }
    Optional<RaftMessage> request = WriteChecks.requestIn(entry.event());
    recorder.writes.onEvent(entry.event(), request);
    commands.onEvent(entry.event());
    if (thread != null) {
      moments.onEvent(
          entry.event(),
          request,
          entry.nanos(),
          thread.number(),
          recorder.stepCount(),
          cause.orElse(null));
    }
    if (!hasFoundBlamed) {
      lookForBlamed(entry, cause);
    }
    if (entry.event() instanceof Event.PeriodicTaskFailed death && isBlamed(death, entry.nanos())) {
      symptom.deadTask = cause.orElse(null);
      if (ConcurrentModificationException.class.isAssignableFrom(death.type())) {
        symptom.deadTasksView = cause.flatMap(StaleView::behind);
      }
    }
    if (entry.event() instanceof Event.Threw || entry.event() instanceof Event.Failed) {
      noteFailingThread();
    }
    if (symptom.stalled == null) {
      symptom.stalled =
          ThreadStall.heldThread().flatMap(it -> ThreadSteps.of(it).position()).orElse(null);
    }
    if (hasSeenEnough(entry.nanos())) {
      takeSnapshot();
      Inspection.abandonRun();
    } else if (entry.event() instanceof Event.Failed) {
      takeSnapshot();
    } else if (!hasBegun) {
      question.holdup.ifPresent(holdup -> beginIfDue(holdup, log, entry));
    }
  }

  private void lookForBlamed(RecordedEvent entry, Optional<Step> cause) {
    boolean isBlamed = question.blamed.filter(it -> isSameEvent(it, entry)).isPresent();
    if (isBlamed && entry.event() instanceof Event.Delivered arrival) {
      blamedRpc = arrival.rpc();
    } else if (isBlamed
        || (entry.event() instanceof Event.Answered answer && answer.rpc() == blamedRpc)) {
      hasFoundBlamed = true;
      symptom.blamed = cause.orElse(null);
      symptom.blamedEnd = recorder.stepCount();
      symptom.momentsAtBlamed = moments.newestFirst();
    }
  }

  private boolean isBlamed(Event.PeriodicTaskFailed death, long nanos) {
    return question.violation.stream()
        .filter(it -> it.kind() == ViolationKind.PERIODIC_TASK_DIED)
        .anyMatch(it -> it.nanos() == nanos && it.servers().contains(death.server()));
  }

  /** What follows the first violation is a consequence, unless it is a hang or an exception. */
  private boolean hasSeenEnough(long nanos) {
    if (question.hasThrown || question.holdup.isPresent()) {
      return false;
    }
    return question.blamed.isPresent()
        ? hasFoundBlamed
        : question.violation.filter(it -> nanos >= it.nanos()).isPresent();
  }

  /** Their numbers may differ, because the rerun records fewer kinds of events. */
  private static boolean isSameEvent(RecordedEvent original, RecordedEvent entry) {
    return original.nanos() == entry.nanos()
        && original.event().getClass().equals(entry.event().getClass())
        && original.event().bufferId() == entry.event().bufferId();
  }

  private void beginIfDue(OpenQuestion holdup, EventLog log, RecordedEvent entry) {
    switch (holdup) {
      case OpenQuestion.Stuck stuck -> {
        Inspection.setLockListener(locks);
        if (isTimeToLook(entry.nanos())
            && new HangAnalysis(stuck, log, locks).canBeginEarly(question.violation)) {
          endRecording(); // now, because even starting the experiment's thread changes the run
          begin(examine(stuck, log));
        }
      }
      case OpenQuestion.Slow slow -> {
        // Starting any sooner would change who wins the election.
        if (entry.event() instanceof Event.Applied) {
          begin(new SlownessExperiment(slow.threads())::run);
        }
      }
    }
  }

  private boolean isTimeToLook(long nanos) {
    boolean isDue = nanos >= nextLookNanos && nanos + LOOK_INTERVAL_NANOS < question.failureNanos;
    nextLookNanos = isDue ? nanos + LOOK_INTERVAL_NANOS : nextLookNanos;
    return isDue;
  }

  private void takeSnapshot() {
    if (recording != null) {
      return;
    }
    endRecording();
    InspectedThread failing = Inspection.runningThreadOrNull();
    if (failing != null
        && !hasFoundBlamed
        && question.violation.isEmpty()
        && callFinder.isEmpty()) {
      // A check that fails right after a call is probably about that call's result.
      symptom.blamed =
          ThreadSteps.of(failing).recentReturn(Simulation.nanosSinceStart()).orElse(null);
    }
  }

  private void keepSteps(long endNanos) {
    symptom.moments = moments.newestFirst();
    symptom.wrongWrite = recorder.writes.first();
    symptom.changedCommand = commands.find();
    recording = recorder.snapshot(endNanos);
  }

  /** Keeps the steps so far, and where each thread is waiting. */
  private void endRecording() {
    keepSteps(Simulation.nanosSinceStart());
    symptom.lockWaits = locks.waits();
    Predicate<ThreadPosition> stage = question.holdup.map(OpenQuestion::threads).orElse(_ -> false);
    for (InspectedThread thread : Inspection.liveThreads()) {
      thread
          .waitingPosition()
          .map(position -> stage.test(position) ? symptom.stuckThreads : symptom.otherThreads)
          .ifPresent(threads -> ThreadSteps.of(thread).position().ifPresent(threads::add));
    }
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
      symptom.lostWakeup = experiment.run();
      takeSnapshot();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      Inspection.abandonRun();
    }
  }
}
