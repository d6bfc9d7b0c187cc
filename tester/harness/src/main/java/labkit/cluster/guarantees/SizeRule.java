package labkit.cluster.guarantees;

import static labkit.cluster.clients.EdgeCases.ALLOWED_FACTOR;
import static labkit.cluster.clients.EdgeCases.SMALLEST_CHECKED_LIMIT;

import java.time.Duration;
import java.util.Collection;
import labkit.cluster.CheckFailedError;
import labkit.cluster.clients.Await;
import labkit.cluster.guarantees.ObservedGroup.Server;
import labkit.events.Harm;

/**
 * A service keeps its Raft state within the limit, whatever operations it executes. Uncommitted
 * entries or a few large ones can exceed any limit, so a server is at fault only if it has gone on
 * executing commands without compacting its log.
 */
public final class SizeRule {

  private static final int MAX_COMMANDS_OVER_LIMIT = 25;

  /** For a service that takes its snapshots in the background. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final ObservedGroup group;
  private int limitOfNextStart = -1;
  private int factor = ALLOWED_FACTOR;

  SizeRule(ObservedGroup group) {
    this.group = group;
  }

  public void setLimit(int bytes) {
    setLimitOfNextStart(bytes);
    group.servers.forEach(this::onStart);
  }

  public void setLimitOfNextStart(int bytes) {
    limitOfNextStart = bytes;
  }

  public void setFactor(int factor) {
    this.factor = factor;
  }

  void onStart(Server server) {
    server.maxRaftState = limitOfNextStart;
  }

  void onCommand(Server server) {
    server.commandsOverLimit = isStillGrowing(server) ? server.commandsOverLimit + 1 : 0;
    server.stateBytes = server.raftStateSize();
  }

  private boolean isStillGrowing(Server server) {
    int bytes = server.raftStateSize();
    return server.maxRaftState >= 0
        && bytes > (long) factor * Math.max(server.maxRaftState, SMALLEST_CHECKED_LIMIT)
        && bytes >= server.stateBytes;
  }

  private boolean isAtFault(Server server) {
    return server.isRunning
        && server.commandsOverLimit > MAX_COMMANDS_OVER_LIMIT
        && isStillGrowing(server);
  }

  void check(Collection<Integer> among) throws InterruptedException {
    for (Server server : group.servers) {
      if (among.contains(server.number)
          && isAtFault(server)
          && group.hasTimeToWait()
          && !Await.until(GRACE, () -> !isAtFault(server))) {
        throw CheckFailedError.tooMuch(
            Harm.SPACE,
            "S%d's Raft state has grown to %d bytes, although maxRaftState is %d; it has applied"
                + " its last %d commands without compacting its log",
            server.number,
            server.raftStateSize(),
            server.maxRaftState,
            server.commandsOverLimit);
      }
    }
  }
}
