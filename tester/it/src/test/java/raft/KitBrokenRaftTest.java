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
import labkit.cluster.TestRun;
import labkit.cluster.raft.RaftCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The course's tests must fail on a Raft that is broken, and say why. */
@SuppressWarnings("NullAway") // wrong answers are null, too
@Tag("simulated")
@Tag("golden")
class KitBrokenRaftTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-raft");

  /** The course's tests, run on other Rafts. */
  private static RaftTest courseTests(RaftPeer.Factory rafts) {
    return new RaftTest() {
      @Override
      RaftPeer.Factory raft() {
        return rafts;
      }
    };
  }

  private static void assertFatal(TestRun.Body test, String messagePattern) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.message()).matches(messagePattern);
    assertThat(outcome.failure().orElseThrow()).isInstanceOf(CheckFailedError.class);
  }

  /** For messages that are not the course's. Which server reports first is left open. */
  private static void assertFatalGolden(TestRun.Body test, String key) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.failure()).containsInstanceOf(CheckFailedError.class);
    GOLDEN.assertMatches(key, outcome.message().replaceAll("server \\d", "server N"));
  }

  private static void assertFails(TestRun.Body test, String messagePattern) {
    Outcome outcome = Outcome.of(test);
    assertThat(outcome.message()).matches(messagePattern);
    assertThat(outcome.failure().orElseThrow()).isExactlyInstanceOf(AssertionError.class);
  }

  private static KitFakeRafts withState(BiFunction<Integer, RaftState, RaftState> change) {
    return new KitFakeRafts() {
      @Override
      RaftState state(int me) {
        return change.apply(me, super.state(me));
      }
    };
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(KitBrokenRaftTest.class);
  }

  @Test
  void fakesThatAreNotBrokenPass() {
    List<TestRun.Body> tests =
        List.of(
            courseTests(new KitFakeRafts())::TestBasicAgree3B,
            courseTests(new KitFakeRafts())::TestRPCBytes3B,
            courseTests(new KitFakeRafts())::TestSnapshotInit3D);
    for (TestRun.Body test : tests) {
      assertThat(Outcome.of(test).failure()).isEmpty();
    }
  }

  // ---- 3A

  @Test
  void noLeader() {
    KitFakeRafts rafts = withState((_, state) -> new RaftState(state.term(), false));
    assertFatal(courseTests(rafts)::TestInitialElection3A, "expected one leader, got none");
  }

  @Test
  void twoLeadersInATerm() {
    KitFakeRafts rafts = withState((me, _) -> new RaftState(7, me < 2));
    assertFatal(courseTests(rafts)::TestInitialElection3A, "term 7 has 2 \\(>1\\) leaders");
  }

  @Test
  void leadersOfDifferentTermsAreNoError() {
    KitFakeRafts rafts = withState((me, _) -> new RaftState(me, true));
    Outcome outcome =
        Outcome.of(
            () -> assertThat(new RaftCluster(3, RELIABLE, rafts).checkOneLeader()).isEqualTo(2));
    assertThat(outcome.failure()).isEmpty();
  }

  @Test
  void termsThatDisagree() {
    KitFakeRafts rafts = withState((me, state) -> new RaftState(1 + me, state.isLeader()));
    assertFatal(
        courseTests(rafts)::TestInitialElection3A,
        "servers disagree on term: \\{1=\\[0\\], 2=\\[1\\], 3=\\[2\\]\\} \\(term=servers\\)");
  }

  @Test
  void termThatIsNone() {
    KitFakeRafts rafts = withState((_, state) -> new RaftState(0, state.isLeader()));
    assertFails(courseTests(rafts)::TestInitialElection3A, "term is 0, but should be at least 1");
  }

  /** Its text may take for ever, and must not hold up the test. */
  @Test
  void anExceptionSaysOnTheServersThreadWhatItIs() {
    AtomicReference<Thread> test = new AtomicReference<>();
    AtomicReference<Thread> asked = new AtomicReference<>();
    RaftPeer.Factory rafts =
        (_, _, _, _) -> {
          throw new IllegalStateException() {
            @Override
            public String getMessage() {
              asked.compareAndSet(null, Thread.currentThread());
              return "no peers";
            }
          };
        };
    TestRun.Body election = courseTests(rafts)::TestInitialElection3A;
    Outcome outcome =
        Outcome.of(() -> {
          test.set(Thread.currentThread());
          election.run();
        });
    assertThat(outcome.message()).contains("no peers");
    assertThat(asked.get()).isNotNull().isNotSameAs(test.get());
  }

  @Test
  void leaderWithoutAMajority() {
    assertFatal(
        () -> new RaftCluster(3, RELIABLE, new KitFakeRafts()).checkNoLeader(),
        "expected no leader among connected servers, but 0 claims to be leader");
  }

  // ---- 3B

  /** What a server sends to its service for an entry. */
  @FunctionalInterface
  private interface Messages {
    List<ApplyMsg> of(int me, int index, Object command);
  }

  private static KitFakeRafts withMessages(Messages messages) {
    return new KitFakeRafts() {
      @Override
      List<ApplyMsg> messages(int me, int index, Object command) {
        return messages.of(me, index, command);
      }
    };
  }

  @Test
  void commandsAppliedOutOfOrder() {
    KitFakeRafts rafts =
        withMessages((me, index, command) ->
            List.of(new ApplyMsg.Command(command, me == 1 ? 3 - index : index)));
    assertFatal(
        courseTests(rafts)::TestBasicAgree3B,
        "server 1 apply out of order, expected index 1, got 2");
  }

  @Test
  void commandsAppliedTwice() {
    KitFakeRafts rafts =
        withMessages((_, index, command) -> {
          ApplyMsg message = new ApplyMsg.Command(command, index);
          return List.of(message, message);
        });
    assertFatal(
        courseTests(rafts)::TestBasicAgree3B,
        "server \\d apply out of order, expected index 2, got 1");
  }

  @Test
  void differentCommandsAtAnIndex() {
    KitFakeRafts rafts =
        withMessages((me, index, command) ->
            List.of(new ApplyMsg.Command(me == 2 ? "another" : command, index)));
    assertFatal(courseTests(rafts)::TestBasicAgree3B, "server 2 .*\"another\".* index 1,.*");
  }

  /** Says of everything that it is equal to it. */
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
  void anObjectThatIsEqualToEveryCommand() {
    KitFakeRafts rafts =
        withMessages((_, index, _) -> List.of(new ApplyMsg.Command(new EqualToAll(), index)));
    assertFatalGolden(courseTests(rafts)::TestBasicAgree3B, "foreign object");
  }

  @Test
  void aCommandThatIsNull() {
    KitFakeRafts rafts = withMessages((_, index, _) -> List.of(new ApplyMsg.Command(null, index)));
    assertFatalGolden(courseTests(rafts)::TestBasicAgree3B, "null command");
  }

  @Test
  void answersThatAreNull() {
    assertFatalGolden(courseTests(withState((_, _) -> null))::TestInitialElection3A, "null state");
    assertFatalGolden(courseTests(withAnswer(_ -> null))::TestBasicAgree3B, "null start result");
  }

  @Test
  void anIndexThatIsNone() {
    assertFatalGolden(
        courseTests(withAnswer(_ -> new StartResult(0, 1, true)))::TestBasicAgree3B, "index 0");
  }

  @Test
  void anIndexThatNoLogCanHave() {
    assertFatalGolden(
        courseTests(withAnswer(it -> new StartResult(it.index() + 7, it.term(), it.isLeader())))
            ::TestBasicAgree3B,
        "index too high");
  }

  private static KitFakeRafts withAnswer(UnaryOperator<StartResult> change) {
    return new KitFakeRafts() {
      @Override
      StartResult answer(StartResult result) {
        return change.apply(result);
      }
    };
  }

  /** Refuses each fifth command, and nevertheless goes on leading its term. */
  private static KitFakeRafts refusingSome() {
    AtomicInteger commands = new AtomicInteger();
    return withAnswer(
        result -> commands.incrementAndGet() % 5 == 0 ? new StartResult(0, 1, false) : result);
  }

  @Test
  void aLeaderThatRefusesCommands() {
    assertFatalGolden(
        courseTests(refusingSome())::TestConcurrentStarts3B, "rejected concurrent start");
    assertFatalGolden(courseTests(refusingSome())::TestCount3B, "rejected start");
  }

  @Test
  void asManyCommandsAreStartedAsInTheCourse() {
    assertThat(commandsStartedBy(RaftTest::TestCount3B)).isEqualTo(1 + 11);
    assertThat(commandsStartedBy(RaftTest::TestSnapshotInit3D)).isEqualTo(1 + 11 + 1 + 1);
  }

  @FunctionalInterface
  private interface CourseTest {
    void run(RaftTest test) throws Exception;
  }

  private static int commandsStartedBy(CourseTest test) {
    AtomicInteger commands = new AtomicInteger();
    KitFakeRafts rafts =
        withAnswer(result -> {
          commands.incrementAndGet();
          return result;
        });
    assertThat(Outcome.of(() -> test.run(courseTests(rafts))).failure()).isEmpty();
    return commands.get();
  }

  @Test
  void commandsThatAreNeverCommitted() {
    KitFakeRafts rafts = withMessages((_, _, _) -> List.of());
    assertFatal(courseTests(rafts)::TestBasicAgree3B, "one\\(100\\) failed to reach agreement");
  }

  @Test
  void commandsThatOneServerNeverGets() {
    KitFakeRafts rafts =
        withMessages((me, index, command) ->
            me == 1 ? List.of() : List.of(new ApplyMsg.Command(command, index)));
    assertFatal(courseTests(rafts)::TestBasicAgree3B, "one\\(100\\) failed to reach agreement");
  }

  @Test
  void commandsCommittedBeforeTheyWereStarted() {
    CompletableFuture<Boolean> early = new CompletableFuture<>();
    KitFakeRafts rafts = new KitFakeRafts();
    RaftPeer.Factory factory =
        (ends, me, persister, channel) -> {
          if (me == 0) {
            Thread.ofVirtual().start(() -> early.complete(sendTwo(channel)));
          } else {
            early.join();
          }
          return rafts.make(ends, me, persister, channel);
        };
    assertFatalGolden(courseTests(factory)::TestBasicAgree3B, "applied before start");
  }

  /** When the second one has been taken, the first one has been applied. */
  private static boolean sendTwo(ApplyChannel channel) {
    try {
      return channel.send(new ApplyMsg.Command(0, 1)) && channel.send(new ApplyMsg.Command(0, 2));
    } catch (InterruptedException _) {
      return false;
    }
  }

  @Test
  void commitWithoutAMajority() {
    assertFails(
        courseTests(new KitFakeRafts())::TestFailNoAgree3B, "\\d committed but no majority");
  }

  @Test
  void tooManyBytes() {
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          void started(Peer leader, Object command) {
            for (int i = 0; i < 3; i++) {
              leader.tellAll(command.toString());
            }
          }
        };
    assertFails(
        courseTests(rafts)::TestRPCBytes3B, "too many RPC bytes; got 3\\d{5}, expected 150000");
  }

  @Test
  void tooManyRpcs() {
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          void started(Peer leader, Object command) {
            leader.tellAll("entry");
            leader.tellAll("entry again");
          }
        };
    assertFails(courseTests(rafts)::TestCount3B, "too many RPCs \\(48\\) for 10 entries");
  }

  @Test
  void tooManyRpcsWhenIdle() {
    AtomicInteger commands = new AtomicInteger();
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          void started(Peer leader, Object command) {
            if (commands.incrementAndGet() == 12) {
              Thread.ofVirtual().start(() -> chatterAfterAWhile(leader));
            }
          }
        };
    assertFails(
        courseTests(rafts)::TestCount3B, "too many RPCs \\(\\d+\\) for 1 second of idleness");
  }

  private static void chatterAfterAWhile(KitFakeRafts.Peer peer) {
    try {
      Thread.sleep(400);
      while (true) {
        peer.tellAll("are you there?");
        peer.tellAll("and now?");
        Thread.sleep(5);
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  @Test
  void noElectionAtAll() {
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          boolean holdsElections() {
            return false;
          }
        };
    assertFails(
        courseTests(rafts)::TestCount3B, "too many or few RPCs \\(0\\) to elect initial leader");
  }

  // ---- 3C, 3D

  @Test
  void committedCommandsForgottenInACrash() {
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          void restarted(List<Object> sharedLog) {
            sharedLog.clear();
          }
        };
    assertFatal(courseTests(rafts)::TestPersist13C, "server \\d .* 12 .*index 1,.* 11\\b.*");
  }

  @Test
  void logThatIsNotTrimmed() {
    KitFakeRafts rafts =
        new KitFakeRafts() {
          @Override
          void snapshot(Peer peer, int index, byte[] snapshot) {}
        };
    assertFails(
        courseTests(rafts)::TestSnapshotBasic3D,
        "Log size too large \\(\\d+ bytes, the limit is 2000\\)(\nS\\d .*)+");
  }

  @Test
  void snapshotThatIsSaidToReachFurtherThanItDoes() {
    KitFakeRafts rafts =
        withMessages((_, index, _) -> List.of(new ApplyMsg.Snapshot(emptySnapshot(), 1, index)));
    assertFatalGolden(courseTests(rafts)::TestSnapshotBasic3D, "wrong snapshot index");
  }

  @Test
  void snapshotThatIsNull() {
    KitFakeRafts rafts =
        withMessages((_, index, _) -> List.of(new ApplyMsg.Snapshot(null, 1, index)));
    assertFatalGolden(courseTests(rafts)::TestSnapshotBasic3D, "null snapshot");
  }

  @Test
  void snapshotThatIsNone() {
    KitFakeRafts rafts =
        withMessages(
            (_, index, _) -> List.of(new ApplyMsg.Snapshot("rubbish".getBytes(UTF_8), 1, index)));
    assertFatal(
        courseTests(rafts)::TestSnapshotBasic3D,
        "(?s)server \\d .*IllegalArgumentException.*rubbish");
  }

  private static byte[] emptySnapshot() {
    return "{\"lastIncludedIndex\":0,\"commands\":[]}".getBytes(UTF_8);
  }
}
