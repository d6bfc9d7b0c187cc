package labkit.processes.remote;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessGoneException;
import labkit.cluster.TestRun;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.ProcessControl;
import labkit.cluster.environment.ServerMemory;
import labkit.events.TestOutput;
import labkit.processes.BadFrameException;
import labkit.processes.Connection;
import labkit.processes.Node;
import labkit.processes.NodeProcess;
import labkit.processes.Reports;
import labrpc.NetworkClosedException;
import labrpc.hooks.RemoteService;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;
import rsm.SubmitResult;

/**
 * The test's end of the connection to a {@link Node}, a process that runs a server or clerks. Any
 * protocol violation fails the test with a message that names the node.
 *
 * <p>Threading: any thread. One thread reads frames; it never makes a blocking call to the node.
 */
final class RemoteNode extends Connection implements ProcessControl {

  /** Limited since each call holds a thread, but high since RPCs to cut-off peers pile up. */
  private static final int MAX_INCOMING_CALLS = 5_000;

  private static final int DRAIN_TIMEOUT_MS = 2_000;

  /** How long a JVM may take to start, even on a busy computer. */
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  private static final long POLL_NANOS = 5_000_000;
  private static final int MAX_LOAD_FACTOR = 3;

  /** Half of a test's output limit, which leaves room for the other processes. */
  private static final int MAX_PRINTED_CHARS = 500_000;

  private static final int MAX_LOCATIONS_LENGTH = 2_000;

  private final ThreadOwner owner;
  private final String name;
  private final NodeProcess process;
  private final NodeReports reports;
  private final Thread reader;
  private final Node node = proxy(Node.class, 0); // the node exports itself as object 0

  /** Maps an object's ID to the ID of the service that has its RPC handlers. */
  private final Map<Integer, Integer> serviceIds = new ConcurrentHashMap<>();

  private final AtomicInteger pendingSubmits = new AtomicInteger();

  /** Used only by the thread that reads the node's output. */
  private int printedChars;

  /**
   * Starts reading the node's frames.
   *
   * @param owner the server instance or test that the node belongs to
   * @param failures receives the node's protocol violations and uncaught exceptions
   */
  RemoteNode(ThreadOwner owner, String name, NodeProcess process, Consumer<Throwable> failures) {
    super(process::send, MAX_INCOMING_CALLS);
    this.owner = owner;
    this.name = name;
    this.process = process;
    reports = new NodeReports(owner, name, process, failures);
    process.open(this::print, () -> reports.failTestAndKill("is not reading its input"));
    export(Reports.class, reports);
    owner.testRun().parts().otherProcesses().add(this);
    reader = Thread.ofPlatform().daemon().name("reader of " + name).start(this::read);
  }

  void awaitReady() {
    try {
      reports.readyNanos.get(START_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      throw CheckFailedError.fatal(
          "the process for %s did not start within %d s", name, START_LIMIT.toSeconds());
    } catch (ExecutionException _) {
      throw new ProcessGoneException();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test ended before a process was started for " + name);
    }
  }

  /** Loads the code under test, and returns a proxy for its factory. See {@link Node.Program}. */
  <F> F load(
      Class<F> factory,
      byte[] serializedFactory,
      List<String> classesToInitialize,
      boolean shouldReportAppliedCommands) {
    TestRun run = owner.testRun();
    Node.Program program =
        new Node.Program(
            name,
            run.parts().testClass(),
            factory.getName(),
            serializedFactory,
            classesToInitialize,
            run.settings().topics(),
            shouldReportAppliedCommands);
    return proxy(factory, node.load(program));
  }

  private boolean runsClients() {
    return owner instanceof TestRun;
  }

  // ---- Calls to the node

  /** A server's proxies also handle RPCs and report memory use, unlike a client's. */
  @Override
  protected Class<?>[] proxyInterfaces(Class<?> contract) {
    return runsClients()
        ? super.proxyInterfaces(contract)
        : Stream.of(contract, RemoteService.class, ServerMemory.class)
            .distinct()
            .toArray(Class<?>[]::new);
  }

  @Override
  protected @Nullable Object invoke(int objectId, Method method, @Nullable Object... arguments)
      throws Throwable {
    if (method.getDeclaringClass() == ServerMemory.class) {
      return node.usedMemory();
    }
    if (method.getDeclaringClass() == RemoteService.class) {
      return callOrFallBack(
          serviceIds.computeIfAbsent(objectId, node::exportService), method, arguments);
    }
    if (isKill(method)) {
      reports.expectExit();
    }
    int oneIfSubmit = method.getReturnType() == SubmitResult.class ? 1 : 0;
    pendingSubmits.addAndGet(oneIfSubmit);
    try {
      return callOrFallBack(objectId, method, arguments);
    } finally {
      pendingSubmits.addAndGet(-oneIfSubmit);
    }
  }

  /** Calls the node, and falls back on {@link #resultAfterExit} if it has exited or misbehaved. */
  private @Nullable Object callOrFallBack(
      int objectId, Method method, @Nullable Object... arguments) throws InterruptedException {
    try {
      Object answer = call(objectId, method, arguments);
      // No method of the Node (object 0) returns null. A null byte[] is an RPC with no reply.
      if (answer == null && objectId == 0 && method.getReturnType() != byte[].class) {
        throw new BadFrameException("an empty reply to %s()".formatted(method.getName()));
      }
      return answer;
    } catch (BadFrameException e) {
      onBadFrame(e);
    } catch (ProcessGoneException _) {
      // Handled below.
    }
    return resultAfterExit(method);
  }

  /** What a call returns once the node is gone. Throws if no return value can express that. */
  private @Nullable Object resultAfterExit(Method method) {
    Class<?> type = method.getReturnType();
    if (runsClients()) { // client processes exit only when the test is over
      throw new NetworkClosedException();
    }
    if (type == SubmitResult.class) {
      return new SubmitResult.WrongLeader(); // the caller must try another server
    }
    if (method.getDeclaringClass() == RemoteService.class && type != SortedMap.class) {
      // The String is for whyNoHandler(), and null for handle(). handlerTypes() throws below.
      return type == String.class ? "its process has exited" : null;
    }
    if (isKill(method) || (method.getDeclaringClass() == RaftPeer.class && type == void.class)) {
      return null; // kill() and snapshot() have nothing left to do
    }
    throw new ProcessGoneException();
  }

  @Override
  protected void onBadFrame(BadFrameException error) {
    reports.failTestAndKill("sent " + error.getMessage());
  }

  // ---- ProcessControl

  @Override
  public int awaitSubmits(Duration limit) {
    long sinceNanos = System.nanoTime();
    while (pendingSubmits.get() > 0 && !hasRunFor(limit, sinceNanos)) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return pendingSubmits.get();
  }

  @Override
  public boolean hasRunFor(Duration time, long sinceNanos) {
    if (reports.readyNanos.state() != Future.State.SUCCESS) {
      return false;
    }
    long now = System.nanoTime();
    long elapsed = Math.min(now - reports.readyNanos.resultNow(), now - sinceNanos);
    return elapsed / loadFactor() >= time.toNanos();
  }

  /** How overloaded the machine is: its load average per CPU, clamped. */
  private static double loadFactor() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    double load = system.getSystemLoadAverage() / system.getAvailableProcessors();
    return Math.clamp(load, 1, MAX_LOAD_FACTOR);
  }

  @Override
  public Optional<String> threadLocations(Duration limit)
      throws InterruptedException, TimeoutException {
    if (!reports.readyNanos.isDone()) {
      return Optional.empty();
    }
    Duration extended = limit.multipliedBy((long) loadFactor());
    try {
      String locations =
          CompletableFuture.supplyAsync(node::describeThreads, Thread.ofPlatform().daemon()::start)
              .get(extended.toNanos(), TimeUnit.NANOSECONDS);
      return Optional.of(
          locations.substring(0, Math.min(MAX_LOCATIONS_LENGTH, locations.length())));
    } catch (ExecutionException _) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /** Kills the process, reads its remaining frames, and releases any waiting callers. */
  @Override
  public void killProcess() {
    reports.expectExit();
    process.kill();
    boolean interrupted = Thread.interrupted();
    try {
      reader.join(DRAIN_TIMEOUT_MS);
    } catch (InterruptedException _) {
      interrupted = true;
    }
    close();
    process.close();
    owner.testRun().parts().otherProcesses().remove(this);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(String line) {
    if (printedChars <= MAX_PRINTED_CHARS) {
      printedChars += line.length();
      TestOutput.printServerLine(name + ": " + line);
      if (printedChars > MAX_PRINTED_CHARS) {
        TestOutput.print(
            "note: %s has printed more than %,d characters; the rest is not shown"
                .formatted(name, MAX_PRINTED_CHARS));
      }
    }
  }

  private void read() {
    try {
      readAll(process.output());
      reports.onOutputClosed();
    } catch (BadFrameException e) {
      onBadFrame(e);
    } finally {
      synchronized (reports) { // let a report in progress finish before close() fails the calls
        close();
      }
      reports.readyNanos.completeExceptionally(new ProcessGoneException());
    }
  }
}
