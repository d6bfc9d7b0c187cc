package rsm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import labkit.cluster.GoldenMessages;
import labkit.cluster.Outcome;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.RaftPeer;
import rsm.Counter.IncRep;
import rsm.SubmitResult.Done;
import rsm.SubmitResult.WrongLeader;

/** The tests of Lab 4A must fail on wrong solutions, and say what is wrong. */
@SuppressWarnings("NullAway") // wrong answers are null, too
@Tag("simulated")
@Tag("golden")
class KitBrokenRsmTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("broken-rsm");

  /** A submit that is always turned away. */
  private static final RsmPeer.Factory TURNS_AWAY = withSubmit((_, _) -> new WrongLeader());

  /** Hands the third operation to nobody, and the result of the second to its submit. */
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
    Outcome.prepare(KitBrokenRsmTest.class);
  }

  @Test
  void catchesAnRsmThatLosesASubmit() {
    check(withDoOp(LosesThirdOp::new), RsmTest::TestBasic4A).hasMessage("expected 2 instead of 2");
  }

  @Test
  void catchesAnRsmThatAnswersBeforeTheOperationHasCommitted() {
    check(
            withSubmit((rsm, req) ->
                req instanceof Counter.Dec && rsm.raft().getState().isLeader()
                    ? new Done(new IncRep(0))
                    : rsm.submit(req)),
            RsmTest::TestLeaderPartition4A)
        .hasMessageMatching("Submit \\d+ in minority completed");
  }

  @Test
  void catchesAnRsmThatTakesALostOperationForExecutedAfterTheHeal() {
    check(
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
  void catchesAnRsmThatNeverLearnsThatItsLeadershipIsLost() {
    check(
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
  void catchesAnRsmThatTurnsEverySubmitAway() {
    check(TURNS_AWAY, RsmTest::TestShutdown4A).satisfies(GOLDEN.entry("all submits rejected"));
  }

  @Test
  void saysThatNoServerExecutedAnOperation() {
    check(TURNS_AWAY, RsmTest::TestBasic4A)
        .hasMessageStartingWith("expected 0 instead of 0\n")
        .satisfies(GOLDEN.entry("first submit rejected"));
  }

  @Test
  void catchesAnRsmThatAnswersWithSomethingElse() {
    check(withDoOp(() -> (_, _) -> "nothing"), RsmTest::TestConcurrent4A)
        .hasMessageContaining("Done(nothing)")
        .satisfies(GOLDEN.entry("wrong result"));
  }

  @Test
  void catchesAnRsmThatAnswersNull() {
    RsmPeer.Factory doneWithNull = withSubmit((_, _) -> new Done(null));
    check(doneWithNull, RsmTest::TestBasic4A)
        .hasMessageStartingWith("expected 0 instead of 0\n")
        .hasMessageContaining("Done(null)");
    check(doneWithNull, RsmTest::TestConcurrent4A).satisfies(GOLDEN.entry("null result"));
    check(withSubmit((_, _) -> null), RsmTest::TestConcurrent4A)
        .hasMessageMatching("submit\\(Inc\\[\\]\\) .*null");
  }

  private static final class OwnObject {}

  @Test
  void catchesAnRsmThatAnswersWithAnObjectOfItsOwn() {
    check(withSubmit((_, _) -> new Done(new OwnObject())), RsmTest::TestConcurrent4A)
        .hasMessageContaining(OwnObject.class.getName())
        .satisfies(GOLDEN.entry("foreign result"));
  }

  @Test
  void catchesAnRsmThatHandsTheServiceNull() {
    check(withDoOp(() -> (counter, _) -> counter.doOp(null)), RsmTest::TestBasic4A)
        .satisfies(GOLDEN.entry("null operation"));
  }

  @Test
  void tellsWhatTheServersShow() {
    BiFunction<StateMachine, Object, Object> executesTwice =
        (counter, req) -> {
          Object result = counter.doOp(req);
          counter.doOp(req);
          return result;
        };
    check(withDoOp(() -> executesTwice), RsmTest::TestBasic4A)
        .satisfies(GOLDEN.entry("executed twice"));
  }

  @Test
  void catchesAnRsmThatTakesNoSnapshots() {
    check(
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
    check(withDoOp(() -> throwing), RsmTest::TestBasic4A).isInstanceOf(ArithmeticException.class);
  }

  // ---- how a test is run on a wrong solution

  @FunctionalInterface
  private interface LabTestMethod {
    void run(RsmTest test) throws Exception;
  }

  private static AbstractThrowableAssert<?, ? extends Throwable> check(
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
   * The reference with a counter that executes operations otherwise.
   *
   * @param broken makes for each server what replaces {@code doOp} of its counter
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

  /** The reference with another {@code submit}. */
  private static RsmPeer.Factory withSubmit(BiFunction<RsmPeer, Object, SubmitResult> broken) {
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
