package labkit.workers;

import com.google.gson.Gson;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import labkit.Adaptations;
import labkit.BoundedLineReader;
import labkit.execution.BackgroundMonitors;
import labkit.execution.Failure;
import labkit.execution.FailureText;
import labkit.execution.JUnitTestExecutor;
import labkit.execution.ScriptSupport;
import labkit.execution.SimulatedTestExecutor;
import labkit.execution.SimulationLimits;
import labkit.execution.TestExecutor;
import labkit.execution.TestFinder;
import labkit.execution.TestMethod;
import labkit.logging.DebugLogging;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.Simulation;
import labkit.simulator.Watchdog;
import labkit.simulator.rewriting.StaticState;
import labkit.verdict.Explanations;
import labkit.verdict.ExploredRun;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Worker.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * A worker's main class: reads tasks from stdin and writes results to stdout. {@link Worker} is the
 * other side.
 *
 * <p>It exits when its input closes. It ignores signals, because Ctrl-C reaches the whole process
 * group and the parent handles it.
 */
public final class WorkerMain implements ExitDetector.Listener {

  private static final Gson GSON = new Gson();
  private static final int EXIT_ABORTED = 3;
  private static final int MAX_REQUEST_BYTES = 2 * Worker.MAX_LINE_BYTES; // it may quote a message
  private static final long KEEP_ALIVE_INTERVAL_NANOS = 2_000_000_000L;

  private final BoundedLineReader in;
  private final OutputStream out;
  private final String linePrefix;
  private final BlockingQueue<Worker.Request> requests = new LinkedBlockingQueue<>();
  private volatile @Nullable TaskRunner runner;

  /** Once set, only {@link #abort} may send messages. Guarded by this. */
  private boolean isEnding;

  private WorkerMain(BoundedLineReader in, OutputStream out, String linePrefix) {
    this.in = in;
    this.out = out;
    this.linePrefix = linePrefix;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    InputStream requests = new FileInputStream(FileDescriptor.in);
    WorkerPreloader.runUntilReadable(requests);
    BoundedLineReader in = new BoundedLineReader(requests, MAX_REQUEST_BYTES);
    String linePrefix = in.readLine();
    String setup = in.readLine();
    if (linePrefix != null && setup != null) {
      new WorkerMain(in, new FileOutputStream(FileDescriptor.out), linePrefix)
          .serve(GSON.fromJson(setup, WorkerSetup.class));
    }
  }

  private void serve(WorkerSetup setup) throws InterruptedException {
    System.setIn(InputStream.nullInputStream());
    ExitDetector.install(this);
    CoverageRecorder.start();
    Adaptations _ = Adaptations.current(); // simulated threads cannot read files
    String _ = new WorkerMessage.Printed("").toJson(); // nor should they set up Gson
    try {
      load(setup);
      if (setup.simulation() != null) {
        Duration timeout = Duration.ofMillis(setup.simulation().hangTimeoutMillis());
        Watchdog.start(
            timeout,
            hang -> abort(FailureText.ofFatalError(String.valueOf(hang.getMessage()), hang)));
      }
      Thread.ofPlatform().daemon().name("worker-input").start(this::readRequests);
      Thread.ofPlatform().daemon().name("worker-alive").start(this::sendKeepAlives);
      sendWithUsage(new WorkerMessage.Ready(tests(setup)));
      serveRequests();
    } catch (RefusedException e) {
      sendMessage(new WorkerMessage.Refused(String.valueOf(e.getMessage())));
      ExitDetector.exitUnnoticed(0);
    }
  }

  private void load(WorkerSetup setup) throws RefusedException {
    runner = newRunner(setup, this::sendMessage);
  }

  static TaskRunner newRunner(WorkerSetup setup, Consumer<WorkerMessage> toParent)
      throws RefusedException {
    Explanations explanations = Explanations.load();
    Optional<String> refusal = explanations.prepare(setup);
    if (refusal.isPresent()) {
      throw new RefusedException(refusal.get());
    }
    Class<?> testClass = testClass(setup);
    requireScriptsSupported(setup, testClass);
    DebugLogging.showFor(setup.topics());
    return new TaskRunner(setup, executor(testClass, setup.simulation()), explanations, toParent);
  }

  private TaskRunner runner() {
    return Objects.requireNonNull(runner);
  }

  private void serveRequests() throws InterruptedException, RefusedException {
    try {
      runner().installHandlers();
      while (true) {
        Worker.Request request = requests.take();
        if (request.task() != null) {
          TaskResult result = runner().run(request.task(), this::takeExploredRuns);
          CoverageRecorder.save();
          sendWithUsage(new WorkerMessage.Finished(result));
        } else if (request.switchTo() != null) {
          switchTo(request.switchTo());
        } else if (request.exploredRun() == null) { // otherwise the help has come too late
          sendWithUsage(new WorkerMessage.InitializerOrder(initializerOrder()));
        }
      }
    } catch (RuntimeException | Error e) { // otherwise the parent would wait forever
      abort(FailureText.ofFatalError("internal error in the lab kit: " + e, e));
    }
  }

  /** No other requests arrive during a task. */
  private List<ExploredRun> takeExploredRuns() {
    List<Worker.Request> arrived = new ArrayList<>();
    requests.drainTo(arrived);
    return arrived.stream().map(it -> GSON.fromJson(it.exploredRun(), ExploredRun.class)).toList();
  }

  /** The classes that each run reinitializes; empty if that would not reset all static state. */
  private List<String> initializerOrder() {
    return runner().staticState().map(StaticState::order).orElse(List.of());
  }

  /**
   * Loads another lab's tests, and adopts the initializer order that a fresh JVM would have. Throws
   * if static state from the earlier tests could carry over.
   */
  private void switchTo(Worker.Switch next) throws RefusedException {
    boolean wasResettable = !initializerOrder().isEmpty();
    load(next.setup());
    runner().installHandlers();
    if (!wasResettable
        || runner().staticState().filter(it -> it.tryAdoptOrder(next.freshOrder())).isEmpty()) {
      throw new RefusedException("the earlier tests could affect these");
    }
    sendWithUsage(new WorkerMessage.Ready(tests(next.setup())));
  }

  private static TestExecutor executor(Class<?> testClass, @Nullable SimulationSetup simulation)
      throws RefusedException {
    if (simulation == null) {
      BackgroundMonitors.install();
      return new JUnitTestExecutor(testClass);
    }
    if (!Simulation.isAvailable()) {
      throw new RefusedException(
          "-sim: this JVM is not set up for simulation; start it with @build/sim.args");
    }
    Optional<String> problem =
        Simulation.raceDetectionOffReason()
            .filter(_ -> simulation.raceDetection() != WorkerSetup.RaceDetection.OFF)
            .map(reason -> "-race: " + reason)
            .or(() -> SimulationLimits.firstObstacle(testClass));
    if (problem.isPresent()) {
      throw new RefusedException(problem.get());
    }
    return new SimulatedTestExecutor(testClass, simulation.options(), simulation.runs());
  }

  private static void requireScriptsSupported(WorkerSetup setup, Class<?> testClass)
      throws RefusedException {
    try {
      for (ScriptFile script : setup.scripts()) {
        ScriptSupport.requireSupported(script, testClass);
      }
    } catch (ScriptException e) {
      throw new RefusedException(String.valueOf(e.getMessage()));
    }
  }

  private static List<TestMethod> tests(WorkerSetup setup) throws RefusedException {
    Class<?> testClass = testClass(setup);
    if (!setup.scripts().isEmpty()) {
      return setup.scripts().stream()
          .map(script -> new TestMethod(testClass.getPackageName(), script.testName(), null))
          .toList();
    }
    boolean isRealTime = setup.simulation() == null;
    return TestFinder.withQuickTestsFirst(
        testClass,
        isRealTime ? TestFinder.forRealTime(testClass) : TestFinder.forSimulation(testClass));
  }

  private static Class<?> testClass(WorkerSetup setup) throws RefusedException {
    try {
      return Class.forName(setup.testClass(), false, WorkerMain.class.getClassLoader());
    } catch (ClassNotFoundException | NoClassDefFoundError _) {
      throw new RefusedException(
          "cannot find test class '" + setup.testClass() + "' on the class path");
    }
  }

  /** Runs on its own thread, so that a stop request or end of input is noticed during a test. */
  private void readRequests() {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        Worker.Request request = GSON.fromJson(line, Worker.Request.class);
        if (request.stop() == null) {
          requests.add(request);
        } else {
          abort(request.stop());
        }
      }
    } catch (IOException _) {
      // The parent has exited.
    }
    ExitDetector.exitUnnoticed(0);
  }

  private void sendKeepAlives() {
    while (true) {
      LockSupport.parkNanos(KEEP_ALIVE_INTERVAL_NANOS);
      Thread.interrupted(); // some solutions interrupt all threads that they find
      sendWithUsage(new WorkerMessage.KeepAlive());
    }
  }

  /** Not for the messages that a test's own threads send, which must not measure anything. */
  private void sendWithUsage(WorkerMessage message) {
    sendUnlessEnding(message.toJson(usage()));
  }

  private static WorkerMessage.Usage usage() {
    return new WorkerMessage.Usage(
        OwnCpuTime.used().toMillis(), Runtime.getRuntime().totalMemory() >> 20);
  }

  private synchronized void sendMessage(WorkerMessage message) {
    sendUnlessEnding(message.toJson());
  }

  private synchronized void sendUnlessEnding(String json) {
    if (!isEnding) {
      send(json);
    }
  }

  /** Writes and flushes a whole message, so that it survives a crash. */
  private synchronized void send(String json) {
    try {
      out.write((linePrefix + json + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException _) { // the parent has exited
      ExitDetector.exitUnnoticed(EXIT_ABORTED);
    }
  }

  @Override
  public void exitCalled(String call, Throwable stack) {
    TaskRunner taskRunner = runner;
    String when = taskRunner == null ? "" : taskRunner.describeRunningTest();
    abort(FailureText.ofFatalError(call + " was called by the code under test" + when, stack));
  }

  @Override
  public void signalReceived(int status, String name) {
    while (true) { // returning would let the JVM exit
      LockSupport.park(this);
    }
  }

  @Override
  public void shuttingDown() {
    abort(Failure.of(Failure.Kind.PANIC, "the process exited unexpectedly"));
  }

  private void abort(Failure reason) {
    abort(new Worker.Stop(reason, /* wantsThreadDump= */ false));
  }

  private void abort(Worker.Stop stop) {
    synchronized (this) {
      isEnding = true; // discard the result of a task that finishes from now on
    }
    TaskRunner taskRunner = runner;
    TaskResult result =
        Simulation.whileHalted(() ->
            taskRunner == null
                ? TaskResult.workerExited(/* task= */ 0, stop.reason())
                : taskRunner.abort(stop, message -> send(message.toJson())));
    CoverageRecorder.save();
    synchronized (this) {
      send(new WorkerMessage.Finished(result).toJson(usage()));
      ExitDetector.exitUnnoticed(EXIT_ABORTED);
    }
  }
}
