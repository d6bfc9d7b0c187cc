package shardkv;

import labkit.cluster.Cluster.Net;
import labkit.cluster.LabTest;
import labkit.labs.shardkv.ShardSteps;
import org.junit.jupiter.api.Test;

/**
 * A cluster test to copy. Edit the copy, because an update may replace this file. {@code make
 * shardkv} runs every test that you add to this package, and none of them affects your points. See
 * docs/students/own-tests.md.
 */
@LabTest
class ExampleTest extends AbstractShardTest {

  @Test
  void keepsItsKeysWhenAGroupJoins() throws InterruptedException {
    ShardSteps steps = withKeys(Net.RELIABLE, "Example: a group joins");

    steps.expectJoin(2);
    steps.cluster().crashLeader(2);

    steps.checkAll(); // does every key still have its value?
    end(steps);
  }
}
