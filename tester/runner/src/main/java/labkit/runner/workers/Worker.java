package labkit.runner.workers;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.runner.execution.Failure;
import labkit.runner.execution.TestMethod;
import org.apache.commons.lang3.RandomStringUtils;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.ThreadUtils;
import org.jspecify.annotations.Nullable;

/**
 * A process that runs one test after another, as seen by the process that started it. It ends when
 * its input ends, so it does not outlive this process.
 *
 * <p>Threading: one thread runs tasks; {@link #stop} and {@link #close} may be called by any.
 */
public final class Worker implements AutoCloseable {

  /** The worker cannot start, so nothing can be run; the message says why. */
  public static class NotStartedException extends Exception {

    private static final long serialVersionUID = 1;

    NotStartedException(String why) {
      super(why);
    }
  }

  /** The worker has started, but cannot do what the setup asks for. */
  public static final class RefusedException extends NotStartedException {

    private static final long serialVersionUID = 1;

    RefusedException(String why) {
      super(why);
    }
  }

  /**
   * Receives what a worker reports besides its results, on the thread that waits for these. By
   * default, nothing is done with it.
   */
  public interface Listener {

    default void printed(String line) {}

    /** Something failed that belongs to no test. */
    default void failedOutsideTests(Failure failure) {}

    /**
     * A test takes long; called every few seconds.
     *
     * @param doing what the worker does now that the test has failed; empty while the test runs
     */
    default void goesOn(String doing) {}
  }

  /** A line of JSON: asks a worker to run a task, or to stop its test and report the state. */
  record Request(@Nullable Task task, @Nullable Stop stop) {}

  record Stop(Failure why, boolean wantsThreads) {}

  private static final Gson GSON = new Gson();
  private static final int TOKEN_LENGTH = 24;
  private static final int LONGEST_LINE = 4 << 20;
  private static final int REMEMBERED_LINES = 5;
  private static final int LONGEST_REMEMBERED = 400;
  private static final Duration NO_LIMIT = Duration.ofDays(365);
  private static final Duration DYING = Duration.ofSeconds(10);
  private static final Duration ENDING = Duration.ofMinutes(1);

  /** The exit statuses after a signal to all processes of the terminal. */
  private static final Set<Integer> SIGNALLED = Set.of(129, 130, 143);

  private static final int KILLED = 137;

  /**
   * Variables with options for every JVM, which other programs set: an agent or another collector
   * would change what is measured.
   */
  private static final Set<String> JVM_OPTIONS =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final Duration OWN_SIGNAL = Duration.ofMillis(500);

  private final Process process;
  private final Listener listener;
  private final BoundedLines lines;
  private final PrintedLines printed;
  private final SilenceWatch silence;
  private final List<TestMethod> tests;

  /** In front of each message, so that no other output is taken for one. */
  private final String token;

  /** What it has printed besides its messages, such as an error of the JVM. */
  private final List<String> remembered = new ArrayList<>();

  private boolean isSpent;

  /** What it does now that its test has failed; empty while the test runs. */
  private String doing = "";

  /**
   * Waits until the worker can take a task.
   *
   * @param process has been started; its errors must go to its output
   * @param patience after so long without a sign of life it is killed
   */
  public Worker(Process process, WorkerSetup setup, Listener listener, Duration patience)
      throws NotStartedException {
    this.process = process;
    this.listener = listener;
    token = RandomStringUtils.secure().nextAlphanumeric(TOKEN_LENGTH);
    printed = new PrintedLines(listener::printed);
    lines = new BoundedLines(process.getInputStream(), LONGEST_LINE);
    silence = new SilenceWatch(patience, process::destroyForcibly);
    silence.resume();
    say(token);
    say(GSON.toJson(setup));
    tests = awaitReady();
    silence.pause();
  }

  public static Worker start(
      List<String> command, WorkerSetup setup, Listener listener, Duration patience)
      throws NotStartedException {
    return new Worker(startProcess(command), setup, listener, patience);
  }

  /** Starts the process of a worker, which waits for its setup. */
  public static Process startProcess(List<String> command) throws NotStartedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(JVM_OPTIONS);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new NotStartedException("could not start the test process: " + e.getMessage());
    }
  }

  /** A worker in this process, for a debugger, which may halt it for any time. */
  public static Worker inThisProcess(WorkerSetup setup, Listener listener)
      throws NotStartedException {
    try {
      return new Worker(new InProcessWorker(), setup, listener, NO_LIMIT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<TestMethod> awaitReady() throws NotStartedException {
    for (WorkerMessage message = next(); message != null; message = next()) {
      if (message.tests() != null) {
        return message.tests();
      }
      if (message.refusal() != null) {
        throw new RefusedException(message.refusal());
      }
    }
    close();
    String why = silence.isOver ? "it did not respond" : String.join("; ", remembered);
    throw new NotStartedException("could not start the test process: " + why);
  }

  /** All tests that it can run, in the order in which they run. */
  public List<TestMethod> tests() {
    return tests;
  }

  /** Whether it was killed because it gave no sign of life any more. */
  public boolean wasSilent() {
    return silence.isOver;
  }

  public boolean isSpent() {
    return isSpent;
  }

  /** The CPU time that its process and all descendants have used so far. */
  public Duration cpu() {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .map(handle -> handle.info().totalCpuDuration().orElse(Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Whether a user or the kernel has killed it: nothing else gives this status. */
  public boolean wasKilled() {
    return !silence.isOver && status() == KILLED;
  }

  /** Runs a task and waits for its result; empty if the worker has died without one. */
  public Optional<TaskResult> run(Task task) {
    remembered.clear();
    doing = "";
    printed.begin();
    silence.resume();
    say(GSON.toJson(new Request(task, null)));
    for (WorkerMessage message = next(); message != null; message = next()) {
      if (message.result() != null) {
        silence.pause();
        return Optional.of(checked(task, message.result()));
      }
    }
    isSpent = true;
    return Optional.empty();
  }

  private TaskResult checked(Task task, TaskResult result) {
    isSpent = result.kind() == TaskResult.Kind.ENDED;
    if (result.task() == task.number() || (isSpent && result.task() == 0)) {
      return result;
    }
    isSpent = true;
    close();
    return TaskResult.ended(
        task.number(),
        Failure.of(Failure.Kind.PANIC, "the test process returned a result for the wrong run"));
  }

  /** Asks it to stop its task, and to report the state as the result. */
  public void stop(Failure why, boolean wantsThreads) {
    say(GSON.toJson(new Request(null, new Stop(why, wantsThreads))));
  }

  private synchronized void say(String line) {
    try {
      OutputStream to = process.getOutputStream();
      to.write((line + "\n").getBytes(StandardCharsets.UTF_8));
      to.flush();
    } catch (IOException _) {
      // The process has ended, which shows when a result is read.
    }
  }

  /** The next message, after the listener has received its part; null: none will come. */
  private @Nullable WorkerMessage next() {
    try {
      for (String line = lines.next(); line != null; line = lines.next()) {
        silence.sign();
        WorkerMessage message =
            line.startsWith(token) ? WorkerMessage.parse(line.substring(token.length())) : null;
        if (message == null) {
          otherOutput(line);
          continue;
        }
        if (message.printed() != null) {
          listener.printed(message.printed());
        }
        if (message.failure() != null) {
          listener.failedOutsideTests(message.failure());
        }
        if (message.doing() != null) {
          doing = message.doing();
        }
        if (message.isSignOfLife()) {
          listener.goesOn(doing);
        }
        return message;
      }
    } catch (IOException _) {
      // It has ended, or closed what it should not.
    }
    return null;
  }

  // From the JVM itself, a debugger, or code that writes to the file descriptor.
  private void otherOutput(String line) {
    printed.line(line);
    if (remembered.size() < REMEMBERED_LINES && line.chars().anyMatch(Character::isLetter)) {
      remembered.add(StringUtils.abbreviate(line.strip(), LONGEST_REMEMBERED));
    }
  }

  public Failure whyItDied() {
    int status = status();
    if (silence.isOver) {
      return Failure.of(
          Failure.Kind.PANIC,
          "the test process did not respond for %d s of real time and was killed"
              .formatted(silence.patience.toSeconds()));
    }
    if (SIGNALLED.contains(status)) {
      ThreadUtils.sleepQuietly(OWN_SIGNAL); // this process, too, may be about to end
    }
    String output = remembered.isEmpty() ? "" : ": " + String.join("; ", remembered);
    return Failure.of(
        Failure.Kind.PANIC, "the test process died with exit status " + status + output);
  }

  private int status() {
    try {
      if (!process.waitFor(DYING.toMillis(), TimeUnit.MILLISECONDS)) {
        process.destroyForcibly(); // it has closed its output, but goes on
      }
      return process.waitFor();
    } catch (InterruptedException e) {
      throw new IllegalStateException("nobody interrupts this thread", e);
    }
  }

  /** Closes its input, so that it ends by itself, and waits for that. */
  public void end() throws InterruptedException {
    try {
      process.getOutputStream().close();
    } catch (IOException _) {
      // Then it has ended.
    }
    process.waitFor(ENDING.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    silence.end();
    process.destroyForcibly();
  }
}
