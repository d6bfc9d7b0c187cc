package counter;

import counter.CounterServer.AddArgs;
import counter.CounterServer.AddReply;
import labkit.checker.Model;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ModelHistory;
import labkit.cluster.RetryingClerk;
import labkit.cluster.ServerFactory.Replica;
import labkit.junit.SimulatedTest;

@LabTest
class CounterModelTest {

  record Increment() {}

  static class CounterModel implements Model<Integer, Increment, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer, Integer> step(Integer total, Increment input) {
      return new Step<>(total + 1, total + 1); // the next state, and the output
    }
  }

  @SimulatedTest
  void incrementsAreLinearizable() throws Exception {
    Cluster cluster = new Cluster(1, Net.UNRELIABLE, (_, _, _) -> Replica.of(new CounterServer()));
    cluster.servers().startAll();
    cluster.begin("Test: concurrent increments");
    ModelHistory<Increment, Integer> history = new ModelHistory<>(cluster, new CounterModel());
    cluster.startClients(3, client -> addTenTimes(cluster, history, client)).get();
    history.checkLinearizable();
    cluster.end();
  }

  static void addTenTimes(Cluster cluster, ModelHistory<Increment, Integer> history, int client) {
    RetryingClerk clerk = new RetryingClerk(cluster.makeClerkEnds(client).ends());
    for (int i = 0; i < 10; i++) {
      AddArgs args = new AddArgs(/* requestId= */ 10 * client + i);
      history.call(
          client,
          new Increment(),
          () -> clerk.call("CounterServer.add", args, AddReply.class, _ -> true),
          answer -> answer.reply().total());
    }
  }
}
