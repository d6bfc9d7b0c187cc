package labkit.serve;

import java.io.File;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kvraft.KvClerk;
import kvraft.KvService;
import labkit.usercode.ClassList;
import labkit.usercode.UserCode;
import labrpc.NetworkClosedException;
import org.apache.commons.lang3.exception.ExceptionUtils;
import trace.Probe;

/** The process of one replica. Its class path has the solution's classes. */
final class ReplicaMain {

  /** The replica could not start or could not write, and has said why. */
  static final int EXIT_REFUSED = 2;

  /** The solution has thrown an exception. The JVM also uses 3 when it runs out of memory. */
  static final int EXIT_CRASHED = 3;

  private ReplicaMain() {}

  /**
   * The arguments of {@link #main}.
   *
   * @param traceTopics the topics of the solution's log lines to print, separated by commas
   * @param advice what to tell a client if the solution fails
   */
  static List<String> arguments(Layout layout, int me, String traceTopics, String advice) {
    return Stream.of(me, layout.servers(), layout.port(), layout.data(), traceTopics, advice)
        .map(String::valueOf)
        .toList();
  }

  public static void main(String[] arguments) throws InterruptedException {
    HeapTrimmer.start();
    int me = Integer.parseInt(arguments[0]);
    Layout layout =
        new Layout(
            Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]), Path.of(arguments[3]));
    Probe.install(new TracePrinter(me, Set.copyOf(List.of(arguments[4].split("\\s*,\\s*")))));
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> stop(me, thrown));
    Replica.Solution solution =
        new Replica.Solution(
            (peers, index, persister, maxRaftState) ->
                (KvService) construct("kvraft.KvServer", peers, index, persister, maxRaftState),
            servers -> (KvClerk) construct("kvraft.Clerk", servers),
            arguments[5]);
    try {
      loadSolution();
      Replica replica =
          Replica.start(layout, me, solution, new Storage(), thrown -> stop(me, thrown));
      try {
        Thread.currentThread().join(); // until the process is killed
      } finally {
        // Otherwise the garbage collector would close the lock file, and release the folder.
        Reference.reachabilityFence(replica);
      }
    } catch (ServeException e) {
      stop(me, e);
    }
  }

  /**
   * Loads all of the solution's classes now. The JVM would wait until each is needed, and by then
   * {@code make clean} may have deleted it. A jar stays open, so it needs no such care.
   */
  private static void loadSolution() throws ServeException {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path folder = Path.of(entry);
      if (Files.exists(folder.resolve("kvraft/KvServer.class"))) {
        try {
          ClassList.namesIn(folder).forEach(ReplicaMain::load);
        } catch (IOException e) {
          throw ServeException.cannotUse(folder, e);
        }
      }
    }
  }

  private static void load(String name) {
    try {
      ClassLoader.getSystemClassLoader().loadClass(name.replace(File.separatorChar, '.'));
    } catch (ClassNotFoundException | LinkageError _) {
      // The service may never need this class. If it does, the error is reported then.
    }
  }

  /** Calls the constructor that the lab's tests call. The kit cannot link against the solution. */
  private static Object construct(String className, Object... arguments) {
    try {
      for (Constructor<?> constructor : Class.forName(className).getDeclaredConstructors()) {
        try {
          constructor.setAccessible(true);
          return constructor.newInstance(arguments);
        } catch (IllegalArgumentException _) {
          // This overload takes other parameters.
        }
      }
      throw new IllegalStateException(className + " lacks the constructor that the lab requires");
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Halts the process, so that a half-updated server sends nothing more. This is a crash like any
   * other to the remaining replicas.
   */
  private static synchronized void stop(int me, Throwable reason) {
    if (reason instanceof ServeException) {
      System.err.println("Replica " + me + " stopped: " + reason.getMessage());
      Runtime.getRuntime().halt(EXIT_REFUSED);
    }
    Throwable cause = ExceptionUtils.getThrowableList(reason).getLast();
    if (cause instanceof NetworkClosedException) {
      return; // ends a thread of an abandoned clerk
    }
    List<String> lines = UserCode.innermostLinePerFile(cause.getStackTrace(), 3);
    String where = lines.isEmpty() ? "" : " at " + String.join(", called from ", lines);
    System.err.println("Replica " + me + " crashed: " + cause + where);
    Runtime.getRuntime().halt(EXIT_CRASHED);
  }

  /** Prints the solution's {@link trace.Trace#log} lines. */
  private static final class TracePrinter extends Probe {

    private final int me;
    private final Set<String> topics;

    TracePrinter(int me, Set<String> topics) {
      this.me = me;
      this.topics = topics;
    }

    @Override
    public boolean wants(String topic) {
      return topics.contains(topic) || topics.contains("all");
    }

    @Override
    public void logged(String topic, String text) {
      System.out.println("S" + me + " " + topic + ": " + text);
    }
  }
}
