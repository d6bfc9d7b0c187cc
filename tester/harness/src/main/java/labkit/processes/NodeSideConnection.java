package labkit.processes;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.cluster.environment.AllThreads;
import labkit.logging.DebugLogging;
import labrpc.ClientEnd;
import labrpc.Servers;
import labrpc.Service;
import labrpc.hooks.RemoteService;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;
import trace.Probe;

/** The connection to the test, as seen by a {@link Node}: a process that runs code under test. */
final class NodeSideConnection extends Connection implements Node {

  private static final int PAUSE_BETWEEN_GCS_MS = 200;

  final Reports reports = proxy(Reports.class, 0); // the test's remote object with ID 0
  private final Map<String, ClientEnd> endpointCache = new ConcurrentHashMap<>();
  private volatile String name = "a node";

  NodeSideConnection(OutputStream pipe) {
    super(writerTo(pipe), /* maxIncomingCalls= */ Integer.MAX_VALUE);
    export(Node.class, this);
    ProcessEvents.install(reports);
  }

  /**
   * Writes synchronously, even on an interrupted thread. Once Persister.save() returns, its data is
   * therefore in the pipe, and survives an immediate kill.
   */
  static Consumer<byte[]> writerTo(OutputStream pipe) {
    ReentrantLock lock = new ReentrantLock();
    return frame -> {
      lock.lock();
      try {
        pipe.write(frame);
        pipe.flush();
      } catch (IOException _) {
        Runtime.getRuntime().halt(EXIT_DISCONNECTED);
      } finally {
        lock.unlock();
      }
    };
  }

  /** Reinstalls the kit's exception handler, in case the code under test has replaced it. */
  @Override
  protected void onFrame(Frame frame) {
    ProcessEvents.installExceptionHandler(reports);
    super.onFrame(frame);
  }

  /** Calls the test. Caches endpoint lookups, and treats a closed network as a lost reply. */
  @Override
  protected @Nullable Object invoke(int objectId, Method method, @Nullable Object... arguments)
      throws Throwable {
    if (method.getDeclaringClass() == Servers.class) {
      String key = objectId + " " + arguments[0];
      // Not computeIfAbsent, which would hold a lock during the remote call.
      ClientEnd endpoint = endpointCache.get(key);
      if (endpoint == null) {
        endpoint = (ClientEnd) Objects.requireNonNull(call(objectId, method, arguments));
        endpointCache.put(key, endpoint);
      }
      return endpoint;
    }
    if (method.getDeclaringClass() != Transport.class) {
      return call(objectId, method, arguments);
    }
    if (method.getReturnType() == boolean.class) { // isClosed()
      return false; // a node does not outlive its network
    }
    try {
      return call(objectId, method, arguments);
    } catch (IllegalArgumentException invalidRpc) {
      throw invalidRpc;
    } catch (RuntimeException _) {
      return null; // the network is closed, since the test is over
    }
  }

  /** Does nothing, because the test receives the exception as the reply to its call. */
  @Override
  protected void onBadFrame(BadFrameException error) {}

  @Override
  public String toString() {
    return name;
  }

  // ---- Calls from the test

  @Override
  public int load(Program program) {
    name = program.name();
    DebugLogging.showFor(program.topics());
    Probe.install(new ProbeProxy(reports, program.topics(), program.reportsApplied()));
    try {
      for (String className : program.initialized()) {
        Class.forName(className);
      }
      Class<?> factory = Class.forName(program.factory());
      return export(
          factory,
          program.lambda().length > 0
              ? new ObjectInputStream(new ByteArrayInputStream(program.lambda())).readObject()
              : factoryOf(program.testClass(), factory));
    } catch (ReflectiveOperationException | IOException e) {
      throw new IllegalStateException("there is no factory for this server: " + e, e);
    }
  }

  /** Calls the method of the test class that returns the factory. */
  private static Object factoryOf(String testClass, Class<?> factory)
      throws ReflectiveOperationException {
    Class<?> test = Class.forName(testClass);
    Constructor<?> constructor = test.getDeclaredConstructor();
    constructor.setAccessible(true);
    for (Class<?> type = test; type != Object.class; type = type.getSuperclass()) {
      for (Method method : type.getDeclaredMethods()) {
        if (method.getReturnType() == factory && method.getParameterCount() == 0) {
          method.setAccessible(true);
          return method.invoke(constructor.newInstance());
        }
      }
    }
    throw new IllegalStateException("no method of %s returns a %s".formatted(test, factory));
  }

  @Override
  public String describeThreads() {
    return AllThreads.summary(threadsUnderTest().toList());
  }

  private static Stream<Thread> threadsUnderTest() {
    return AllThreads.stream()
        .filter(Predicate.not(Thread.currentThread()::equals))
        .filter(thread -> !AllThreads.userCodeLocationOf(thread).isEmpty());
  }

  /** Collects garbage twice, because the first collection can make more objects unreachable. */
  @Override
  public long usedMemory() throws InterruptedException {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    Thread.sleep(PAUSE_BETWEEN_GCS_MS);
    memory.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }

  @Override
  public int exportService(int objectId) {
    Object object = exportedObject(objectId);
    return export(
        RemoteService.class,
        object instanceof Service ? object : Service.of(object.getClass().getSimpleName(), object));
  }
}
