package kvraft;

import labkit.cluster.LabTest;
import labkit.cluster.raft.PlaysScript;
import labkit.labs.kvraft.KvScriptPlayer;
import org.junit.jupiter.api.Test;

/**
 * Steers the service under test through one tricky scenario at a time. Each test's steps are in the
 * script that it names: scripts/kvraft/NAME.play. Run your own with {@code make SCRIPT=FILE
 * kvraft1}; see docs/students/scripts.md.
 */
@LabTest
class ScriptTest extends KvScriptPlayer {

  // If two clients overwrite the same version of a key, does exactly one succeed?
  @Test
  @PlaysScript("two-writers")
  void TestScriptTwoWriters4B() throws InterruptedException {
    runScript();
  }

  // If a Put's reply is lost, does it take effect only once, and is the clerk's result accurate?
  @Test
  @PlaysScript("duplicate-put")
  void TestScriptDuplicatePut4B() throws InterruptedException {
    runScript();
  }

  // Does a leader that has been cut off avoid answering a Get with a stale value?
  @Test
  @PlaysScript("stale-read")
  void TestScriptStaleRead4B() throws InterruptedException {
    runScript();
  }

  // Does a leader avoid answering a Get with a stale value after a long pause?
  @Test
  @PlaysScript("paused-leader")
  void TestScriptPausedLeader4B() throws InterruptedException {
    runScript();
  }

  // If two leaders put different requests at one log index, does each client get its own result?
  @Test
  @PlaysScript("lost-leadership")
  void TestScriptLostLeadership4B() throws InterruptedException {
    runScript();
  }

  // Do snapshots hold enough for the service to survive a crash of every server?
  @Test
  @PlaysScript("restart-from-snapshot")
  void TestScriptRestartFromSnapshot4C() throws InterruptedException {
    runScript();
  }

  // Does a running replica replace its own state when it installs a snapshot?
  @Test
  @PlaysScript("lagging-replica")
  void TestScriptLaggingReplica4C() throws InterruptedException {
    runScript();
  }

  // ---- explorations, which make explore runs. Each tries many combinations of the choices in
  // scripts/kvraft/choices.txt; see docs/students/simulation.md.

  // Is every result accurate, however far a request gets before its leader is replaced?
  @Test
  void TestExploreRequests4B() throws InterruptedException {
    runScript();
  }

  // Does a waiting operation complete in time, however long an outage has lasted?
  @Test
  void TestExploreOutages4B() throws InterruptedException {
    runScript();
  }

  // Is every result accurate when snapshots replace the log?
  @Test
  void TestExploreRequests4C() throws InterruptedException {
    runScript();
  }

  // Does a replica that has fallen behind end up with the same data as the others?
  @Test
  void TestExploreReplicas4C() throws InterruptedException {
    runScript();
  }

  /** The entry point for a script that you name with SCRIPT=. */
  void TestScript() throws InterruptedException {
    runScript();
  }

  private void runScript() throws InterruptedException {
    play(KvServer::new, Clerk::new);
  }
}
