package labkit.labs.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import labkit.cluster.raft.Guarantees;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RaftCluster.Started;

/** Commands that a script starts in the background, and a check of what start() said about them. */
public final class OfferedCommands {

  private record Offered(int server, String command, CompletableFuture<Optional<Started>> result) {}

  private final RaftCluster cluster;
  private final List<Offered> offered = new ArrayList<>();

  public OfferedCommands(RaftCluster cluster) {
    this.cluster = cluster;
  }

  public void offer(int server, String command) {
    offered.add(
        new Offered(
            server, command, cluster.inBackground("offer", () -> cluster.start(server, command))));
  }

  /** With all servers connected, describes a command that is not at the index that it was given. */
  public Optional<String> check() throws InterruptedException {
    Guarantees.checkCatchUp(cluster.servers());
    if (cluster.servers().snapshotSize() > 0) { // Part 3D introduces persistBytes()
      cluster.checkPersistBytes(); // before another save can correct a stale size
    }
    cluster.agree();
    List<Object> log = cluster.appliedBy(0);
    for (Offered offer : offered) {
      boolean isUnique =
          offered.stream().filter(it -> it.command.equals(offer.command)).count() == 1;
      int actual = log.indexOf(offer.command) + 1;
      int promised = offer.result.join().map(Started::index).orElse(actual);
      if (isUnique && actual > 0 && actual != promised) {
        return Optional.of(
            "start(%s) on S%d returned index %d, but the command was committed at index %d"
                .formatted(offer.command, offer.server, promised, actual));
      }
    }
    return Optional.empty();
  }
}
