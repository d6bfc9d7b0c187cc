package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import fixtures.Saving;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import labkit.MoreOf;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.processes.NodePool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.Persister;
import raft.RaftPeer;

/** A save that has returned survives SIGKILL intact. One still in progress is all or nothing. */
class SavingTest {

  private static final int MAX_LIFETIME_MS = 30;

  private final Random random = new Random(1);

  @Tag("long")
  @Test
  void completedSavesSurviveAKill() throws Throwable {
    killRepeatedly(2);
  }

  @Test
  @MoreOf("completedSavesSurviveAKill")
  void completedSavesSurviveManyKills() throws Throwable {
    killRepeatedly(30);
  }

  /** Each kill costs a JVM, and falls at another moment in every run. */
  private void killRepeatedly(int kills) throws Throwable {
    TestRun.execute(
        Saving.class.getName(),
        "kills",
        RunSettings.withSeed(1),
        () -> {
          for (int kill = 0; kill < kills; kill++) {
            saveAndKill();
          }
        });
    NodePool.resize(0);
  }

  private void saveAndKill() throws Exception {
    Files.deleteIfExists(Saving.RETURNED);
    List<Throwable> failures = new ArrayList<>();
    Persister disk = new Persister();
    RemoteNode node = new RemoteNode(TestRun.current(), "kills", NodePool.take(), failures::add);
    node.awaitReady();
    RaftPeer _ =
        node.load(RaftPeer.Factory.class, new byte[0], List.of(), false)
            .make(List.of(), 0, disk, new ApplyChannel());
    await().until(() -> returned() > 0);
    Thread.sleep(random.nextInt(MAX_LIFETIME_MS), random.nextInt(1_000_000));

    node.killProcess();

    int returned = returned();
    assertThat(failures).isEmpty();
    assertThat(Saving.last(disk.readRaftState(), disk.readSnapshot()))
        .isBetween(returned, returned + 1);
  }

  private static int returned() throws Exception {
    return Files.exists(Saving.RETURNED) && Files.size(Saving.RETURNED) >= 4
        ? ByteBuffer.wrap(Files.readAllBytes(Saving.RETURNED)).getInt()
        : 0;
  }
}
