package labkit.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A child JVM that simulates one job (a test method) at a time, and is kept for later tests. It
 * exits when its standard input closes, so it does not outlive this JVM even if this one is killed.
 */
final class SimulatorJvm {

  private static final Map<JvmCommand, Queue<SimulatorJvm>> IDLE = new ConcurrentHashMap<>();

  private final Process process;
  private final ObjectOutputStream jobs;

  private SimulatorJvm(JvmCommand command) throws IOException {
    process = command.start();
    jobs = new ObjectOutputStream(process.getOutputStream());
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop));
  }

  static Verdict run(JvmCommand command, Job job) throws Exception {
    Queue<SimulatorJvm> idle = IDLE.computeIfAbsent(command, _ -> new ConcurrentLinkedQueue<>());
    idle.removeIf(jvm -> !jvm.process.isAlive());
    SimulatorJvm reused = idle.poll();
    SimulatorJvm jvm = reused == null ? new SimulatorJvm(command) : reused;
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
    String lastOutput = "";
    for (String line = readLine(); line != null; line = readLine()) {
      // The verdict shares its line with any output that did not end in a newline.
      String[] parts = line.split(Verdict.MARKER, 2);
      if (parts.length == 1 || !parts[0].isEmpty()) {
        lastOutput = parts[0];
        System.out.println(lastOutput);
      }
      if (parts.length == 2) {
        byte[] bytes = Base64.getDecoder().decode(parts[1]);
        return (Verdict) new ObjectInputStream(new ByteArrayInputStream(bytes)).readObject();
      }
    }
    throw new IllegalStateException(
        "the simulator's JVM exited with status " + process.waitFor() + ": " + lastOutput);
  }

  /** Reads on another thread, because {@code @Timeout} cannot interrupt a read from a pipe. */
  private @Nullable String readLine() throws Exception {
    FutureTask<@Nullable String> line = new FutureTask<>(process.inputReader(UTF_8)::readLine);
    Thread.startVirtualThread(line);
    return line.get();
  }

  /** Gives the JVM a moment to exit normally, so that it deletes its temporary files. */
  private void stop() {
    process.destroy();
    process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join().destroyForcibly();
  }
}
