package labkit.processes;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.io.function.Uncheck;

/**
 * The OS process of a {@link Node}, which runs a server or clients. Messages (frames) travel over
 * its stdin and stdout. Thread-safe.
 */
public final class NodeProcess {

  private static final int MAX_QUEUED_BYTES = 4 * Frame.MAX_BYTES;
  private static final int EXIT_WAIT_MS = 2_000;

  /**
   * Starts every process from one long-lived thread, because some sandboxes kill a process when the
   * thread that started it exits.
   */
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(unownedThreads("starts nodes"));

  /** Runs the {@link #onExit} actions, which replace exited nodes. */
  private static final ExecutorService REPLACER =
      Executors.newSingleThreadExecutor(unownedThreads("replaces nodes"));

  private final Process process;
  private final ErrorOutput errorOutput;

  /** Writes frames in the background, so that a node that stops reading blocks no caller. */
  private final ExecutorService writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          unownedThreads("writes to a node"),
          new DiscardPolicy());

  private final AtomicInteger queuedBytes = new AtomicInteger();
  private volatile boolean wasOpened;
  private volatile Runnable onInputStalled = () -> {};
  private volatile Consumer<String> lineReceiver = line -> System.out.println("a node: " + line);

  /** These must not outlive the node or keep its output open. Misses orphans. Guarded by this. */
  private final Set<ProcessHandle> descendants = new HashSet<>();

  /** Whether the node has started a process. If not, the slow search for descendants is skipped. */
  private boolean hasChildren;

  /** Creates threads that belong to no test or server, so that no crash interrupts them. */
  private static ThreadFactory unownedThreads(String name) {
    return Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name).factory();
  }

  public NodeProcess(Process process) {
    this.process = process;
    errorOutput = new ErrorOutput(process.getErrorStream(), line -> lineReceiver.accept(line));
  }

  static NodeProcess start(List<String> command) {
    Supplier<Process> start =
        () -> {
          Process process = Uncheck.get(new ProcessBuilder(command)::start);
          ProcessGuard.watch(process.pid());
          return process;
        };
    try {
      return new NodeProcess(CompletableFuture.supplyAsync(start, STARTER).join());
    } catch (CompletionException e) {
      throw new IllegalStateException("could not start a process for a server", e.getCause());
    }
  }

  /**
   * Directs the lines that the node prints to {@code onLine}. {@code ifInputStalled} runs, and the
   * frame is dropped, if the node has left too many frames unread.
   */
  public void open(Consumer<String> onLine, Runnable ifInputStalled) {
    lineReceiver = onLine;
    onInputStalled = ifInputStalled;
    wasOpened = true;
  }

  public void send(byte[] frame) {
    if (queuedBytes.addAndGet(frame.length) > MAX_QUEUED_BYTES) {
      onInputStalled.run();
    } else {
      writer.execute(() -> write(frame));
    }
  }

  private void write(byte[] frame) {
    try {
      process.getOutputStream().write(frame);
      process.getOutputStream().flush();
      queuedBytes.addAndGet(-frame.length);
    } catch (IOException _) {
      writer.shutdownNow(); // the reader thread reports the exit
    }
  }

  /** The frames from the node. Any that it wrote before being killed remain readable. */
  public InputStream output() {
    return process.getInputStream();
  }

  /** Ensures that a process that the node is starting will be killed along with it. */
  public synchronized void onChildStarted() {
    if (!hasChildren) {
      hasChildren = true;
      process.toHandle().onExit().thenRun(this::killDescendants);
    }
    recordDescendants();
  }

  private synchronized void recordDescendants() {
    if (hasChildren && process.toHandle().isAlive()) {
      process.toHandle().descendants().forEach(descendants::add);
    }
  }

  private synchronized void killDescendants() {
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Sends SIGKILL to the node and its descendants. {@code Process.destroyForcibly} would also close
   * the pipe, and so lose persisted state that the node has sent but the test has not read yet.
   */
  public void kill() {
    recordDescendants();
    process.toHandle().destroyForcibly();
    killDescendants();
  }

  /** Waits briefly for the exit status, or returns empty if the process is still running. */
  public OptionalInt awaitExit() {
    try {
      return process.waitFor(EXIT_WAIT_MS, TimeUnit.MILLISECONDS)
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return OptionalInt.empty();
    }
  }

  /** Waits briefly for stderr to end, and returns its last lines. */
  public List<String> awaitLastLines() {
    return errorOutput.awaitLastLines();
  }

  /** Kills the process and closes its streams. Call this after all its frames have been read. */
  public void close() {
    writer.shutdownNow();
    if (wasOpened) {
      errorOutput.awaitLastLines(); // drains the remaining output
    }
    process.destroyForcibly();
  }

  /** Runs an action when the process has ended, on a thread that belongs to no test. */
  void onExit(Runnable action) {
    process.onExit().thenRunAsync(action, REPLACER);
  }

  boolean isAlive() {
    return process.isAlive();
  }
}
