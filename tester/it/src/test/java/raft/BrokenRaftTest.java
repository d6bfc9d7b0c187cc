package raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.cluster.Cluster.Net.RELIABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import labkit.cluster.CheckFailedError;
import labkit.cluster.GoldenMessages;
import labkit.cluster.Outcome;
import labkit.cluster.raft.RaftCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The course's tests fail on a broken Raft, and say what is wrong. */
@SuppressWarnings("NullAway") // broken Rafts return null
@Tag("simulated")
@Tag("golden")
@Tag("long")
class BrokenRaftTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-raft");

  /** The course's tests, running on these Rafts instead of the reference. */
  private static RaftTest courseTests(RaftPeer.Factory rafts) {
    return new RaftTest() {
      @Override
      RaftPeer.Factory raft() {
        return rafts;
      }
    };
  }

  /** Asserts that one of the harness's checks fails the test. */
  private static void assertHarnessFails(Executable test, String messagePattern) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.message()).matches(messagePattern);
    assertThat(outcome.failure().orElseThrow()).isInstanceOf(CheckFailedError.class);
  }

  /**
   * For failure messages that the original course's tests do not have; compares with the golden
   * file. Server numbers are masked, because any server may be the first to report.
   */
  private static void assertHarnessFailsGolden(Executable test, String key) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.failure()).containsInstanceOf(CheckFailedError.class);
    GOLDEN.assertMatches(key, outcome.message().replaceAll("server \\d", "server N"));
  }

  /** Asserts that an assertion in the test method itself fails. */
  private static void assertTestFails(Executable test, String messagePattern) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.message()).matches(messagePattern);
    assertThat(outcome.failure().orElseThrow()).isExactlyInstanceOf(AssertionError.class);
  }

  private static FakeRafts withState(BiFunction<Integer, RaftState, RaftState> change) {
    return new FakeRafts() {
      @Override
      RaftState state(int me) {
        return change.apply(me, super.state(me));
      }
    };
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(BrokenRaftTest.class);
  }

  @Test
  void unmodifiedFakesPass() {
    List<Executable> tests =
        List.of(
            courseTests(new FakeRafts())::TestBasicAgree3B,
            courseTests(new FakeRafts())::TestRPCBytes3B,
            courseTests(new FakeRafts())::TestSnapshotInit3D);
    for (Executable test : tests) {
      assertThat(Outcome.of(test).failure()).isEmpty();
    }
  }

  // ---- 3A

  @Test
  void catchesAMissingLeader() {
    FakeRafts rafts = withState((_, state) -> new RaftState(state.term(), false));
    assertHarnessFails(courseTests(rafts)::TestInitialElection3A, "expected one leader, got none");
  }

  @Test
  void catchesTwoLeadersInATerm() {
    FakeRafts rafts = withState((me, _) -> new RaftState(7, me < 2));
    assertHarnessFails(courseTests(rafts)::TestInitialElection3A, "term 7 has 2 \\(>1\\) leaders");
  }

  @Test
  void acceptsLeadersInDifferentTerms() {
    FakeRafts rafts = withState((me, _) -> new RaftState(me, true));
    Outcome outcome =
        Outcome.of(
            () -> assertThat(new RaftCluster(3, RELIABLE, rafts).checkOneLeader()).isEqualTo(2));
    assertThat(outcome.failure()).isEmpty();
  }

  @Test
  void catchesDisagreementOnTheTerm() {
    FakeRafts rafts = withState((me, state) -> new RaftState(1 + me, state.isLeader()));
    assertHarnessFails(
        courseTests(rafts)::TestInitialElection3A,
        "servers disagree on term: \\{1=\\[0\\], 2=\\[1\\], 3=\\[2\\]\\} \\(term=servers\\)");
  }

  @Test
  void catchesALeaderInTerm0() {
    FakeRafts rafts = withState((_, state) -> new RaftState(0, state.isLeader()));
    assertTestFails(
        courseTests(rafts)::TestInitialElection3A, "term is 0, but should be at least 1");
  }

  /** A student's getMessage() could block forever, so the test's thread must not call it. */
  @Test
  void readsAnExceptionsMessageOnTheServersThread() {
    AtomicReference<Thread> test = new AtomicReference<>();
    AtomicReference<Thread> messageReader = new AtomicReference<>();
    RaftPeer.Factory rafts =
        (_, _, _, _) -> {
          throw new IllegalStateException() {
            @Override
            public String getMessage() {
              messageReader.compareAndSet(null, Thread.currentThread());
              return "no peers";
            }
          };
        };
    Executable election = courseTests(rafts)::TestInitialElection3A;
    Outcome outcome =
        Outcome.of(() -> {
          test.set(Thread.currentThread());
          election.execute();
        });
    assertThat(outcome.message()).contains("no peers");
    assertThat(messageReader.get()).isNotNull().isNotSameAs(test.get());
  }

  @Test
  void catchesALeaderWithoutAMajority() {
    assertHarnessFails(
        () -> new RaftCluster(3, RELIABLE, new FakeRafts()).checkNoLeader(),
        "expected no leader among connected servers, but 0 claims to be leader");
  }

  // ---- 3B

  /** The messages that a server delivers to its service for one entry. */
  @FunctionalInterface
  private interface Messages {
    List<ApplyMsg> of(int me, int index, Object command);
  }

  private static FakeRafts withMessages(Messages messages) {
    return new FakeRafts() {
      @Override
      List<ApplyMsg> messages(int me, int index, Object command) {
        return messages.of(me, index, command);
      }
    };
  }

  @Test
  void catchesCommandsAppliedOutOfOrder() {
    FakeRafts rafts =
        withMessages((me, index, command) ->
            List.of(new ApplyMsg.Command(command, me == 1 ? 3 - index : index)));
    assertHarnessFails(
        courseTests(rafts)::TestBasicAgree3B,
        "server 1 apply out of order, expected index 1, got 2");
  }

  @Test
  void catchesCommandsAppliedTwice() {
    FakeRafts rafts =
        withMessages((_, index, command) -> {
          ApplyMsg message = new ApplyMsg.Command(command, index);
          return List.of(message, message);
        });
    assertHarnessFails(
        courseTests(rafts)::TestBasicAgree3B,
        "server \\d apply out of order, expected index 2, got 1");
  }

  @Test
  void catchesDifferentCommandsAtAnIndex() {
    FakeRafts rafts =
        withMessages((me, index, command) ->
            List.of(new ApplyMsg.Command(me == 2 ? "another" : command, index)));
    assertHarnessFails(courseTests(rafts)::TestBasicAgree3B, "server 2 .*\"another\".* index 1,.*");
  }

  /** Claims to equal every object. */
  private static final class EqualToAll {

    @Override
    public boolean equals(Object other) {
      return true;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  @Test
  void catchesAnObjectThatEqualsEveryCommand() {
    FakeRafts rafts =
        withMessages((_, index, _) -> List.of(new ApplyMsg.Command(new EqualToAll(), index)));
    assertHarnessFailsGolden(courseTests(rafts)::TestBasicAgree3B, "foreign object");
  }

  @Test
  void catchesANullCommand() {
    FakeRafts rafts = withMessages((_, index, _) -> List.of(new ApplyMsg.Command(null, index)));
    assertHarnessFailsGolden(courseTests(rafts)::TestBasicAgree3B, "null command");
  }

  @Test
  void catchesNullResults() {
    assertHarnessFailsGolden(
        courseTests(withState((_, _) -> null))::TestInitialElection3A, "null state");
    assertHarnessFailsGolden(
        courseTests(withStartResult(_ -> null))::TestBasicAgree3B, "null start result");
  }

  @Test
  void catchesIndex0() {
    assertHarnessFailsGolden(
        courseTests(withStartResult(_ -> new StartResult(0, 1, true)))::TestBasicAgree3B,
        "index 0");
  }

  @Test
  void catchesAnImpossiblyHighIndex() {
    assertHarnessFailsGolden(
        courseTests(
                withStartResult(result ->
                    new StartResult(result.index() + 7, result.term(), result.isLeader())))
            ::TestBasicAgree3B,
        "index too high");
  }

  private static FakeRafts withStartResult(UnaryOperator<StartResult> change) {
    return new FakeRafts() {
      @Override
      StartResult startResult(StartResult result) {
        return change.apply(result);
      }
    };
  }

  /** The leader rejects these commands, yet goes on leading its term. */
  private static FakeRafts rejectingEveryFifthCommand() {
    AtomicInteger commands = new AtomicInteger();
    return withStartResult(
        result -> commands.incrementAndGet() % 5 == 0 ? new StartResult(0, 1, false) : result);
  }

  @Test
  void catchesALeaderThatRejectsCommands() {
    assertHarnessFailsGolden(
        courseTests(rejectingEveryFifthCommand())::TestConcurrentStarts3B,
        "rejected concurrent start");
    assertHarnessFailsGolden(
        courseTests(rejectingEveryFifthCommand())::TestCount3B, "rejected start");
  }

  @Test
  void callsStartAsOftenAsTheOriginalTests() {
    // One command to find the starting index, then the batch whose RPCs are counted.
    assertThat(commandsStartedBy(RaftTest::TestCount3B)).isEqualTo(1 + 11);
    // A first command, enough more to trigger a snapshot, and one after each of two restarts.
    assertThat(commandsStartedBy(RaftTest::TestSnapshotInit3D)).isEqualTo(1 + 11 + 1 + 1);
  }

  @FunctionalInterface
  private interface CourseTest {
    void run(RaftTest test) throws Exception;
  }

  private static int commandsStartedBy(CourseTest test) {
    AtomicInteger commands = new AtomicInteger();
    FakeRafts rafts =
        withStartResult(result -> {
          commands.incrementAndGet();
          return result;
        });
    assertThat(Outcome.of(() -> test.run(courseTests(rafts))).failure()).isEmpty();
    return commands.get();
  }

  @Test
  void catchesCommandsThatNeverCommit() {
    FakeRafts rafts = withMessages((_, _, _) -> List.of());
    assertHarnessFails(
        courseTests(rafts)::TestBasicAgree3B, "one\\(100\\) failed to reach agreement");
  }

  @Test
  void catchesAServerThatAppliesNothing() {
    FakeRafts rafts =
        withMessages((me, index, command) ->
            me == 1 ? List.of() : List.of(new ApplyMsg.Command(command, index)));
    assertHarnessFails(
        courseTests(rafts)::TestBasicAgree3B, "one\\(100\\) failed to reach agreement");
  }

  @Test
  void catchesCommandsAppliedBeforeStart() {
    CompletableFuture<Boolean> early = new CompletableFuture<>();
    FakeRafts rafts = new FakeRafts();
    RaftPeer.Factory factory =
        (ends, me, persister, channel) -> {
          if (me == 0) {
            Thread.ofVirtual().start(() -> early.complete(sendTwo(channel)));
          } else {
            early.join();
          }
          return rafts.make(ends, me, persister, channel);
        };
    assertHarnessFailsGolden(courseTests(factory)::TestBasicAgree3B, "applied before start");
  }

  /** The channel is unbuffered, so once the second is received, the first has been applied. */
  private static boolean sendTwo(ApplyChannel channel) {
    try {
      return channel.send(new ApplyMsg.Command(0, 1)) && channel.send(new ApplyMsg.Command(0, 2));
    } catch (InterruptedException _) {
      return false;
    }
  }

  @Test
  void catchesACommitWithoutAMajority() {
    assertTestFails(
        courseTests(new FakeRafts())::TestFailNoAgree3B, "\\d committed but no majority");
  }

  @Test
  void catchesTooManyBytes() {
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          void onCommandStarted(Peer leader, Object command) {
            for (int i = 0; i < 3; i++) {
              leader.broadcast(command.toString());
            }
          }
        };
    assertTestFails(
        courseTests(rafts)::TestRPCBytes3B, "too many RPC bytes; got 3\\d{5}, expected 150000");
  }

  @Test
  void catchesTooManyRpcs() {
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          void onCommandStarted(Peer leader, Object command) {
            leader.broadcast("entry");
            leader.broadcast("entry again");
          }
        };
    assertTestFails(courseTests(rafts)::TestCount3B, "too many RPCs \\(48\\) for 10 entries");
  }

  @Test
  void catchesTooManyRpcsWhenIdle() {
    AtomicInteger commands = new AtomicInteger();
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          void onCommandStarted(Peer leader, Object command) {
            if (commands.incrementAndGet() == 12) {
              Thread.ofVirtual().start(() -> chatterAfterAWhile(leader));
            }
          }
        };
    assertTestFails(
        courseTests(rafts)::TestCount3B, "too many RPCs \\(\\d+\\) for 1 second of idleness");
  }

  private static void chatterAfterAWhile(FakeRafts.Peer peer) {
    try {
      Thread.sleep(400);
      while (true) {
        peer.broadcast("are you there?");
        peer.broadcast("and now?");
        Thread.sleep(5);
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  @Test
  void catchesALeaderWithoutAnElection() {
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          boolean holdsElections() {
            return false;
          }
        };
    assertTestFails(
        courseTests(rafts)::TestCount3B, "too many or few RPCs \\(0\\) to elect initial leader");
  }

  // ---- 3C, 3D

  @Test
  void catchesCommittedCommandsLostInACrash() {
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          void onRestart(List<Object> sharedLog) {
            sharedLog.clear();
          }
        };
    assertHarnessFails(courseTests(rafts)::TestPersist13C, "server \\d .* 12 .*index 1,.* 11\\b.*");
  }

  @Test
  void catchesAnUntrimmedLog() {
    FakeRafts rafts =
        new FakeRafts() {
          @Override
          void snapshot(Peer peer, int index, byte[] snapshot) {}
        };
    assertTestFails(
        courseTests(rafts)::TestSnapshotBasic3D,
        "Log size too large \\(\\d+ bytes, the limit is 2000\\)(\nS\\d .*)+");
  }

  @Test
  void catchesASnapshotWithTheWrongIndex() {
    FakeRafts rafts =
        withMessages((_, index, _) -> List.of(new ApplyMsg.Snapshot(emptySnapshot(), 1, index)));
    assertHarnessFailsGolden(courseTests(rafts)::TestSnapshotBasic3D, "wrong snapshot index");
  }

  @Test
  void catchesANullSnapshot() {
    FakeRafts rafts = withMessages((_, index, _) -> List.of(new ApplyMsg.Snapshot(null, 1, index)));
    assertHarnessFailsGolden(courseTests(rafts)::TestSnapshotBasic3D, "null snapshot");
  }

  @Test
  void catchesACorruptSnapshot() {
    FakeRafts rafts =
        withMessages(
            (_, index, _) -> List.of(new ApplyMsg.Snapshot("rubbish".getBytes(UTF_8), 1, index)));
    assertHarnessFails(
        courseTests(rafts)::TestSnapshotBasic3D,
        "(?s)server \\d .*IllegalArgumentException.*rubbish.*");
  }

  private static byte[] emptySnapshot() {
    return "{\"lastIncludedIndex\":0,\"commands\":[]}".getBytes(UTF_8);
  }
}
