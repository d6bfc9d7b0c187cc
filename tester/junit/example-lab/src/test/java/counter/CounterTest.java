package counter;

import static labkit.cluster.Expect.expect;

import counter.CounterServer.AddArgs;
import counter.CounterServer.AddReply;
import java.util.Optional;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.cluster.ServerFactory.Replica;
import labkit.junit.SimulatedTest;
import labrpc.ClientEnd;
import org.junit.jupiter.api.Test;

@LabTest
class CounterTest {

  @SimulatedTest
  void retriesCountOnce() {
    addTenTimes();
  }

  @Test
  void retriesCountOnceInRealTime() {
    addTenTimes();
  }

  private static void addTenTimes() {
    Cluster cluster = new Cluster(1, Net.UNRELIABLE, (_, _, _) -> Replica.of(new CounterServer()));
    cluster.servers().startAll();
    cluster.begin("Test: retries count once");
    ClientEnd server = cluster.makeClerkEnds().ends().getFirst();
    for (int id = 1; id <= 10; id++) {
      Optional<AddReply> reply = Optional.empty();
      while (reply.isEmpty()) {
        reply = server.call("CounterServer.add", new AddArgs(id), AddReply.class);
      }
      expect(reply.get().total() == id, "expected a total of %d, but got %s", id, reply.get());
    }
    cluster.end();
  }
}
