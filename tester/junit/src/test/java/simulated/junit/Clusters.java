package simulated.junit;

import codec.Codec;
import labkit.cluster.Cluster;
import labkit.cluster.ServerFactory.Replica;
import labkit.junit.SimulatedTest;
import labrpc.ClientEnd;

/** Tests that start a cluster. */
public class Clusters {

  public record Ping(int number) {}

  public record Box(Object value) {}

  /** The first server to be created runs the static block. */
  public static class Echo {

    static {
      Codec.register(Ping.class);
    }

    public Box echo(Box box) {
      return box;
    }
  }

  @SimulatedTest(seeds = 2)
  void registersInAStaticBlock() throws InterruptedException {
    Cluster cluster = new Cluster(2, Cluster.Net.RELIABLE, (_, _, _) -> Replica.of(new Echo()));
    cluster.servers().startAll();
    cluster.begin("echo");
    for (ClientEnd end : cluster.makeClerkEnds(0).ends()) {
      end.call("Echo.echo", new Box(new Ping(1)), Box.class).orElseThrow();
    }
    cluster.end();
  }
}
