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

  /** The threads of the test, or of a server. */
  private record OfOwner(String owner, List<Thread> threads) {

    boolean handlesRequests() {
      return threads.stream().anyMatch(it -> it.getName().startsWith(ServerInstance.HANDLER));
    }

    Set<String> places() {
      return threads.stream().map(AllThreads::placeOf).collect(Collectors.toSet());
    }

    /** A line that also stands for this many other servers. */
    String line(int others) {
      return owner
          + (others > 0 ? " and " + others + " more like it" : "")
          + ": "
          + AllThreads.summary(threads);
    }
  }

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
    byOwner(survivors)
        .limit(MOST_LINES)
        .forEach(server -> run.warn("threads are still running after kill(): " + server.line(0)));
  }

  /**
   * A line for the test that says where its threads are, and a few for its servers. Servers whose
   * threads are at the same places share a line. Of many servers those come first that handle
   * requests.
   */
  static List<String> describeWaiting(TestRun run) {
    List<OwnedThread> all =
        of(run).stream()
            .filter(
                it -> !it.thread().getName().startsWith(StateSampler.NAME) || !it.at().isEmpty())
            .toList();
    List<OwnedThread> ofTest = all.stream().filter(it -> it.owner() == run).toList();
    List<OwnedThread> ofServers = all.stream().filter(it -> it.owner() != run).toList();

    Map<Set<String>, List<OfOwner>> byPlaces =
        byOwner(ofServers)
            .collect(
                Collectors.groupingBy(OfOwner::places, LinkedHashMap::new, Collectors.toList()));
    List<List<OfOwner>> alike = new ArrayList<>(byPlaces.values());
    if (alike.size() > MOST_OF_SERVERS) {
      alike.sort(Comparator.comparing(servers -> !servers.getFirst().handlesRequests()));
    }
    List<String> lines = new ArrayList<>();
    byOwner(ofTest).forEach(test -> lines.add(test.line(0)));
    alike.stream()
        .limit(MOST_OF_SERVERS)
        .forEach(servers -> lines.add(servers.getFirst().line(servers.size() - 1)));
    int others = alike.stream().skip(MOST_OF_SERVERS).mapToInt(List::size).sum();
    if (others > 0) {
      lines.add("... and " + Counted.of(others, "other server", "other servers"));
    }
    endedReceivers(ofServers).ifPresent(lines::add);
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
        : Optional.of("threads that were receiving from Raft and have exited: " + ended);
  }

  private static Stream<OfOwner> byOwner(List<OwnedThread> threads) {
    Map<String, List<Thread>> byName = new TreeMap<>();
    for (OwnedThread found : threads) {
      byName.computeIfAbsent(found.owner().toString(), _ -> new ArrayList<>()).add(found.thread());
    }
    return byName.entrySet().stream().map(its -> new OfOwner(its.getKey(), its.getValue()));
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
