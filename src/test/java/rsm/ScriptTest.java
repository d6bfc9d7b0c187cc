package rsm;

import labkit.cluster.LabTest;
import labkit.cluster.raft.PlaysScript;
import labkit.labs.rsm.RsmScriptPlayer;
import org.junit.jupiter.api.Test;

/**
 * Steers the Rsm under test through one tricky scenario at a time. Each test's steps are in the
 * script that it names: scripts/rsm/NAME.play. Run your own with {@code make SCRIPT=FILE rsm1}; see
 * docs/students/scripts.md.
 */
@LabTest
class ScriptTest extends RsmScriptPlayer {

  // Does submit() return if its leader steps down, and nothing is ever applied at its log index?
  @Test
  @PlaysScript("lost-office")
  void TestScriptLostOffice4A() throws InterruptedException {
    runScript();
  }

  // Does submit() return WrongLeader if a new leader commits another operation at its log index?
  @Test
  @PlaysScript("overwritten")
  void TestScriptOverwritten4A() throws InterruptedException {
    runScript();
  }

  // Does submit() return if a snapshot covers its log index?
  @Test
  @PlaysScript("skipped-index")
  void TestScriptSkippedIndex4C() throws InterruptedException {
    runScript();
  }

  // ---- explorations, which make explore runs. Each tries many combinations of the choices in
  // scripts/rsm/choices.txt; see docs/students/simulation.md.

  // Does every submit() return the right result, however its leader is replaced and returns?
  @Test
  void TestExploreSubmits4A() throws InterruptedException {
    runScript();
  }

  // May submit() and kill() be called at any point, and overlap in any way?
  @Test
  void TestExploreCalls4A() throws InterruptedException {
    runScript();
  }

  // The same, with snapshots.
  @Test
  void TestExploreCalls4C() throws InterruptedException {
    runScript();
  }

  // Does every submit() return the right result when snapshots replace the log?
  @Test
  void TestExploreSubmits4C() throws InterruptedException {
    runScript();
  }

  /** The entry point for a script that you name with SCRIPT=. */
  void TestScript() throws InterruptedException {
    runScript();
  }

  private void runScript() throws InterruptedException {
    play(Rsm::new);
  }
}
