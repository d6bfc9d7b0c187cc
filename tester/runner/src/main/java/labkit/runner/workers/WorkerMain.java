package labkit.runner.workers;

import com.google.gson.Gson;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureText;
import labkit.runner.execution.JUnitTestExecutor;
import labkit.runner.execution.ScriptRunner;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.runner.execution.TestClasses;
import labkit.runner.execution.TestExecutor;
import labkit.runner.execution.TestMethod;
import labkit.runner.workers.Worker.RefusedException;
import labkit.runner.workers.WorkerSetup.SimulationSetup;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.Simulation;
import labkit.simulator.Watchdog;
import org.jspecify.annotations.Nullable;

/**
 * The main class of a worker: runs the tasks that it reads, and writes their results. {@link
 * Worker} is the other side.
 *
 * <p>It ends with its input. A signal does not end it: if one is sent to all processes of a
 * terminal, the process that waits for the results handles it.
 */
public final class WorkerMain implements ExitWatch.Listener {

  private static final Gson GSON = new Gson();
  private static final int EXITED = 3;
  private static final int LONGEST_REQUEST = 1 << 20;
  private static final long NANOS_BETWEEN_SIGNS_OF_LIFE = 2_000_000_000L;

  private final BoundedLines in;
  private final OutputStream out;
  private final String token;
  private final WorkerSetup setup;
  private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
  private volatile @Nullable TaskRunner runner;

  /** Only the last message is still to be written. Guarded by this. */
  private boolean isEnding;

  private WorkerMain(BoundedLines in, OutputStream out, String token, WorkerSetup setup) {
    this.in = in;
    this.out = out;
    this.token = token;
    this.setup = setup;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    serve(new FileInputStream(FileDescriptor.in), new FileOutputStream(FileDescriptor.out));
  }

  /** Reads a token, a setup, and requests; does not return before the process ends. */
  static void serve(InputStream from, OutputStream to) throws IOException, InterruptedException {
    BoundedLines in = new BoundedLines(from, LONGEST_REQUEST);
    String token = in.next();
    String setup = in.next();
    if (token != null && setup != null) {
      new WorkerMain(in, to, token, GSON.fromJson(setup, WorkerSetup.class)).serve();
    }
  }

  private void serve() throws InterruptedException {
    System.setIn(InputStream.nullInputStream());
    ExitWatch.start(this);
    Class<?> testClass;
    TestExecutor executor;
    try {
      testClass = testClass();
      requireScriptsFor(testClass);
      executor = executor(testClass, setup.simulation());
    } catch (RefusedException e) {
      write(WorkerMessage.refused(String.valueOf(e.getMessage())));
      Runtime.getRuntime().halt(0);
      return;
    }
    TaskRunner taskRunner = new TaskRunner(setup, executor, this::write);
    runner = taskRunner;
    if (setup.simulation() != null) {
      Duration patience = Duration.ofMillis(setup.simulation().patienceMillis());
      Watchdog.start(
          patience, hang -> end(FailureText.ofEnd(String.valueOf(hang.getMessage()), hang)));
    }
    Thread.ofPlatform().daemon().name("worker-input").start(this::read);
    Thread.ofPlatform().daemon().name("worker-alive").start(this::giveSignsOfLife);
    write(WorkerMessage.ready(tests(testClass, executor)));
    try {
      taskRunner.takeOver();
      while (true) {
        write(WorkerMessage.result(taskRunner.run(tasks.take())));
      }
    } catch (RuntimeException | Error e) { // without this, the other side would wait
      end(FailureText.ofEnd("internal error in the lab kit: " + e, e));
    }
  }

  private static TestExecutor executor(Class<?> testClass, @Nullable SimulationSetup simulation)
      throws RefusedException {
    if (simulation == null) {
      return new JUnitTestExecutor(testClass);
    }
    if (!Simulation.isAvailable()) {
      throw new RefusedException(
          "-sim: this JVM is not set up for simulation; start it with @build/sim.args");
    }
    Optional<String> problem =
        (simulation.races() == WorkerSetup.Races.IGNORED
                ? Optional.<String>empty()
                : Simulation.whyNoRaces().map(why -> "-race: " + why))
            .or(() -> TestClasses.whyNotSimulated(testClass));
    if (problem.isPresent()) {
      throw new RefusedException(problem.get());
    }
    return new SimulatedTestExecutor(testClass, simulation.options(), simulation.runs());
  }

  /** Checks that the lab can run the scripts, if there are some. */
  private void requireScriptsFor(Class<?> testClass) throws RefusedException {
    try {
      for (ScriptFile script : setup.scripts()) {
        ScriptRunner.requireKnown(script, testClass);
      }
    } catch (ScriptException e) {
      throw new RefusedException(String.valueOf(e.getMessage()));
    }
  }

  private List<TestMethod> tests(Class<?> testClass, TestExecutor executor) {
    return setup.scripts().isEmpty()
        ? TestClasses.quickFirst(testClass, executor.tests())
        : setup.scripts().stream()
            .map(script -> new TestMethod(testClass.getPackageName(), script.test(), null))
            .toList();
  }

  private Class<?> testClass() throws RefusedException {
    try {
      return Class.forName(setup.testClass(), false, WorkerMain.class.getClassLoader());
    } catch (ClassNotFoundException | NoClassDefFoundError _) {
      throw new RefusedException(
          "cannot find test class '" + setup.testClass() + "' on the class path");
    }
  }

  /** Reads on a thread of its own, so that it notices the end of the input while a test runs. */
  private void read() {
    try {
      for (String line = in.next(); line != null; line = in.next()) {
        Worker.Request request = GSON.fromJson(line, Worker.Request.class);
        if (request.task() != null) {
          tasks.add(request.task());
        } else if (request.stop() != null) {
          end(request.stop());
        }
      }
    } catch (IOException _) {
      // As at the end of the input: the other side has ended.
    }
    Runtime.getRuntime().halt(0);
  }

  private void giveSignsOfLife() {
    while (true) {
      LockSupport.parkNanos(NANOS_BETWEEN_SIGNS_OF_LIFE);
      Thread.interrupted(); // some solutions interrupt all threads that they find
      write(WorkerMessage.SIGN_OF_LIFE);
    }
  }

  private synchronized void write(WorkerMessage message) {
    if (!isEnding) {
      send(message);
    }
  }

  /** Writes the message as a whole, so that it survives a sudden end of the process. */
  private synchronized void send(WorkerMessage message) {
    try {
      out.write((token + message.toJson() + "\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    } catch (IOException _) { // the other side has ended
      Runtime.getRuntime().halt(EXITED);
    }
  }

  @Override
  public void exitCalled(String call, Throwable stack) {
    TaskRunner taskRunner = runner;
    String when = taskRunner == null ? "" : taskRunner.during();
    end(FailureText.ofEnd(call + " was called by the code under test" + when, stack));
  }

  @Override
  public void signalled(int status, String name) {
    while (true) {
      LockSupport.park(this);
    }
  }

  @Override
  public void ending() {
    end(Failure.of(Failure.Kind.PANIC, "the process exited unexpectedly"));
  }

  private void end(Failure why) {
    end(new Worker.Stop(why, false));
  }

  private void end(Worker.Stop stop) {
    synchronized (this) {
      isEnding = true; // the result of a task that ends meanwhile is too late
    }
    TaskRunner taskRunner = runner;
    TaskResult result =
        Simulation.whileHalted(() ->
            taskRunner == null
                ? TaskResult.ended(0, stop.why())
                : taskRunner.cutShort(stop, line -> send(WorkerMessage.printed(line))));
    synchronized (this) {
      send(WorkerMessage.result(result));
      Runtime.getRuntime().halt(EXITED);
    }
  }
}
