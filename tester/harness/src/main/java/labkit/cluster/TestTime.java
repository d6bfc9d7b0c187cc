package labkit.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.cluster.TestRun.Body;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.environment.OpenRpcs;
import labkit.cluster.environment.StallWatch;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.TestOutput;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import org.jspecify.annotations.Nullable;

/**
 * The time in which a test runs, real or virtual, and all that differs for that reason.
 *
 * <p>Threading: any thread, but {@link #run} is called once.
 */
final class TestTime {

  private final TestRun test;
  private final boolean isVirtual = Simulation.isRunning();
  private final long start = isVirtual ? 0 : System.nanoTime();

  /** The RPCs that are under way. The simulator counts them itself. */
  final Optional<OpenRpcs> openRpcs = isVirtual ? Optional.empty() : Optional.of(new OpenRpcs());

  TestTime(TestRun test) {
    this.test = test;
  }

  /** Nanoseconds since the test began, unaffected by any simulated server's clock skew. */
  long nanosSinceStart() {
    return isVirtual ? Simulation.nanosSinceStart() : System.nanoTime() - start;
  }

  Random random(long seed) {
    return isVirtual ? Simulation.numbersByThread() : new Random(seed);
  }

  /**
   * Pauses the server of the calling thread, and returns what resumes it. Does nothing in real
   * time, where only the calling thread can wait.
   */
  Supplier<Runnable> hostPause() {
    return isVirtual ? SimulatedHost::standStill : () -> () -> {};
  }

  /** Calls code that no crash of the calling thread's server stops, nor the threads it starts. */
  <T extends @Nullable Object> T outsideOfServers(Supplier<T> code) {
    return isVirtual ? SimulatedHost.outside(code) : code.get();
  }

  /**
   * A test has failed: what is printed from now on explains that. In simulation, it is printed only
   * if no other run shows the same failure in a simpler way.
   */
  void explainFailure() {
    if (isVirtual) {
      TestOutput.explainFailure();
    }
  }

  /**
   * Says which threads wait for each other; the failure must name them. In real time, {@link
   * DeadlockWatch} looks for that.
   */
  Optional<String> deadlock() {
    Optional<String> found =
        isVirtual ? Simulation.standstill().map(why -> why.what().text()) : Optional.empty();
    found.ifPresent(_ -> test.events().namesThreads());
    return found;
  }

  /** Findings that do not depend on the verdict. */
  List<Event.Warned> warnings() {
    return isVirtual
        ? Stream.concat(Simulation.findings().stream(), DataRaces.warnings().stream()).toList()
        : List.of();
  }

  /**
   * Runs the body of a test, then stops what has to be stopped.
   *
   * @throws Throwable the first failure
   */
  void run(Body body) throws Throwable {
    if (isVirtual) {
      runSimulated(body);
    } else {
      runInRealTime(body);
    }
  }

  private void runInRealTime(Body body) throws Throwable {
    try (StallWatch stalls = new StallWatch();
        DeadlockWatch _ = new DeadlockWatch(test)) {
      // A platform thread: virtual ones that never block must not keep it from running.
      Thread main = test.startBody(Thread.ofPlatform().daemon(), body);
      Throwable failure = awaitVerdict(main);
      if (failure != null) {
        DeadlockWatch.atTheEndOf(test).stream()
            .flatMap(found -> found.lines().stream())
            .forEach(TestOutput::print);
        test.otherProcesses().notes().forEach(TestOutput::print);
      }
      test.stop(main);
      ServerThreads.warnOfSurvivors(test);
      printNotes(failure);
      if (failure != null) {
        stalls.notes().forEach(TestOutput::print);
        throw failure;
      }
    }
  }

  /** After a failure nothing must be stopped: the rest of the simulation never runs again. */
  private void runSimulated(Body body) throws Throwable {
    test.step("schedule: " + Simulation.schedule());
    Thread main = test.startBody(Thread.ofVirtual(), body);
    Throwable failure = awaitVerdict(main);
    if (failure != null) {
      explainFailure();
    }
    print("", Simulation.findings());
    if (failure == null) {
      failure = stopSimulated(main);
    } else if (!(failure instanceof DataRaces)) {
      DataRaces.found().ifPresent(failure::addSuppressed);
    }
    test.markOver();
    printNotes(failure);
    if (failure != null) {
      Simulation.inDemand().forEach(finding -> TestOutput.print("note: " + finding.what().text()));
      throw failure;
    }
  }

  /** Stops all after a test that has passed. This calls kill(), which may show mistakes, too. */
  private @Nullable Throwable stopSimulated(Thread main) throws InterruptedException {
    Simulation.stopClock();
    boolean wasDeadlocked = !deadlocks().isEmpty();
    test.stop(main);
    if (!wasDeadlocked) {
      print("after kill(): ", deadlocks());
      ServerThreads.warnOfSurvivors(test);
    }
    return DataRaces.found().orElse(null);
  }

  /** Waits until the test has passed, which gives null, or has failed. */
  private @Nullable Throwable awaitVerdict(Thread main) {
    return test.verdict.await(test.settings().limit(), () -> tookTooLong(main));
  }

  /** Says first which client waits for what, or where the test's threads are; then all threads. */
  private Throwable tookTooLong(Thread main) {
    StackTraceElement[] frames = main.getStackTrace();
    explainFailure();
    Optional<String> deadlock = deadlock();
    Optional<String> waits = deadlock.or(test.events()::whoWaits);
    if (waits.isEmpty()) {
      test.events().shows(Harm.TIME); // nobody waits for long, so all may only be slow
    }
    String places = test.places();
    String why =
        waits
            .or(() -> test.scriptLine.map("the limit stopped the script at %s"::formatted))
            .orElse(places.isEmpty() ? "" : "its threads are" + places);
    List<String> lines = new ArrayList<>();
    lines.add(
        (TestRun.OUT_OF_TIME + "%d seconds%s")
            .formatted(test.settings().limit().toSeconds(), why.isEmpty() ? "" : "; " + why));
    lines.add("where the threads are now:");
    Stream.concat(
            ServerThreads.describeWaiting(test).stream(), test.otherProcesses().describe().stream())
        .forEach(line -> lines.add("  " + line));
    return CheckFailedError.outOfTime(String.join("\n", lines), frames);
  }

  /** Prints which exceptions the solution may have hidden; a sweep counts these lines. */
  private void printNotes(@Nullable Throwable failure) {
    for (String note : test.hidden.notes(failure)) {
      test.events().warn(note);
      TestOutput.print(note);
    }
  }

  private static List<Event.Warned> deadlocks() {
    return Simulation.findings().stream()
        .filter(finding -> finding.kind() == Event.Warning.DEADLOCK)
        .toList();
  }

  private void print(String prefix, List<Event.Warned> findings) {
    for (Event.Warned finding : findings) {
      test.warn(prefix + finding.what().text());
      finding.details().forEach(detail -> TestOutput.print("    " + detail.text()));
    }
  }
}
