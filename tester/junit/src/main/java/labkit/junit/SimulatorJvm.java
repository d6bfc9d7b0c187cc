package labkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that runs one job at a time, and is kept for later tests. It exits when its standard input
 * closes, so it does not outlive this JVM even if this one is killed.
 */
final class SimulatorJvm {

  private static final Map<JvmCommand, Queue<SimulatorJvm>> IDLE = new ConcurrentHashMap<>();

  private final Process process;
  private final ObjectOutputStream jobs;

  /**
   * Its output, then an empty element. Unlike the pipe, a queue lets {@code @Timeout} interrupt.
   */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  private SimulatorJvm(JvmCommand command) throws IOException {
    process = command.start();
    jobs = new ObjectOutputStream(process.getOutputStream());
    Thread.ofPlatform().daemon().name("simulator-output").start(this::readOutput);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
  }

  static Verdict run(JvmCommand command, Job job) throws Exception {
    Queue<SimulatorJvm> idle = IDLE.computeIfAbsent(command, _ -> new ConcurrentLinkedQueue<>());
    idle.removeIf(jvm -> !jvm.process.isAlive());
    SimulatorJvm jvm = idle.poll();
    if (jvm == null) {
      if (command.waitsForDebugger()) {
        System.out.println("The simulator is waiting for you to attach a debugger to this port:");
      }
      jvm = new SimulatorJvm(command);
    }
    boolean isReusable = false;
    try {
      Verdict verdict = jvm.execute(job);
      isReusable = verdict.isJvmReusable();
      return verdict;
    } finally {
      if (isReusable) {
        idle.add(jvm);
      } else {
        jvm.stop();
      }
    }
  }

  private Verdict execute(Job job) throws Exception {
    try {
      jobs.writeObject(job);
      jobs.flush();
    } catch (IOException _) {
      // The JVM failed to start, and its output says why.
    }
    String last = "";
    for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
      String[] parts = line.get().split(Verdict.MARKER, 2);
      if (parts.length == 1 || !parts[0].isEmpty()) {
        last = parts[0];
        System.out.println(last);
      }
      if (parts.length == 2) {
        byte[] bytes = Base64.getDecoder().decode(parts[1]);
        return (Verdict) new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
      }
    }
    throw new IllegalStateException(
        "the simulator's JVM exited with status " + process.waitFor() + ": " + last);
  }

  private void readOutput() {
    try {
      process.inputReader(UTF_8).lines().map(Optional::of).forEach(lines::add);
    } catch (UncheckedIOException _) {
      // Stopping the process has closed the pipe.
    } finally {
      lines.add(Optional.empty());
    }
  }

  /** Gives the JVM a moment to exit normally, so that it deletes its temporary files. */
  private void stop() {
    try {
      process.destroy();
      process.waitFor(2, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly();
    }
  }
}
