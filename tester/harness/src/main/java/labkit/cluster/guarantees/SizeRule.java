package labkit.cluster.guarantees;

import static labkit.cluster.clients.EdgeCases.ALLOWED_FACTOR;
import static labkit.cluster.clients.EdgeCases.SMALLEST_CHECKED_LIMIT;

import java.time.Duration;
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
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final ObservedGroup group;
  private int limitOfNextStart = -1;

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
        && bytes > (long) ALLOWED_FACTOR * Math.max(server.maxRaftState, SMALLEST_CHECKED_LIMIT)
        && bytes >= server.stateBytes;
  }

  private boolean isAtFault(Server server) {
    return server.isRunning
        && server.commandsOverLimit > MAX_COMMANDS_OVER_LIMIT
        && isStillGrowing(server);
  }

  void check() throws InterruptedException {
    for (Server server : group.servers) {
      if (isAtFault(server)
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
