package rsm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import labkit.cluster.GoldenMessages;
import labkit.cluster.Outcome;
import labkit.labs.rsm.Counter;
import labkit.labs.rsm.Counter.IncRep;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.RaftPeer;
import rsm.SubmitResult.Done;
import rsm.SubmitResult.WrongLeader;

/** The tests of Lab 4A fail on buggy solutions, and say what is wrong. */
@SuppressWarnings("NullAway") // buggy solutions return null
@Tag("simulated")
@Tag("golden")
@Tag("long")
class BrokenRsmTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-rsm");

  private static final RsmPeer.Factory REJECTS_EVERY_SUBMIT =
      withSubmit((_, _) -> new WrongLeader());

  /** Skips the third operation, and returns the second one's result again. */
  private static final class LosesThirdOp implements BiFunction<StateMachine, Object, Object> {

    private int ops;
    private Object last = new IncRep(0);

    @Override
    public Object apply(StateMachine counter, Object req) {
      ops++;
      if (ops != 3) {
        last = counter.doOp(req);
      }
      return last;
    }
  }

  @BeforeAll
  static void prepare() {
    Outcome.prepare(BrokenRsmTest.class);
  }

  @Test
  void catchesAnRsmThatLosesASubmit() {
    assertFails(withDoOp(LosesThirdOp::new), RsmTest::TestBasic4A)
        .hasMessage(
            "expected 2 instead of 2, which means that incrementing the counter from 2 did not return 3");
  }

  @Test
  void catchesAnRsmThatRepliesBeforeCommit() {
    assertFails(
            withSubmit((rsm, req) ->
                req instanceof Counter.Dec && rsm.raft().getState().isLeader()
                    ? new Done(new IncRep(0))
                    : rsm.submit(req)),
            RsmTest::TestLeaderPartition4A)
        .hasMessageMatching("Submit \\d+ in minority completed");
  }

  @Test
  void catchesAnRsmThatReportsALostOperationAsDone() {
    assertFails(
            withSubmit((rsm, req) -> {
              SubmitResult result = rsm.submit(req);
              return req instanceof Counter.Dec ? new Done(new IncRep(0)) : result;
            }),
            RsmTest::TestLeaderPartition4A)
        .satisfies(failure ->
            GOLDEN.assertMatches(
                "lost operation completes",
                String.valueOf(failure.getMessage()).replaceAll("\\d+", "N")));
  }

  @Test
  void catchesAnRsmThatBlocksAfterLosingLeadership() {
    assertFails(
            withSubmit((rsm, req) -> {
              boolean isStarted = rsm.raft().getState().isLeader();
              SubmitResult result = rsm.submit(req);
              return isStarted && result instanceof WrongLeader ? waitUntilKilled() : result;
            }),
            RsmTest::TestLeaderPartition4A)
        .satisfies(GOLDEN.entry("deposed leader blocks"));
  }

  private static SubmitResult waitUntilKilled() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return new WrongLeader();
  }

  @Test
  void catchesAnRsmThatRejectsEverySubmit() {
    assertFails(REJECTS_EVERY_SUBMIT, RsmTest::TestShutdown4A)
        .satisfies(GOLDEN.entry("all submits rejected"));
  }

  @Test
  void reportsThatNoServerExecutedAnOperation() {
    assertFails(REJECTS_EVERY_SUBMIT, RsmTest::TestBasic4A)
        .hasMessageStartingWith("expected 0 instead of 0, ")
        .satisfies(GOLDEN.entry("first submit rejected"));
  }

  @Test
  void catchesAnRsmThatReturnsTheWrongResult() {
    assertFails(withDoOp(() -> (_, _) -> "nothing"), RsmTest::TestConcurrent4A)
        .hasMessageContaining("Done(nothing)")
        .satisfies(GOLDEN.entry("wrong result"));
  }

  @Test
  void catchesAnRsmThatReturnsNull() {
    RsmPeer.Factory doneWithNull = withSubmit((_, _) -> new Done(null));
    assertFails(doneWithNull, RsmTest::TestBasic4A)
        .hasMessageStartingWith("expected 0 instead of 0, ")
        .hasMessageContaining("Done(null)");
    assertFails(doneWithNull, RsmTest::TestConcurrent4A).satisfies(GOLDEN.entry("null result"));
    assertFails(withSubmit((_, _) -> null), RsmTest::TestConcurrent4A)
        .hasMessageMatching("submit\\(Inc\\[\\]\\) .*null");
  }

  private static final class OwnObject {}

  @Test
  void catchesAnRsmThatReturnsItsOwnObject() {
    assertFails(withSubmit((_, _) -> new Done(new OwnObject())), RsmTest::TestConcurrent4A)
        .hasMessageContaining(OwnObject.class.getName())
        .satisfies(GOLDEN.entry("foreign result"));
  }

  @Test
  void catchesAnRsmThatPassesNullToTheService() {
    assertFails(withDoOp(() -> (counter, _) -> counter.doOp(null)), RsmTest::TestBasic4A)
        .satisfies(GOLDEN.entry("null operation"));
  }

  @Test
  void catchesAnRsmThatExecutesAnOperationTwice() {
    BiFunction<StateMachine, Object, Object> executesTwice =
        (counter, req) -> {
          Object result = counter.doOp(req);
          counter.doOp(req);
          return result;
        };
    assertFails(withDoOp(() -> executesTwice), RsmTest::TestBasic4A)
        .satisfies(GOLDEN.entry("executed twice"));
  }

  @Test
  void catchesAnRsmThatTakesNoSnapshots() {
    assertFails(
            (peers, me, disk, _, counter) -> new Rsm(peers, me, disk, -1, counter),
            RsmTest::TestSnapshot4C)
        .hasMessageMatching(
            "(?s)logs were not trimmed \\(\\d+ > 2 \\* 1000\\)\n" + "S0 .*no snapshot.* 100 .*");
  }

  @Test
  void catchesAnRsmThatThrowsOnItsReaderThread() {
    BiFunction<StateMachine, Object, Object> throwing =
        (_, _) -> {
          throw new ArithmeticException("as a wrong solution might");
        };
    assertFails(withDoOp(() -> throwing), RsmTest::TestBasic4A)
        .isInstanceOf(ArithmeticException.class);
  }

  // ---- Helpers

  @FunctionalInterface
  private interface LabTestMethod {
    void run(RsmTest test) throws Exception;
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> assertFails(
      RsmPeer.Factory solution, LabTestMethod method) {
    RsmTest test =
        new RsmTest() {
          @Override
          RsmPeer.Factory rsm() {
            return solution;
          }
        };
    return assertThatThrownBy(() -> Outcome.of(() -> method.run(test)).rethrow());
  }

  /**
   * The reference RSM, with the counter's {@code doOp} replaced.
   *
   * @param broken supplies a separate replacement for each server
   */
  private static RsmPeer.Factory withDoOp(
      Supplier<BiFunction<StateMachine, Object, Object>> broken) {
    return (peers, me, disk, maxRaftState, counter) -> {
      BiFunction<StateMachine, Object, Object> doOp = broken.get();
      StateMachine wrong =
          new StateMachine() {
            @Override
            public Object doOp(Object req) {
              return doOp.apply(counter, req);
            }

            @Override
            public byte[] snapshot() {
              return counter.snapshot();
            }

            @Override
            public void restore(byte[] snapshot) {
              counter.restore(snapshot);
            }
          };
      return new Rsm(peers, me, disk, maxRaftState, wrong);
    };
  }

  /** The reference RSM, with {@code submit} replaced. */
  static RsmPeer.Factory withSubmit(BiFunction<RsmPeer, Object, SubmitResult> broken) {
    return (peers, me, disk, maxRaftState, counter) -> {
      RsmPeer rsm = new Rsm(peers, me, disk, maxRaftState, counter);
      return new RsmPeer() {
        @Override
        public SubmitResult submit(Object req) {
          return broken.apply(rsm, req);
        }

        @Override
        public RaftPeer raft() {
          return rsm.raft();
        }

        @Override
        public void kill() {
          rsm.kill();
        }
      };
    };
  }
}
