package labkit.serve;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import labkit.serve.StatusClient.Answer;

/**
 * Starts replicas, reports what happens to them, and stops them on Ctrl-C. The replicas do not
 * depend on it: if it is killed outright, they keep serving.
 */
public final class Launcher {

  private static final int EXIT_FAILED = 1;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration STARTUP_LIMIT = Duration.ofSeconds(60);

  /** A process that a signal has ended exits with this plus the signal's number. */
  private static final int SIGNAL_BASE = 128;

  private static final List<String> JVM_OPTIONS =
      List.of(
          "-ea",
          "-XX:+ExitOnOutOfMemoryError",
          "-XX:-UsePerfData",
          "-XX:ErrorFile=target/hs_err_pid%p.log",
          // WSL 2 relays only IPv4 sockets to Windows.
          "-Djava.net.preferIPv4Stack=true",
          // As in build/jvm.args.
          "-XX:+IgnoreUnrecognizedVMOptions",
          "--enable-final-field-mutation=ALL-UNNAMED");

  private final Layout layout;
  private final List<Integer> replicas;
  private final boolean isNewCluster;
  private final String advice;
  private final Map<Integer, Process> running = new ConcurrentSkipListMap<>();
  private final long startNanos = System.nanoTime();

  /** Guarded by this. Once it is set, no replica starts, and no exit is reported. */
  private boolean isStopping;

  /**
   * Checks that the replicas can start, so that a problem is reported once and changes nothing.
   *
   * @param replicas the replicas to run, which may be fewer than the cluster has
   */
  public Launcher(Layout layout, List<Integer> replicas) throws ServeException, IOException {
    this.layout = layout;
    this.replicas = List.copyOf(replicas);
    // Ask first, so that a cluster that another command is just creating is not taken as foreign.
    List<Answer> answers =
        replicas.size() < layout.servers() ? StatusClient.askAll(layout) : List.of();
    ClusterData cluster = ClusterData.inspect(layout);
    for (int replica : replicas) {
      DataFolder.requireLockable(layout, replica);
      cluster.admit(replica);
      new Listener(layout.httpAddress(replica)).close();
      new Listener(layout.peerAddress(replica)).close();
    }
    requireOwnPorts(cluster, answers);
    isNewCluster = cluster.isNew();
    advice = Advice.forFailingSolution(layout);
  }

  /**
   * Catches a mistyped DATA or PORT. Safety does not depend on this, because replicas ignore other
   * clusters, so an existing cluster may start as long as it can form a majority.
   */
  private void requireOwnPorts(ClusterData cluster, List<Answer> answers) throws ServeException {
    int available = layout.servers();
    for (Answer answer : answers) {
      if (cluster.isNew() || !answer.isFromMemberOf(cluster.networkId())) {
        available--;
        if (cluster.isNew() || available <= layout.servers() / 2) {
          throw new ServeException(describeForeign(answer));
        }
      }
    }
  }

  private String describeForeign(Answer answer) {
    return ("Process %s at %s is not replica %s of the cluster in %s; give all replicas of a cluster"
            + " the same DATA and PORT, and each cluster its own")
        .formatted(
            answer.status().pid(),
            layout.statusUrl(answer.replica()),
            answer.replica(),
            layout.data());
  }

  /**
   * Runs until Ctrl-C, or until all of its replicas have exited. Returns the exit status.
   *
   * @param classPath the kit's classes and the solution's
   * @param traceTopics the topics of the solution's log lines to print, separated by commas
   * @param restartCommand the command that starts one replica again
   */
  public int run(String classPath, String traceTopics, IntFunction<String> restartCommand)
      throws IOException, InterruptedException, ServeException {
    String networkId = ClusterData.open(layout, new Storage()).networkId();
    if (isNewCluster) {
      report("Starting a new cluster in " + layout.data() + ".");
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::stopAll));
    try {
      for (int replica : replicas) {
        start(replica, command(classPath, layout, replica, traceTopics, advice));
      }
      if (awaitStartup(networkId)) {
        printInstructions();
        watch(networkId, restartCommand);
      }
      return EXIT_FAILED;
    } finally {
      stopAll();
    }
  }

  static List<String> command(
      String classPath, Layout layout, int replica, String traceTopics, String advice) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(HeapTrimmer.JVM_OPTIONS);
    command.addAll(List.of("-cp", classPath, ReplicaMain.class.getName()));
    command.addAll(ReplicaMain.arguments(layout, replica, traceTopics, advice));
    return command;
  }

  private synchronized void start(int replica, List<String> command) throws IOException {
    if (!isStopping) {
      ProcessBuilder builder = new ProcessBuilder(command);
      running.put(
          replica,
          builder.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT).start());
    }
  }

  /** Returns whether every replica has started to answer. */
  private boolean awaitStartup(String networkId) throws InterruptedException {
    for (int replica : running.keySet()) {
      while (StatusClient.ask(layout, replica)
          .filter(it -> it.isFromMemberOf(networkId))
          .isEmpty()) {
        Optional<Process> exited = running.values().stream().filter(p -> !p.isAlive()).findAny();
        if (exited.isPresent()) {
          if (exited.get().exitValue() > SIGNAL_BASE) {
            report("The service could not start, because a replica was killed.");
          } else if (exited.get().exitValue() != ReplicaMain.EXIT_REFUSED) {
            report("The service could not start. " + advice);
          }
          return false;
        }
        if (elapsed().compareTo(STARTUP_LIMIT) > 0) {
          report("Replica " + replica + " is stuck while starting. " + advice);
          return false;
        }
        Thread.sleep(POLL_INTERVAL);
      }
    }
    return true;
  }

  private void printInstructions() {
    running.forEach((replica, process) ->
        System.out.printf(
            "Replica %s: pid %s, %s, data in %s%n",
            replica, process.pid(), layout.statusUrl(replica), layout.folder(replica)));
    System.out.printf(
        """

        Try this in another terminal. Every replica accepts requests.
          curl -X PUT -d hello %s/kv/greeting
          curl -i %s/kv/greeting
        Press Ctrl-C to stop.

        """,
        layout.url(replicas.getFirst()), layout.url(replicas.getLast()));
  }

  private void watch(String networkId, IntFunction<String> restartCommand)
      throws InterruptedException {
    LeaderWatch leaders = new LeaderWatch(layout.servers());
    Duration started = elapsed();
    Set<Long> foreignPids = new HashSet<>();
    while (true) {
      List<Status> statuses = new ArrayList<>();
      for (Answer answer : StatusClient.askAll(layout)) {
        if (answer.isFromMemberOf(networkId)) {
          statuses.add(answer.status());
        } else if (foreignPids.add(answer.status().pid())) {
          report(describeForeign(answer) + ".");
        }
      }
      // Ctrl-C reaches the replicas too. This pause also lets our own shutdown begin first.
      Map<Integer, Process> exited = new TreeMap<>(running);
      exited.values().removeIf(Process::isAlive);
      Thread.sleep(POLL_INTERVAL);
      exited.forEach((replica, process) -> {
        running.remove(replica);
        report(describeExit(replica, process.exitValue(), restartCommand.apply(replica)));
      });
      if (running.isEmpty()) {
        return;
      }
      leaders.observe(statuses, elapsed().minus(started)).ifPresent(this::report);
    }
  }

  private String describeExit(int replica, int status, String restartCommand) {
    String what =
        switch (status) {
          case ReplicaMain.EXIT_CRASHED -> "has exited. " + advice;
          default -> status > SIGNAL_BASE ? "was killed." : "has exited.";
        };
    return "Replica %s %s To restart it: %s".formatted(replica, what, restartCommand);
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  private synchronized void report(String line) {
    if (!isStopping) {
      System.out.println(line);
    }
  }

  /** Replicas have nothing to flush, and only SIGKILL also ends one that is paused. */
  private synchronized void stopAll() {
    isStopping = true;
    running.values().forEach(Process::destroyForcibly);
    running.values().forEach(process -> process.onExit().join());
  }
}
