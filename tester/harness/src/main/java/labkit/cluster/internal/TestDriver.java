package labkit.cluster.internal;

import codec.json.PerServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import labkit.cluster.CheckFailedError;
import labkit.cluster.environment.ClusterControl;
import labkit.cluster.environment.CommonPoolWatch;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.environment.StallWatch;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.Notice;
import labkit.events.RecordedRun;
import labkit.events.TestOutput;
import labkit.events.TraceLevel;
import labkit.simulator.Simulation;
import labkit.simulator.ThreadPositions;
import labrpc.NetworkClosedException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.function.Executable;
import trace.Probe;

/**
 * Drives a test in real or virtual time: runs it, awaits the verdict, cleans up and reports.
 *
 * <p>Threading: any thread, but {@link #run} is called once.
 */
public final class TestDriver {

  private final RunParts parts;
  private final EventLog events;
  private final RunMode mode;

  private volatile Optional<String> scriptLine = Optional.empty();

  public TestDriver(RunParts parts) {
    this.parts = parts;
    events = parts.events();
    mode = parts.mode();
  }

  public void setScriptLine(String line) {
    scriptLine = Optional.of(line);
  }

  /** Runs the test's body, cleans up, and throws the first failure, if any. */
  public void run(Executable body) throws Throwable {
    begin();
    if (mode.isSimulated) {
      runSimulated(body);
    } else {
      runInRealTime(body);
    }
  }

  /** Starts one of the test's threads. Its failure fails the test. */
  public Thread fork(Thread.Builder builder, String threadName, Executable task) {
    return parts.threads().start(builder, threadName, () -> runOrFail(task));
  }

  private Thread startBody(Thread.Builder builder, Executable body) {
    return fork(
        builder,
        parts.name(),
        () -> {
          body.execute();
          parts.control().checkHeld(); // throws if targeted fault injection has taken over
          DataRaces.found().ifPresentOrElse(parts.verdict()::fail, parts.verdict()::pass);
        });
  }

  private void runOrFail(Executable task) {
    try {
      task.execute();
    } catch (NetworkClosedException | ClusterControl.LostError _) {
      // The test is over, or targeted fault injection has taken over.
    } catch (InterruptedException e) {
      parts.verdict().fail(CheckFailedError.interrupted(e)); // ignored if the test is over
    } catch (Throwable failure) {
      parts.verdict().fail(failure);
    }
  }

  /** Routes the servers' log messages, and the failures of unowned threads, to this test. */
  private void begin() {
    Ownership.latestTest = parts.owner();
    TestOutput.begin();
    UncaughtExceptions.install();
    // Gives each server instance its own set of registered codec types.
    PerServer.keepIn(() ->
        Ownership.currentOwner() instanceof ServerInstance instance ? instance.codecTypes : null);
    Probe.install(new ServerProbe(events, parts.settings().topics(), /* instance= */ null));
    new RecordedRun(parts.name(), parts.settings().seed(), events).begin();
  }

  private void runInRealTime(Executable body) throws Throwable {
    try (StallWatch stalls = new StallWatch();
        CommonPoolWatch commonPool = new CommonPoolWatch(ForkJoinPool.commonPool());
        DeadlockWatch _ = new DeadlockWatch(parts, DeadlockWatch.PERIOD)) {
      // Use a platform thread, so that spinning virtual threads cannot starve it.
      Thread bodyThread = startBody(Thread.ofPlatform().daemon(), body);
      Throwable failure;
      try (ProgressWatch _ = new ProgressWatch(parts, bodyThread, ProgressWatch.PERIOD)) {
        failure = awaitVerdict(bodyThread);
      }
      if (failure != null) {
        DeadlockWatch.findAfterFailure(parts).stream()
            .flatMap(found -> found.lines().stream())
            .forEach(TestOutput::print);
        parts.otherProcesses().notes().forEach(TestOutput::print);
      }
      parts.threads().stop(bodyThread);
      warnOfLeakedThreads();
      printSwallowedExceptions(failure);
      if (failure != null) {
        stalls.notes().forEach(TestOutput::print);
        commonPool.note().ifPresent(TestOutput::print);
        throw failure;
      }
    }
  }

  /** A failed run needs no cleanup, because the rest of the simulation never runs again. */
  private void runSimulated(Executable body) throws Throwable {
    events.add(new Event.Step("schedule: " + Simulation.describeSchedule(), Event.StepResult.NONE));
    if (parts.settings().traces() == TraceLevel.FULL) {
      ThreadPositions.observeExpiredWaits(events.diagnosis()::onWaitExpired);
    }
    Thread bodyThread = startBody(Thread.ofVirtual(), body);
    Throwable failure = awaitVerdict(bodyThread);
    if (failure != null) {
      mode.beginFailureOutput();
    }
    warnOf("", Simulation.warnings());
    if (failure == null) {
      failure = stopSimulated(bodyThread);
    } else if (!(failure instanceof DataRaces)) {
      DataRaces.found().ifPresent(failure::addSuppressed);
    }
    parts.threads().markOver();
    printSwallowedExceptions(failure);
    if (failure != null) {
      Optional<Event.Warned> named =
          failure instanceof CheckFailedError ? mode.blamed() : Optional.empty();
      Simulation.blockers().stream()
          .filter(_ -> parts.verdict().mayBeHang())
          .filter(it -> !mode.isDeadlockBlamed() && !named.equals(Optional.of(it)))
          .forEach(finding -> TestOutput.print("note: " + finding.summary().text()));
      throw failure;
    }
  }

  /** Stops the servers after a pass, which may reveal more bugs. Returns any data races found. */
  private @Nullable Throwable stopSimulated(Thread bodyThread) throws InterruptedException {
    Simulation.markEndOfTest(); // cleanup does not count toward the test's duration
    boolean wasDeadlocked = !deadlockWarnings().isEmpty();
    parts.threads().stop(bodyThread);
    if (!wasDeadlocked) {
      warnOf("after kill(): ", deadlockWarnings());
      warnOfLeakedThreads();
    }
    return DataRaces.found().orElse(null);
  }

  /** Waits for the test to pass or fail. Returns null if it passed. */
  private @Nullable Throwable awaitVerdict(Thread bodyThread) {
    return parts.verdict().await(parts.settings().limit(), () -> timeoutFailure(bodyThread));
  }

  /** A failure that says what the test was waiting for, and where all its threads are. */
  private Throwable timeoutFailure(Thread bodyThread) {
    StackTraceElement[] frames = bodyThread.getStackTrace();
    mode.beginFailureOutput();
    Optional<String> stuckReason = mode.blameDeadlockIfAny(events);
    Optional<String> blockedOn = stuckReason.or(events.diagnosis()::describeBlockedClient);
    if (blockedOn.isEmpty()) {
      events.diagnosis().ranker().setFailureHarm(Harm.TIME); // nothing is stuck, so blame slowness
    }
    String locations = ServerThreads.testThreadLocations(parts);
    String why =
        blockedOn
            .or(() -> scriptLine.map("the limit stopped the script at %s"::formatted))
            .orElse(locations.isEmpty() ? "" : "its threads are" + locations);
    List<String> lines = new ArrayList<>();
    lines.add(
        "test took longer than %d seconds%s"
            .formatted(parts.settings().limit().toSeconds(), why.isEmpty() ? "" : "; " + why));
    List<String> threads = new ArrayList<>(parts.otherProcesses().describe());
    // An account of the stage that has stopped lists the threads that matter.
    if (stuckReason.isPresent() || events.diagnosis().account(List.of()).isEmpty()) {
      threads.addAll(0, ServerThreads.describeWaiting(parts.owner()));
    }
    if (!mode.isDeadlockBlamed() && !threads.isEmpty()) {
      lines.add("where the threads are now:");
      threads.forEach(line -> lines.add("  " + line));
    }
    return CheckFailedError.outOfTime(String.join("\n", lines), frames).withGist("time limit");
  }

  private void warnOfLeakedThreads() throws InterruptedException {
    for (String server : ServerThreads.describeLeaked(parts.owner())) {
      parts.tell(
          Notice.warning("threads are still running after kill(): " + server)
              .withTopic("LEAKED_THREADS"));
    }
  }

  private void printSwallowedExceptions(@Nullable Throwable failure) {
    parts.hiddenExceptions().notes(failure).forEach(parts::tell);
  }

  private static List<Event.Warned> deadlockWarnings() {
    return Simulation.warnings().stream()
        .filter(finding -> finding.kind() == Event.Warning.DEADLOCK)
        .toList();
  }

  private void warnOf(String prefix, List<Event.Warned> findings) {
    for (Event.Warned finding : findings) {
      parts.tell(
          Notice.warning(prefix + finding.summary().text()).withTopic(finding.kind().name()));
      finding.details().forEach(detail -> TestOutput.print("    " + detail.text()));
    }
  }
}
