package labkit.labs.raft;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.cluster.Cluster.Net;
import labkit.cluster.raft.ExplorationActions;
import labkit.cluster.raft.NetworkActions;
import labkit.cluster.raft.RaftCluster;
import labkit.cluster.raft.RunsScripts;
import labkit.cluster.raft.ScriptPlay;
import labkit.cluster.raft.ServerActions;
import labkit.script.Action.ExpectApplied;
import labkit.script.Action.ExpectAppliedAnywhere;
import labkit.script.Action.ExpectNotApplied;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.OfBackgroundCalls;
import labkit.script.Action.OfExploration;
import labkit.script.Action.OfRaft;
import labkit.script.Action.OfServers;
import labkit.script.Action.Offer;
import labkit.script.Action.ShutDown;
import labkit.script.Action.SnapshotAtAnyPoint;
import labkit.script.Action.Submit;
import labkit.script.Action.TakeSnapshot;
import raft.RaftPeer;

/** Translates the lines of a script into actions on a {@link RaftCluster}. */
@RunsScripts({
  OfServers.class,
  OfRaft.class,
  OfExploration.class,
  ExpectAppliedAnywhere.class,
  Offer.class,
  OfBackgroundCalls.class,
  ShutDown.class,
  SnapshotAtAnyPoint.class
})
public abstract class RaftScriptPlayer {

  private static final Optional<String> DONE = Optional.empty();

  /** Runs the script that the user named, or else the current test's script. */
  protected final void play(RaftPeer.Factory raft) throws InterruptedException {
    ScriptPlay play = ScriptPlay.current();
    RaftCluster cluster = new RaftCluster(play.script().servers(), Net.RELIABLE, raft);
    cluster.network().longDelays(false);
    NetworkActions network = new NetworkActions(cluster.cluster());
    ServerActions servers = new ServerActions(cluster, network);
    cluster.begin(play.script().name());
    OfferedCommands offers = new OfferedCommands(cluster);
    play.run(
        network,
        new ExplorationActions(
                play.script(),
                network,
                servers,
                Set.of("raft"),
                action ->
                    switch (action) {
                      case Offer(int server, String command) -> {
                        offers.offer(server, command);
                        yield DONE;
                      }
                      case ExpectRecovery() -> offers.check();
                      case OfRaft ofRaft -> perform(cluster, ofRaft);
                      case OfServers ofServers -> servers.perform(ofServers);
                      default -> throw new IllegalArgumentException(action.toString());
                    })
            .withBackgroundCalls(server -> cluster.start(server, cluster.randomCommand())));
    cluster.end();
  }

  private static String whyNotStarted(RaftCluster cluster, int server) {
    return cluster.leads(server)
        ? "start() of S%d says that it is not the leader, but getState() says that it is"
            .formatted(server)
        : "S%d is not the leader".formatted(server);
  }

  private static Optional<String> perform(RaftCluster cluster, OfRaft action) {
    return switch (action) {
      case Submit(int server, String command) ->
          cluster.start(server, command).isPresent()
              ? DONE
              : Optional.of(whyNotStarted(cluster, server));
      case TakeSnapshot(int server) ->
          cluster.takeSnapshot(server).filter(index -> index > 0).isPresent()
              ? DONE
              : Optional.of("S%d has applied nothing".formatted(server));
      case ExpectApplied(int server, String command, int index) -> {
        List<Object> applied = cluster.appliedBy(server);
        yield index <= applied.size() && applied.get(index - 1).equals(command)
            ? DONE
            : Optional.of(applied(server, applied));
      }
      case ExpectNotApplied(int server, String command) -> {
        List<Object> applied = cluster.appliedBy(server);
        yield applied.contains(command) ? Optional.of(applied(server, applied)) : DONE;
      }
    };
  }

  private static String applied(int server, List<Object> commands) {
    String all =
        IntStream.rangeClosed(1, commands.size())
            .mapToObj(index -> commands.get(index - 1) + " at " + index)
            .collect(Collectors.joining(", "));
    return "S%d has applied %s".formatted(server, all.isEmpty() ? "nothing" : all);
  }
}
