package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.processes.Node;
import labkit.processes.NodeProcess;
import labrpc.NetworkClosedException;
import labrpc.RemoteService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.Persister;
import raft.RaftPeer;
import rsm.RsmPeer;

/** Nodes whose answers do not fit the questions: callers go on, and the node is blamed. */
class LiesTest {

  private static final int MOST_QUESTIONS = 50;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());

  @Test
  void whoAsksALiarGoesOn() throws Throwable {
    askAbout(1_000);
  }

  @Tag("long")
  @Tag("soak")
  @Test
  void whoAsksLiarsForLongGoesOn() throws Throwable {
    askAbout(30_000);
  }

  private void askAbout(int answers) throws Throwable {
    TestRun.execute(
        "lies",
        RunSettings.withSeed(1),
        () -> {
          int given = 0;
          for (int seed = 0; given < answers; seed++) {
            given += askOne(seed);
          }
        });
  }

  /** Returns how many answers it has given. */
  private int askOne(int seed) throws Exception {
    Random random = new Random(seed);
    Liar liar = new Liar(new Random(seed));
    failures.clear();
    RemoteNode node =
        new RemoteNode(TestRun.current(), "lies", new NodeProcess(liar.process()), failures::add);
    Thread asking = Thread.ofPlatform().daemon().start(() -> askAll(node, random));

    boolean hasGoneOn = asking.join(PATIENCE);

    assertThat(hasGoneOn).as("seed %d", seed).isTrue();
    assertThat(failures)
        .as("seed %d", seed)
        .allSatisfy(failure -> assertThat(failure).hasMessageStartingWith("lies sent "));
    liar.end();
    node.end();
    return liar.answers();
  }

  private void askAll(RemoteNode node, Random random) {
    try {
      for (int questions = 0; questions < MOST_QUESTIONS; questions++) {
        ask(node, random);
      }
    } catch (NetworkClosedException _) {
      // It has been found out.
    }
  }

  /** What it says it has thrown is passed on; anything else is a fault of the kit. */
  private void ask(RemoteNode node, Random random) {
    Node program = node.proxy(Node.class, 0);
    RaftPeer raft = node.proxy(RaftPeer.class, 2);
    try {
      switch (random.nextInt(9)) {
        case 0 ->
            program.load(new Node.Program("S1", "", "", new byte[0], List.of(), Set.of(), false));
        case 1 -> raft.start(1);
        case 2 -> raft.getState();
        case 3 -> raft.snapshot(1, new byte[0]);
        case 4 -> raft.persistBytes();
        case 5 -> node.proxy(RemoteService.class, 2).handle("requestVote", new byte[0]);
        case 6 -> program.places();
        case 7 -> node.proxy(RsmPeer.class, 2).submit(1);
        default ->
            node.proxy(RaftPeer.Factory.class, 1)
                .make(List.of(), 1, new Persister(), new ApplyChannel());
      }
    } catch (NetworkClosedException e) {
      throw e;
    } catch (Exception | Error thrown) {
      if (!thrown.getClass().getSimpleName().startsWith("There")) {
        failures.add(thrown);
      }
    }
  }
}
