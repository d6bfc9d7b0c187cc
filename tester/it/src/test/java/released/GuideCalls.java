package released;

import java.time.Duration;
import java.util.List;
import labkit.cluster.Cluster;
import labkit.cluster.LabTest;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerGroup;
import labkit.cluster.ServersFolder;
import labkit.cluster.TestRun;
import labkit.cluster.environment.CrashPoints.Moment;

/**
 * The calls that the guide for lab authors listed, outside its tutorial, before the API was
 * declared. This class is compiled and inspected, but never run.
 */
@LabTest(limitSeconds = 600)
final class GuideCalls {

  private GuideCalls() {}

  static void callAll(Duration limit) throws InterruptedException {
    ServerFactory factory = (_, _, _) -> ServerFactory.Replica.of().running(() -> {});
    Cluster cluster = new Cluster(3, Cluster.Net.UNRELIABLE, factory);
    cluster.makeClerkEnds(4).confineTo(List.of(0));
    cluster.addGroup(2, 3, factory).startAll();
    cluster.group(2).crash(1);
    cluster.removeGroup(2);
    cluster.makeConnections(4).named("server-2-1");
    cluster.makeConnections(4).disconnect();
    cluster.makeConnections(4).connect();
    cluster.log("text");
    cluster.operations().call(1, "map a.txt").done("12 pairs");

    ServerGroup servers = cluster.servers();
    servers.start(1);
    servers.disconnect(1);
    servers.connect(1);
    servers.partition(List.of(0), List.of(1, 2));
    servers.awaitProgramEnd(limit);
    servers.exit();

    TestRun run = cluster.run();
    run.crashPoints().watch(List.of(1), Moment.WRITTEN, 3).await(limit, servers::crash);
    run.random();
    run.callTest(() -> new ServersFolder(run));
    run.breaksRule("S1 replied early", 1, 2);
    run.explainFailures(message -> message);
    run.events().markNotApplicable("why");
  }
}
