package labkit.cluster.raft;

import java.time.Duration;
import java.util.function.IntSupplier;
import labkit.cluster.ServerGroup;

/**
 * Drives servers into terms above 127. Up to 127, the JVM caches one Integer object per value, so
 * comparing with {@code ==} happens to work.
 */
public final class HighTerms {

  private static final int MAX_CACHED_INTEGER = 127;
  private static final int TARGET_TERM = 130;
  private static final Duration TIMEOUT = Duration.ofSeconds(80);
  private static final Duration VOTE_DELAY = Duration.ofSeconds(5);

  private HighTerms() {}

  /**
   * Raises the terms of a fully connected group by delaying every reply, including votes, so that
   * each election fails. Servers with slow elections or with pre-vote may not get that far.
   *
   * @param highestTerm returns the highest term that any server knows
   * @return whether a server reached a term above 127
   */
  public static boolean reach(ServerGroup servers, IntSupplier highestTerm)
      throws InterruptedException {
    holdReplies(servers, VOTE_DELAY);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (highestTerm.getAsInt() < TARGET_TERM && System.nanoTime() < deadline) {
      Thread.sleep(RaftCluster.ELECTION_TIMEOUT);
    }
    holdReplies(servers, Duration.ZERO);
    return highestTerm.getAsInt() > MAX_CACHED_INTEGER;
  }

  private static void holdReplies(ServerGroup servers, Duration howLong) {
    for (int from : servers.all()) {
      servers.all().forEach(to -> servers.holdReplies(from, to, howLong));
    }
  }
}
