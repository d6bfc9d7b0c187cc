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

/**
 * The operating system's process of a node.
 *
 * <p>Threading: any thread.
 */
public final class NodeProcess {

  /** In bytes: four of the longest frames. */
  private static final int MOST_WAITING = 4 * Frame.LONGEST;

  private static final int EXIT_LIMIT_MS = 2_000;
  private static final int OUTPUT_LIMIT_MS = 200;

  /**
   * Starts all processes on one thread that lasts. Some sandboxes make the system end a process
   * together with the thread that has started it.
   */
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(threadOfNoTest("starts nodes"));

  private static final ExecutorService REPLACER =
      Executors.newSingleThreadExecutor(threadOfNoTest("replaces nodes"));

  private final Process process;
  private final ErrorOutput errorOutput;

  /** Writes the frames to the node, so that callers need not wait if it does not read them. */
  private final ExecutorService writer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          threadOfNoTest("writes to a node"),
          new DiscardPolicy());

  /** How many bytes wait to be written. */
  private final AtomicInteger waiting = new AtomicInteger();

  private volatile boolean isOpen;
  private volatile Runnable notRead = () -> {};
  private volatile Consumer<String> lineReceiver = line -> System.out.println("a node: " + line);

  /**
   * The processes that the node has started. They must not outlive it, nor keep its output open.
   * One whose own parent has ended before is not found. Guarded by this.
   */
  private final Set<ProcessHandle> children = new HashSet<>();

  /** Whether the node has started any; to look for them takes some milliseconds. */
  private boolean hasChildren;

  private static ThreadFactory threadOfNoTest(String name) {
    return Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name).factory();
  }

  /** Wraps a process that will be a node. */
  public NodeProcess(Process process) {
    this.process = process;
    errorOutput = new ErrorOutput(process.getErrorStream(), line -> lineReceiver.accept(line));
  }

  static NodeProcess start(List<String> command) {
    CompletableFuture<Process> started = new CompletableFuture<>();
    STARTER.execute(() -> {
      try {
        Process process = new ProcessBuilder(command).start();
        ProcessGuard.watch(process.pid());
        started.complete(process);
      } catch (IOException | RuntimeException e) {
        started.completeExceptionally(e);
      }
    });
    try {
      return new NodeProcess(started.join());
    } catch (CompletionException e) {
      throw new IllegalStateException("could not start a process for a server", e.getCause());
    }
  }

  /**
   * Sets who uses the node.
   *
   * @param lines gets the lines that it prints
   * @param ifNotRead is called when it does not read the frames that it is sent
   */
  public void open(Consumer<String> lines, Runnable ifNotRead) {
    lineReceiver = lines;
    notRead = ifNotRead;
    isOpen = true;
  }

  /** Sends a frame to the node. */
  public void send(byte[] frame) {
    if (waiting.addAndGet(frame.length) > MOST_WAITING) {
      notRead.run();
    } else {
      writer.execute(() -> write(frame));
    }
  }

  private void write(byte[] frame) {
    try {
      process.getOutputStream().write(frame);
      process.getOutputStream().flush();
      waiting.addAndGet(-frame.length);
    } catch (IOException _) {
      writer.shutdownNow(); // the reader of the node's frames reports that it has ended
    }
  }

  /** The frames from the node. Those that it wrote before it was killed can still be read. */
  public InputStream output() {
    return process.getInputStream();
  }

  /** The node has started a process of its own, which ends with it from now on. */
  public synchronized void childStarted() {
    if (!hasChildren) {
      hasChildren = true;
      process.toHandle().onExit().thenRun(this::killChildren);
    }
    findChildren();
  }

  private synchronized void findChildren() {
    if (hasChildren && process.toHandle().isAlive()) {
      process.toHandle().descendants().forEach(children::add);
    }
  }

  private synchronized void killChildren() {
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Kills the node (SIGKILL), and the processes that it has started. {@code
   * Process.destroyForcibly} would also close the pipe, and what had been saved but not read yet
   * would be lost.
   */
  public void kill() {
    findChildren();
    process.toHandle().destroyForcibly();
    killChildren();
  }

  /** The exit status; empty if the process has not ended after some time. */
  public OptionalInt awaitEnd() {
    try {
      return process.waitFor(EXIT_LIMIT_MS, TimeUnit.MILLISECONDS)
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return OptionalInt.empty();
    }
  }

  public List<String> lastLines() {
    return errorOutput.lastLines(OUTPUT_LIMIT_MS);
  }

  /** Releases the resources of a process. Call this after all its output has been read. */
  public void close() {
    writer.shutdownNow();
    if (isOpen) {
      errorOutput.lastLines(OUTPUT_LIMIT_MS); // reads the rest of what it has printed
    }
    process.destroyForcibly();
  }

  /** Runs an action when the process has ended, on a thread that belongs to no test. */
  void onEnd(Runnable action) {
    process.onExit().thenRunAsync(action, REPLACER);
  }

  boolean isAlive() {
    return process.isAlive();
  }
}
