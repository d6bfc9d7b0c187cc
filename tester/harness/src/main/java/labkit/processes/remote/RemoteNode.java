package labkit.processes.remote;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import labkit.ProcessGoneException;
import labkit.cluster.CheckFailedError;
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
import labrpc.RemoteService;
import org.jspecify.annotations.Nullable;
import rsm.SubmitResult;

/**
 * A process that runs code under test, and the connection to it. Anything that breaks the protocol
 * ends the test, with a sentence that names the process.
 *
 * <p>Threading: any thread. One thread reads the frames; it never waits for the process.
 */
final class RemoteNode extends Connection implements ProcessControl {

  /** Each call needs a thread here. A server needs some hundreds when all others are cut off. */
  private static final int MOST_CALLS = 5_000;

  private static final int DRAIN_MS = 2_000;

  /** How long a JVM may take to start, even on a busy computer. */
  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  /** How long a submit may go on after kill(). */
  private static final Duration RETURN_LIMIT = Duration.ofSeconds(1);

  private static final long POLL_NANOS = 5_000_000;
  private static final int MOST_CROWDED = 3;

  /** Half of what a test may print, so that others can print, too. */
  private static final int MOST_PRINTED = 500_000;

  private static final int LONGEST_PLACES = 2_000;

  private final ThreadOwner owner;
  private final String name;
  private final NodeProcess process;
  private final NodeReports reports;
  private final Thread reader;
  private final Node node = proxy(Node.class, 0);

  /** By the number of an object, that of the service with its RPC handlers. */
  private final Map<Integer, Integer> services = new ConcurrentHashMap<>();

  /** The submits of the test that wait for an answer. */
  private final AtomicInteger submits = new AtomicInteger();

  /** How many characters the process has printed. Used only by the thread that reads them. */
  private int printed;

  /**
   * Starts to read what a process sends.
   *
   * @param owner the server instance, or the test, to which the node belongs
   * @param failures gets the errors of the process, and exceptions that have ended threads in it
   */
  RemoteNode(ThreadOwner owner, String name, NodeProcess process, Consumer<Throwable> failures) {
    super(process::send, MOST_CALLS);
    this.owner = owner;
    this.name = name;
    this.process = process;
    reports = new NodeReports(owner, name, process, failures);
    process.open(this::print, () -> reports.blame("is not reading its input"));
    export(Reports.class, reports);
    owner.testRun().otherProcesses().add(this);
    reader = Thread.ofPlatform().daemon().name("reader of " + name).start(this::read);
  }

  /** Waits until the process is ready to be told what to run. */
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

  /**
   * Tells the process what to run, and returns the factory that makes it.
   *
   * @param lambda see {@link Node.Program}, as for the others
   */
  <F> F load(Class<F> factory, byte[] lambda, List<String> initialized, boolean reportsApplied) {
    TestRun run = owner.testRun();
    Node.Program program =
        new Node.Program(
            name,
            run.testClass(),
            factory.getName(),
            lambda,
            initialized,
            run.settings().topics(),
            reportsApplied);
    return proxy(factory, node.load(program));
  }

  // ---- calls to the node

  /** Each object of a server may have RPC handlers. */
  @Override
  protected Class<?>[] facesOf(Class<?> face) {
    return owner instanceof TestRun
        ? super.facesOf(face)
        : Stream.of(face, RemoteService.class, ServerMemory.class)
            .distinct()
            .toArray(Class<?>[]::new);
  }

  @Override
  protected @Nullable Object invoke(int object, Method method, @Nullable Object... arguments)
      throws Throwable {
    if (method.getDeclaringClass() == ServerMemory.class) {
      return node.usedMemory();
    }
    if (method.getDeclaringClass() == RemoteService.class) {
      return ask(services.computeIfAbsent(object, node::service), method, arguments);
    }
    if (method.getName().equals("kill")) {
      return askToStop(object, method);
    }
    int submit = method.getReturnType() == SubmitResult.class ? 1 : 0;
    submits.addAndGet(submit);
    try {
      return ask(object, method, arguments);
    } finally {
      submits.addAndGet(-submit);
    }
  }

  private @Nullable Object ask(int object, Method method, @Nullable Object... arguments)
      throws InterruptedException {
    try {
      Object answer = call(object, method, arguments);
      if (answer == null && object == 0 && method.getReturnType() != byte[].class) {
        throw new BadFrameException("an empty reply to %s()".formatted(method.getName()));
      }
      return answer;
    } catch (BadFrameException e) {
      reports.blame("sent " + e.getMessage());
    } catch (ProcessGoneException _) {
      // It answers as below.
    }
    if (owner instanceof TestRun) { // clients end with their test, and so has its network
      throw new NetworkClosedException();
    }
    if (method.getReturnType() == SubmitResult.class) {
      return new SubmitResult.WrongLeader(); // another replica must be asked
    }
    return switch (method.getName()) {
      case "kill", "snapshot", "handle" -> null;
      case "whyNoHandler" -> "its process has exited";
      default -> throw new ProcessGoneException();
    };
  }

  /** Also checks that all waiting submits return after kill(), before the process is ended. */
  private @Nullable Object askToStop(int object, Method kill) throws InterruptedException {
    reports.expectEnd();
    Object answer = ask(object, kill);
    long begin = System.nanoTime();
    while (submits.get() > 0 && !hasHad(RETURN_LIMIT, begin)) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    int left = submits.get();
    if (left > 0) {
      throw new IllegalStateException(
          "%d submit() calls were still blocked after it returned".formatted(left));
    }
    return answer;
  }

  @Override
  protected void isWrong(BadFrameException call) {
    reports.blame("sent " + call.getMessage());
  }

  // ---- the process

  @Override
  public boolean hasHad(Duration time, long sinceNanos) {
    if (reports.readyNanos.state() != Future.State.SUCCESS) {
      return false;
    }
    long now = System.nanoTime();
    long elapsed = Math.min(now - reports.readyNanos.resultNow(), now - sinceNanos);
    return elapsed / crowding() >= time.toNanos();
  }

  /** How many threads compete for each processor of this computer, between 1 and a limit. */
  private static double crowding() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    double wanted = system.getSystemLoadAverage() / system.getAvailableProcessors();
    return Math.clamp(wanted, 1, MOST_CROWDED);
  }

  @Override
  public Optional<String> places(Duration limit) throws InterruptedException, TimeoutException {
    if (!reports.readyNanos.isDone()) {
      return Optional.empty();
    }
    Duration extended = limit.multipliedBy((long) crowding());
    try {
      String places =
          CompletableFuture.supplyAsync(node::places, task -> Thread.ofVirtual().start(task))
              .get(extended.toNanos(), TimeUnit.NANOSECONDS);
      return Optional.of(places.substring(0, Math.min(LONGEST_PLACES, places.length())));
    } catch (ExecutionException _) {
      return Optional.empty();
    }
  }

  @Override
  public String toString() {
    return name;
  }

  /**
   * Kills the process, and reads what it has written before. Threads that wait for it are released.
   */
  @Override
  public void end() {
    reports.expectEnd();
    process.kill();
    boolean interrupted = Thread.interrupted();
    try {
      reader.join(DRAIN_MS);
    } catch (InterruptedException _) {
      interrupted = true;
    }
    close();
    process.close();
    owner.testRun().otherProcesses().remove(this);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void print(String line) {
    if (printed <= MOST_PRINTED) {
      printed += line.length();
      TestOutput.printOfServer(name + ": " + line);
      if (printed > MOST_PRINTED) {
        TestOutput.print(
            "note: %s has printed more than %,d characters; the rest is not shown"
                .formatted(name, MOST_PRINTED));
      }
    }
  }

  private void read() {
    try {
      readAll(process.output());
      reports.outputEnded();
    } catch (BadFrameException e) {
      reports.blame("sent " + e.getMessage());
    } finally {
      synchronized (reports) { // a fault is reported before its consequences
        close();
      }
      reports.readyNanos.completeExceptionally(new ProcessGoneException());
    }
  }
}
