package labkit.hints;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.ExpiredWait;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.monitors.Pace;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import org.junit.jupiter.api.Test;

/** What the synthetic runs in stages.txt cannot express: threads, timed waits and slowness. */
class RunHintsTest {

  private static final String HEARTBEATS =
      "15 times every 0.1 s: S0 sends S1 t1 1+0 commit 1: ok; S0 sends S2 t1 1+0 commit 1: ok";

  private final SyntheticRunParser run = new SyntheticRunParser();

  private static ThreadPosition inRsm(Activity activity, String place) {
    return new ThreadPosition(0, activity, place, place.split(" ", 2)[0], false, true, false);
  }

  private static ThreadPosition inRaft(Activity activity, String place) {
    return new ThreadPosition(0, activity, place, place.split(" ", 2)[0], true, false, false);
  }

  private Violation stuckLeader(ThreadPosition... threads) {
    run.step("S0 asks S1 t1 0: granted; S0 sends S1 t1 0+1: ok; S0 sends S2 t1 0+1: ok");
    run.step("S1 applies 1; S2 applies 1");
    run.step(HEARTBEATS);
    long now = run.run().nowNanos();
    return run.run().monitors().ask(it -> it.account(now, null, List.of(threads))).orElseThrow();
  }

  @Test
  void blamesTheServiceIfRaftIsWaitingToDeliver() {
    Violation account =
        stuckLeader(inRaft(Activity.SENDING, "Applier.run"), inRsm(Activity.WAITING, "Rsm.read"));

    assertThat(account.kind()).isEqualTo(ViolationKind.ENTRY_NOT_RECEIVED);
    assertThat(account.moreEvidence()).singleElement().asString().contains("Rsm.read");
  }

  @Test
  void blamesRaftOtherwiseButNeverPointsToPrecompiledCode() {
    Violation account =
        stuckLeader(
            inRaft(Activity.WAITING, "Applier.run"),
            inRaft(Activity.SLEEPING, ""),
            inRsm(Activity.RECEIVING, "Rsm.read"));

    assertThat(account.kind()).isEqualTo(ViolationKind.COMMITTED_NOT_APPLIED);
    assertThat(account.moreEvidence()).singleElement().asString().contains("Applier.run");
  }

  @Test
  void namesTheSlowestStageAndTheWaitThatEndsIt() {
    run.step("S0 asks S1 t1 0: granted");
    run.step(
        "5 times: C1 calls Get(\"x\"); late C1 sends S0 get x: delivered; S0 sends S1 t1 {0+i}+1: ok;"
            + " S0 sends S2 t1 {0+i}+1: ok; S0 applies {1+i}; wait 0.1; late: ErrNoKey; C1 returns ErrNoKey");
    EventListener hints = SyntheticRun.newMonitors(Pace.STEADY);
    run.run().replayTo(new WakesBeforeReplies(hints));

    long now = run.run().nowNanos();
    Violation account = hints.ask(it -> it.account(now, Harm.TIME, List.of())).orElseThrow();

    assertThat(account.headline()).matches(".* 10\\d ms between the service's receipt .* reply");
    assertThat(account.moreEvidence().getFirst()).endsWith("100 ms times out in Rsm.submit");
    assertThat(hints.ask(it -> it.account(now, null, List.of())).isEmpty()).isTrue();
  }

  /** Raft's ticker happens to wake at the same moments, but cannot end that stage. */
  private record WakesBeforeReplies(EventListener hints) implements EventListener {

    @Override
    public void onEvent(RecordedEvent entry) {
      if (entry.event() instanceof Event.Answered) {
        hints.onWaitExpired(
            new ExpiredWait(
                entry.nanos(), 100_000_000, inRsm(Activity.TIMED_WAITING, "Rsm.submit")));
        hints.onWaitExpired(
            new ExpiredWait(entry.nanos(), 300_000_000, inRaft(Activity.SLEEPING, "Raft.tick")));
      }
      hints.onEvent(entry);
    }

    @Override
    public List<Violation> violations() {
      return List.of();
    }
  }
}
