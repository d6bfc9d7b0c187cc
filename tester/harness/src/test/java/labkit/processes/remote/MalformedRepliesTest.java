package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import labkit.MoreOf;
import labkit.cluster.RunSettings;
import labkit.cluster.TestRun;
import labkit.processes.Node;
import labkit.processes.NodeProcess;
import labkit.usercode.RemoteThrowable;
import labrpc.NetworkClosedException;
import labrpc.hooks.RemoteService;
import org.junit.jupiter.api.Test;
import raft.ApplyChannel;
import raft.Persister;
import raft.RaftPeer;
import rsm.RsmPeer;

/** When a node sends malformed replies, its callers continue and the node is blamed. */
class MalformedRepliesTest {

  private static final int MAX_CALLS = 50;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());

  @Test
  void callersNeverHang() throws Throwable {
    fuzz(1_000);
  }

  @Test
  @MoreOf("callersNeverHang")
  void callersNeverHangInALongRun() throws Throwable {
    fuzz(30_000);
  }

  private void fuzz(int answers) throws Throwable {
    TestRun.execute(
        "lies",
        RunSettings.withSeed(1),
        () -> {
          int given = 0;
          for (int seed = 0; given < answers; seed++) {
            given += fuzzOneNode(seed);
          }
        });
  }

  /** Returns the number of replies that the node sent. */
  private int fuzzOneNode(int seed) throws Exception {
    Random random = new Random(seed);
    FaultyNode faulty = new FaultyNode(new Random(seed));
    failures.clear();
    RemoteNode node =
        new RemoteNode(TestRun.current(), "lies", new NodeProcess(faulty.process()), failures::add);
    Thread asking = Thread.ofPlatform().daemon().start(() -> askAll(node, random));

    boolean hasFinished = asking.join(TIMEOUT);

    assertThat(hasFinished).as("seed %d", seed).isTrue();
    assertThat(failures)
        .as("seed %d", seed)
        .allSatisfy(failure -> assertThat(failure).hasMessageStartingWith("lies sent "));
    faulty.end();
    node.killProcess();
    return faulty.answers();
  }

  private void askAll(RemoteNode node, Random random) {
    try {
      for (int calls = 0; calls < MAX_CALLS; calls++) {
        ask(node, random);
      }
    } catch (NetworkClosedException _) {
      // The malformed reply was detected.
    }
  }

  /** Exceptions that the node claims to have thrown are expected. Any other is a bug in the kit. */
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
        case 6 -> program.describeThreads();
        case 7 -> node.proxy(RsmPeer.class, 2).submit(1);
        default ->
            node.proxy(RaftPeer.Factory.class, 1)
                .make(List.of(), 1, new Persister(), new ApplyChannel());
      }
    } catch (NetworkClosedException e) {
      throw e;
    } catch (Exception | Error thrown) {
      if (thrown.getClass().getNestHost() != RemoteThrowable.class) {
        failures.add(thrown);
      }
    }
  }
}
