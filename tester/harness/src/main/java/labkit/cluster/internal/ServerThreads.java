package labkit.cluster.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.AllThreads;
import labkit.cluster.environment.OwnedThread;
import labkit.cluster.environment.RealTimeThreads;
import labkit.events.Plurals;
import labkit.events.ThreadPosition;
import labkit.simulator.Simulation;
import labkit.simulator.ThreadPositions;

/**
 * Finds a server's threads, however they were started, in order to interrupt them on a crash,
 * report where they are waiting, and find leaks. A thread's owner is a test or a server instance (a
 * server from start to crash).
 *
 * <p>Without the JVM flags that {@link AllThreads} needs, it simply finds no threads.
 */
public final class ServerThreads {

  /** How long the threads of killed servers may take to end. */
  private static final Duration EXIT_GRACE_PERIOD = Duration.ofSeconds(1);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
  private static final int MAX_LINES = 8;
  private static final int MAX_SERVERS_SHOWN = 3;

  private record OwnerThreads(String owner, List<Thread> threads) {

    boolean handlesRequests() {
      return threads.stream()
          .anyMatch(it -> it.getName().startsWith(ServerInstance.HANDLER_THREAD_PREFIX));
    }

    Set<String> locations() {
      return threads.stream().map(AllThreads::userCodeLocationOf).collect(Collectors.toSet());
    }

    String line(int othersLikeIt) {
      return owner
          + (othersLikeIt > 0 ? " and " + othersLikeIt + " more like it" : "")
          + ": "
          + AllThreads.summary(threads);
    }
  }

  private ServerThreads() {}

  /** Interrupts an instance's threads, but not test threads that are calling into it. */
  static void interrupt(ServerInstance instance) {
    find(owner -> owner == instance).stream()
        .map(OwnedThread::thread)
        .filter(thread -> !instance.testRun().parts().threads().contains(thread))
        .toList()
        .forEach(Thread::interrupt);
  }

  /** Waits briefly for killed servers' threads to end, then describes any that remain. */
  static List<String> describeLeaked(ThreadOwner run) throws InterruptedException {
    Predicate<ThreadOwner> isServerExpectedToEnd =
        owner ->
            owner instanceof ServerInstance instance
                && instance.testRun() == run
                && !(instance instanceof SimulatedInstance simulated && simulated.hasCrashed());
    long deadline = System.nanoTime() + EXIT_GRACE_PERIOD.toNanos();
    List<OwnedThread> survivors = find(isServerExpectedToEnd);
    while (!survivors.isEmpty() && System.nanoTime() < deadline) {
      Thread.sleep(POLL_INTERVAL);
      survivors = find(isServerExpectedToEnd);
    }
    return byOwner(survivors).limit(MAX_LINES).map(server -> server.line(0)).toList();
  }

  /**
   * Describes where the test's and the servers' threads are. Servers that look the same share a
   * line. If there are too many, those that are handling requests come first.
   */
  static List<String> describeWaiting(ThreadOwner run) {
    // The kit's thread that polls Raft's state matters only while it is in the student's code.
    List<OwnedThread> all =
        liveThreadsOf(run).stream()
            .filter(it ->
                !it.thread().getName().startsWith(StateSampler.THREAD_NAME_PREFIX)
                    || !it.locationSuffix().isEmpty())
            .toList();
    List<OwnedThread> testThreads = all.stream().filter(it -> run.equals(it.owner())).toList();
    List<OwnedThread> serverThreads = all.stream().filter(it -> !run.equals(it.owner())).toList();

    Map<Set<String>, List<OwnerThreads>> byLocations =
        byOwner(serverThreads)
            .collect(
                Collectors.groupingBy(
                    OwnerThreads::locations, LinkedHashMap::new, Collectors.toList()));
    List<List<OwnerThreads>> similarServers = new ArrayList<>(byLocations.values());
    if (similarServers.size() > MAX_SERVERS_SHOWN) {
      similarServers.sort(Comparator.comparing(servers -> !servers.getFirst().handlesRequests()));
    }
    List<String> lines = new ArrayList<>();
    byOwner(testThreads).forEach(test -> lines.add(test.line(0)));
    similarServers.stream()
        .limit(MAX_SERVERS_SHOWN)
        .forEach(servers -> lines.add(servers.getFirst().line(servers.size() - 1)));
    int others = similarServers.stream().skip(MAX_SERVERS_SHOWN).mapToInt(List::size).sum();
    if (others > 0) {
      lines.add("... and " + Plurals.of(others, "other server", "other servers"));
    }
    describeExitedReceivers(serverThreads).ifPresent(lines::add);
    return lines;
  }

  /** Where the threads of a test and of its running servers are in the solution's code. */
  static List<ThreadPosition> positions(ThreadOwner run) {
    List<OwnedThread> threads = liveThreadsOf(run);
    List<ThreadPosition> positions =
        new ArrayList<>(
            Simulation.isRunning()
                ? ThreadPositions.inSimulation()
                : RealTimeThreads.positionsOf(threads));
    exitedReceivers(threads)
        .forEach(it -> positions.add(ThreadPosition.ofExitedReceiver(it.owner().server())));
    return positions;
  }

  /** The threads that received Raft's applied messages but exited while their server ran. */
  private static Stream<OwnedThread> exitedReceivers(List<OwnedThread> running) {
    return running.stream()
        .map(OwnedThread::owner)
        .distinct()
        .flatMap(owner ->
            owner instanceof ServerInstance instance
                ? instance.progress.exitedReceiver().stream().map(it -> new OwnedThread(it, owner))
                : Stream.empty());
  }

  private static Optional<String> describeExitedReceivers(List<OwnedThread> running) {
    String ended =
        exitedReceivers(running)
            .map(OwnedThread::fullName)
            .sorted()
            .limit(MAX_SERVERS_SHOWN)
            .collect(Collectors.joining(", "));
    return ended.isEmpty()
        ? Optional.empty()
        : Optional.of("threads that were receiving from Raft and have exited: " + ended);
  }

  private static Stream<OwnerThreads> byOwner(List<OwnedThread> threads) {
    Map<String, List<Thread>> byName = new TreeMap<>();
    for (OwnedThread found : threads) {
      byName.computeIfAbsent(found.owner().toString(), _ -> new ArrayList<>()).add(found.thread());
    }
    return byName.entrySet().stream()
        .map(entry -> new OwnerThreads(entry.getKey(), entry.getValue()));
  }

  /** Where the test's own threads are, as in {@code " at A.java:1, at B.java:2"}, or empty. */
  public static String testThreadLocations(RunParts run) {
    return find(owner -> owner.testRun() == run.owner()).stream()
        .filter(found -> run.threads().contains(found.thread())) // even inside a server's code
        .map(OwnedThread::locationSuffix)
        .filter(location -> !location.isEmpty())
        .distinct()
        .sorted()
        .limit(MAX_LINES)
        .collect(Collectors.joining(","));
  }

  /** The threads that belong to a test or to one of its running servers. */
  static List<OwnedThread> liveThreadsOf(ThreadOwner run) {
    return find(owner -> owner.testRun() == run && !owner.isGone());
  }

  private static List<OwnedThread> find(Predicate<ThreadOwner> wanted) {
    return AllThreads.stream()
        .filter(thread -> thread != Thread.currentThread() && !isSharedJdkThread(thread))
        .flatMap(thread ->
            AllThreads.inheritedBy(thread, Ownership.OWNER).stream()
                .filter(wanted)
                .map(owner -> new OwnedThread(thread, owner)))
        .toList();
  }

  /** The JDK's common pool and timers serve all owners, whichever one happened to start them. */
  private static boolean isSharedJdkThread(Thread thread) {
    return thread.getName().startsWith("ForkJoinPool.commonPool")
        || thread.getName().endsWith("delayScheduler")
        || thread.getName().equals("CompletableFutureDelayScheduler");
  }
}
