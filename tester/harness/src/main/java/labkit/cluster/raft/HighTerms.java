package labkit.cluster.raft;

import java.time.Duration;
import java.util.function.IntSupplier;
import labkit.cluster.ServerGroup;

/**
 * Brings servers into terms beyond 127. Up to there the JVM has one Integer object for each number,
 * so that a comparison with {@code ==} works by chance.
 */
public final class HighTerms {

  private static final int MAX_CACHED = 127;
  private static final int HIGH = 130;
  private static final Duration LONGEST = Duration.ofSeconds(80);
  private static final Duration VERY_LATE = Duration.ofSeconds(5);

  private HighTerms() {}

  /**
   * Raises the terms of servers that are all connected. As long as votes arrive too late, each
   * election does only this. Servers with slow elections or with pre-vote may stay below.
   *
   * @param newestTerm the newest term that any of them knows
   * @return whether a server has reached a term beyond 127
   */
  public static boolean reach(ServerGroup servers, IntSupplier newestTerm)
      throws InterruptedException {
    holdReplies(servers, VERY_LATE);
    long limit = System.nanoTime() + LONGEST.toNanos();
    while (newestTerm.getAsInt() < HIGH && System.nanoTime() < limit) {
      Thread.sleep(RaftCluster.ELECTION_TIMEOUT);
    }
    holdReplies(servers, Duration.ZERO);
    return newestTerm.getAsInt() > MAX_CACHED;
  }

  private static void holdReplies(ServerGroup servers, Duration howLong) {
    for (int from : servers.all()) {
      servers.all().forEach(to -> servers.holdReplies(from, to, howLong));
    }
  }
}
