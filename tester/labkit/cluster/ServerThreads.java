package labkit.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.cluster.environment.AllThreads;
import labkit.cluster.environment.OwnedThread;
import labkit.events.Counted;

/**
 * Finds the threads that belong to a server, however they were started: to interrupt them when the
 * server crashes, to tell where they wait, and to warn of those that live on.
 *
 * <p>Without the flags that {@link AllThreads} needs, no threads are found and nothing else
 * changes.
 */
final class ServerThreads {

  /** How long the threads of killed servers may take to end. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration POLL = Duration.ofMillis(5);
  private static final int MOST_LINES = 8;
  private static final int MOST_OF_SERVERS = 3;

  private ServerThreads() {}

  /** Interrupts all threads of a server instance, but no thread of the test that is calling it. */
  static void interrupt(ServerInstance instance) {
    find(owner -> owner == instance).stream()
        .map(OwnedThread::thread)
        .filter(thread -> !instance.testRun().hasStarted(thread))
        .forEach(Thread::interrupt);
  }

  /**
   * Waits a little for the threads of the test's killed servers to end, then warns of each server
   * that still has some.
   */
  static void warnOfSurvivors(TestRun run) throws InterruptedException {
    Predicate<ThreadOwner> isServer =
        owner ->
            owner instanceof ServerInstance instance
                && instance.testRun() == run
                && !(instance instanceof SimulatedInstance simulated && simulated.hasLostPower());
    long deadline = System.nanoTime() + GRACE.toNanos();
    List<OwnedThread> survivors = find(isServer);
    while (!survivors.isEmpty() && System.nanoTime() < deadline) {
      Thread.sleep(POLL);
      survivors = find(isServer);
    }
    linePerServer(survivors).forEach(line -> run.warn("threads live on after kill(): " + line));
  }

  /**
   * A line for the test that says where its threads are, and a few for its servers. Servers whose
   * threads are at the same places share a line. Of many servers those come first that handle
   * requests.
   */
  static List<String> describeWaiting(TestRun run) {
    Map<Boolean, List<OwnedThread>> threads =
        of(run).stream()
            .filter(found ->
                !found.thread().getName().startsWith(StateSampler.NAME) || !found.at().isEmpty())
            .collect(Collectors.partitioningBy(found -> found.owner() == run));
    List<List<Map.Entry<String, List<Thread>>>> alike =
        new ArrayList<>(
            byOwner(threads.getOrDefault(false, List.of())).entrySet().stream()
                .collect(
                    Collectors.groupingBy(
                        server -> places(server.getValue()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    if (alike.size() > MOST_OF_SERVERS) {
      alike.sort(Comparator.comparing(servers -> !isBusy(servers.getFirst().getValue())));
    }
    List<String> lines = new ArrayList<>(linePerServer(threads.getOrDefault(true, List.of())));
    alike.stream().limit(MOST_OF_SERVERS).map(ServerThreads::line).forEach(lines::add);
    int others = alike.stream().skip(MOST_OF_SERVERS).mapToInt(List::size).sum();
    if (others > 0) {
      lines.add("... and " + Counted.of(others, "other server", "other servers"));
    }
    endedReceivers(threads.getOrDefault(false, List.of())).ifPresent(lines::add);
    return lines;
  }

  /** The threads that received messages from Raft and have ended, though their servers run. */
  private static Optional<String> endedReceivers(List<OwnedThread> running) {
    String ended =
        running.stream()
            .map(OwnedThread::owner)
            .distinct()
            .flatMap(owner ->
                owner instanceof ServerInstance instance
                    ? instance.service.endedReceiver().stream()
                        .map(thread -> new OwnedThread(thread, instance).fullName())
                    : Stream.empty())
            .sorted()
            .limit(MOST_OF_SERVERS)
            .collect(Collectors.joining(", "));
    return ended.isEmpty()
        ? Optional.empty()
        : Optional.of("threads that received from Raft and have ended: " + ended);
  }

  private static boolean isBusy(List<Thread> threads) {
    return threads.stream().anyMatch(thread -> thread.getName().startsWith(ServerInstance.HANDLER));
  }

  private static Set<String> places(List<Thread> threads) {
    return threads.stream().map(AllThreads::placeOf).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String line(List<Map.Entry<String, List<Thread>>> servers) {
    Map.Entry<String, List<Thread>> first = servers.getFirst();
    return first.getKey()
        + (servers.size() > 1 ? " and " + (servers.size() - 1) + " like it" : "")
        + ": "
        + AllThreads.summary(first.getValue());
  }

  private static List<String> linePerServer(List<OwnedThread> threads) {
    return byOwner(threads).entrySet().stream()
        .limit(MOST_LINES)
        .map(server -> server.getKey() + ": " + AllThreads.summary(server.getValue()))
        .toList();
  }

  private static TreeMap<String, List<Thread>> byOwner(List<OwnedThread> threads) {
    return threads.stream()
        .collect(
            Collectors.groupingBy(
                found -> found.owner().toString(),
                TreeMap::new,
                Collectors.mapping(OwnedThread::thread, Collectors.toList())));
  }

  /** Where the test's own threads are in the user's code, each place once. */
  static String placesOf(TestRun run) {
    return find(owner -> owner.testRun() == run).stream()
        .filter(found -> run.hasStarted(found.thread())) // also those in a server's code
        .map(OwnedThread::at)
        .filter(place -> !place.isEmpty())
        .distinct()
        .sorted()
        .limit(MOST_LINES)
        .collect(Collectors.joining(","));
  }

  /** The threads of a test and of its servers that have not crashed. */
  static List<OwnedThread> of(TestRun run) {
    return find(owner -> owner.testRun() == run && !owner.isGone());
  }

  private static List<OwnedThread> find(Predicate<ThreadOwner> wanted) {
    return AllThreads.stream()
        .filter(thread -> thread != Thread.currentThread() && !isShared(thread))
        .flatMap(thread ->
            AllThreads.inheritedBy(thread, ThreadOwner.OWNER).stream()
                .filter(wanted)
                .map(owner -> new OwnedThread(thread, owner)))
        .toList();
  }

  /** The common pool and its timers are shared, though one owner has started them. */
  private static boolean isShared(Thread thread) {
    return thread.getName().startsWith("ForkJoinPool.commonPool")
        || thread.getName().endsWith("delayScheduler")
        || thread.getName().equals("CompletableFutureDelayScheduler");
  }
}
