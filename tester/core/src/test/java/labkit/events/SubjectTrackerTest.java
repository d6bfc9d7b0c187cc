package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import labkit.events.Subject.Call;
import org.junit.jupiter.api.Test;

class SubjectTrackerTest {

  private static final long SECOND = 1_000_000_000;

  private long now;
  private final SubjectTracker tracker = new SubjectTracker(() -> now);

  private Subject fail(Harm harm) {
    tracker.onFailure(Optional.empty(), harm);
    return tracker.subject();
  }

  @Test
  void blamesTheCallThatHasJustReturnedAndItsServersIncarnation() {
    tracker.onStarted(2);
    tracker.onStarted(2);
    Call call = tracker.onCalled(Caller.server(2), "start", Call.NO_OPERATION);
    tracker.onReturned(call);

    assertThat(fail(Harm.DATA))
        .isEqualTo(
            new Subject(
                Optional.of(call),
                Optional.of(Caller.server(2)),
                List.of(2),
                1,
                List.of(),
                List.of()));
    now += SECOND;
    assertThat(fail(Harm.DATA)).isEqualTo(Subject.NONE);
  }

  @Test
  void ignoresACallThatHasReturnedToAnotherThread() throws InterruptedException {
    Call call = tracker.onCalled(Caller.client(1), "get", 0);
    Thread.startVirtualThread(() -> tracker.onReturned(call)).join();

    assertThat(fail(Harm.DATA)).isEqualTo(Subject.NONE);
  }

  @Test
  void blamesTheOldestPendingCallOnlyForALackOfProgress() {
    tracker.onCalled(Caller.server(0), "submit", 0);
    Call hanging = tracker.onCalled(Caller.server(0), "submit", 1);
    tracker.onCalled(Caller.server(0), "submit", 2);
    tracker.onReturned(0);
    now += 5 * SECOND;

    assertThat(fail(Harm.PROGRESS).call()).contains(hanging);
    assertThat(fail(Harm.SPACE).call()).isEmpty();
  }

  @Test
  void knowsTheOperationThatTheCurrentThreadIsMaking() throws InterruptedException {
    tracker.onCalled(Caller.server(0), "submit", 3);
    Thread.startVirtualThread(() -> tracker.onCalled(Caller.server(0), "submit", 4)).join();

    assertThat(tracker.currentOperation(Caller.server(0))).hasValue(3);
    assertThat(tracker.currentOperation(Caller.server(1))).isEmpty();
    tracker.onReturned(3);
    assertThat(tracker.currentOperation(Caller.server(0))).isEmpty();
  }

  @Test
  void prefersWhatTheFirstCheckHasNamed() {
    tracker.onReturned(tracker.onCalled(Caller.client(1), "get", 0));
    Subject entry = new Subject(List.of(3), List.of(9));
    tracker.blame(entry);
    tracker.blame(new Subject(List.of(4), List.of()));

    assertThat(fail(Harm.DATA)).isEqualTo(entry);
  }
}
