package labkit.runner;

import java.util.List;
import labkit.cluster.Cluster;
import labkit.cluster.LabTest;
import labkit.cluster.ServerFactory.Replica;
import labrpc.ClientEnd;
import labrpc.Service;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/**
 * The workload for recording the ahead-of-time (AOT) cache that speeds up a worker JVM's startup.
 * One test passes and one fails, so that the classes of both paths are cached.
 */
@LabTest
public final class WorkerAotTraining {

  static final class Echo {

    public Word say(Word word) {
      return word;
    }
  }

  record Word(String text) {}

  @Test
  void passes() {
    Cluster cluster =
        new Cluster(
            3,
            Cluster.Net.RELIABLE,
            (peers, me, disk) -> new Replica(List.of(Service.of(new Echo())), () -> {}));
    cluster.servers().startAll();
    cluster.begin("Test warm-up");
    for (ClientEnd end : cluster.makeClerkEnds().ends()) {
      Assertions.assertTrue(end.call("Echo.say", new Word("hello"), Word.class).isPresent());
    }
    cluster.end();
  }

  @Test
  void fails() {
    Assertions.assertEquals("expected", "found");
  }
}
