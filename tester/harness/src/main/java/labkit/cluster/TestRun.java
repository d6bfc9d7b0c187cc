package labkit.cluster;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import labkit.cluster.environment.ClusterControl;
import labkit.cluster.environment.CrashPoints;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.environment.OtherProcesses;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedRun;
import labkit.events.TestOutput;
import labrpc.NetworkClosedException;
import labrpc.json.PerServer;
import org.jspecify.annotations.Nullable;
import trace.Probe;

/**
 * One test from its start to its verdict.
 *
 * <p>The test's body runs on a thread of its own, so that whatever happens first ends the test: the
 * body returns, a check fails in any thread, an exception ends any thread of the code under test,
 * or the time is up. A body that hangs in a student's code cannot delay the verdict.
 */
public final class TestRun extends ThreadOwner {

  @FunctionalInterface
  public interface Body {
    void run() throws Throwable;
  }

  /** How the reason of a test begins that did not end in time. */
  public static final String OUT_OF_TIME = "test took longer than ";

  /** How long the body may take to end after the test has failed. */
  private static final Duration END_LIMIT = Duration.ofMillis(500);

  final TestTime time = new TestTime(this);
  final HiddenExceptions hidden = new HiddenExceptions();
  private final String testClass;
  private final String name;
  private final RunSettings settings;
  private final Random random;
  private final EventLog events;
  final TestVerdict verdict;
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
  private final Deque<Runnable> atEnd = new ConcurrentLinkedDeque<>();
  private final OtherProcesses otherProcesses = new OtherProcesses();
  private final CrashPoints crashPoints;
  private final ClusterControl control = new ClusterControl();
  private volatile boolean over;
  volatile Optional<String> scriptLine = Optional.empty();

  private TestRun(String testClass, String name, RunSettings settings) {
    this.testClass = testClass;
    this.name = name;
    this.settings = settings;
    random = time.random(settings.seed());
    events = new EventLog(time::nanosSinceStart, settings.traces());
    verdict = new TestVerdict(events, time);
    crashPoints = new CrashPoints(time.hostPause());
  }

  /**
   * Runs a test and returns when it has passed and everything it started has been stopped.
   *
   * @throws Throwable the first failure
   */
  public static void execute(String name, RunSettings settings, Body body) throws Throwable {
    execute("", name, settings, body);
  }

  /**
   * The same for a method of a test class. A server in a process of its own loads that class, which
   * knows the code under test.
   *
   * @throws Throwable the first failure
   */
  public static void execute(String testClass, String name, RunSettings settings, Body body)
      throws Throwable {
    TestRun run = new TestRun(testClass, name, settings);
    run.begin();
    try {
      run.time.run(body);
    } catch (InterruptedException e) { // while all was stopped
      throw CheckFailedError.interrupted(e);
    }
  }

  /** From now on this test gets what servers log, and what threads without an owner do. */
  private void begin() {
    latestTest = this;
    TestOutput.begin();
    UncaughtExceptions.install();
    PerServer.keepIn(
        () -> OWNER.get() instanceof ServerInstance instance ? instance.registered : null);
    Probe.install(new ServerProbe(events, settings.topics()));
    new RecordedRun(name, seed(), events).begin();
  }

  /**
   * The test to which the calling thread belongs.
   *
   * @throws IllegalStateException if it belongs to none
   */
  public static TestRun current() {
    ThreadOwner owner = OWNER.get();
    if (owner == null) {
      throw new IllegalStateException(
          "no test runs on this thread; is the test class annotated with @LabTest?");
    }
    return owner.testRun();
  }

  /**
   * The only source of the kit's random choices in this test, made from the seed; thread-safe. In
   * real time the seed fixes the choices, not which thread draws which.
   */
  public Random random() {
    return random;
  }

  public EventLog events() {
    return events;
  }

  public OtherProcesses otherProcesses() {
    return otherProcesses;
  }

  /** The points at which this test may crash servers. */
  public CrashPoints crashPoints() {
    checkMayAct();
    return crashPoints;
  }

  /**
   * An attack replaces the plan of the test: from now on only the calling thread acts on the
   * cluster, and the test fails only if the service is not safe.
   */
  public void takeOver() {
    control.take();
  }

  /** The attack is over, and has done no harm. */
  public void passAfterAttack() {
    verdict.pass();
  }

  /** Called when a thread acts on the cluster; ends it if an attack has replaced its plan. */
  void checkMayAct() {
    if (control.isTaken() && OWNER.get() == this && !isDecided()) {
      control.check();
    }
  }

  public void step(String what) {
    events.add(new Event.Step(what, Event.StepResult.NONE));
  }

  /** Records a check that has passed. */
  public void passed(String what) {
    events.add(new Event.Step(what, Event.StepResult.OK));
  }

  /** Prints a warning, which does not depend on the verdict; a sweep counts warnings. */
  public void warn(String what) {
    events.warn(what);
    TestOutput.print("warning: " + what);
  }

  /**
   * Records that servers break a rule of the lab. A test that fails names the first one; it does
   * not fail for it, because a solution may have reasons that the rule does not know.
   */
  public void breaksRule(String headline, Integer... servers) {
    events.add(new Event.RuleBroken(headline, List.of(servers)));
  }

  public long seed() {
    return settings.seed();
  }

  /** The name of the test. */
  public String name() {
    return name;
  }

  public RunSettings settings() {
    return settings;
  }

  /** The class of which the test is a method; empty if it is none. */
  public String testClass() {
    return testClass;
  }

  /**
   * Starts a thread of the test, a client for instance. A failure there ends the test.
   *
   * @return completes with what the task returns; never, if the task throws
   */
  public <T extends @Nullable Object> CompletableFuture<T> fork(
      String threadName, Callable<T> task) {
    CompletableFuture<T> result = new CompletableFuture<>();
    start(Thread.ofVirtual(), threadName, () -> result.complete(task.call()));
    return result;
  }

  /** Starts a thread of the test from a thread of a server, with which it would end otherwise. */
  void forkOutside(String threadName, Runnable task) {
    callTest(() -> start(Thread.ofVirtual(), threadName, task::run));
  }

  /**
   * Calls code of the test from the code of a server. A crash of the server does not stop it in the
   * middle, so it may use locks.
   */
  public <T extends @Nullable Object> T callTest(Supplier<T> code) {
    return time.outsideOfServers(code);
  }

  /** Whether the test has passed or failed: then nothing that the body still does counts. */
  boolean isDecided() {
    return verdict.isDecided();
  }

  /** Ends the test with a failure; later ones are consequences and are dropped. */
  public void fail(Throwable failure) {
    if (!control.isTaken() || (failure instanceof CheckFailedError check && check.isUnsafe())) {
      verdict.fail(failure);
    } else if (control.isMine() || OWNER.get() != this) {
      verdict.pass(); // the attack cannot go on; what is left of the plan does not count
    }
  }

  /** Ends the test as {@link CheckFailedError#fatal} does, but lets the calling thread go on. */
  public void fatal(String format, @Nullable Object... args) {
    fail(new CheckFailedError(String.format(format, args)));
  }

  /** Sets the text that precedes the message of any failed check from now on. */
  public void prefixFailures(String prefix) {
    verdict.prefixWith(prefix);
  }

  /** Sets a function that gets the message of any failed check and returns a better one. */
  public void explainFailures(UnaryOperator<String> explanation) {
    verdict.explainWith(explanation);
  }

  @Override
  public TestRun testRun() {
    return this;
  }

  @Override
  public boolean isGone() {
    return over;
  }

  @Override
  public String toString() {
    return name;
  }

  boolean hasStarted(Thread thread) {
    return threads.contains(thread);
  }

  /** Adds an action for the end of the test; the last one that was added runs first. */
  public void atEnd(Runnable action) {
    atEnd.addFirst(action);
  }

  /** Says which line of a script is running, for the report if the test runs out of time. */
  public void setScriptLine(String line) {
    scriptLine = Optional.of(line);
  }

  /** Where the test's own threads are, as {@code at A.java:1, at B.java:2}; or empty. */
  public String places() {
    return ServerThreads.placesOf(this);
  }

  // ---- called by the test's time

  /** Starts the thread on which the test's body runs. */
  Thread startBody(Thread.Builder builder, Body body) {
    return start(
        builder,
        name,
        () -> {
          body.run();
          control.check();
          DataRaces.found().ifPresentOrElse(this::fail, verdict::pass);
        });
  }

  private Thread start(Thread.Builder builder, String threadName, Body body) {
    Thread thread = newThread(builder, threadName, () -> runOrFail(body));
    threads.add(thread);
    thread.start();
    return thread;
  }

  private void runOrFail(Body body) {
    try {
      body.run();
    } catch (NetworkClosedException | ClusterControl.LostError _) {
      // The test is over, or an attack has replaced its plan.
    } catch (InterruptedException e) {
      fail(CheckFailedError.interrupted(e)); // which counts if the test is not over
    } catch (Throwable failure) {
      fail(failure);
    }
  }

  void markOver() {
    over = true;
  }

  void stop(Thread main) throws InterruptedException {
    markOver();
    threads.forEach(Thread::interrupt);
    main.join(END_LIMIT);
    own(() -> {
      atEnd.forEach(Runnable::run);
      return this;
    });
  }
}
