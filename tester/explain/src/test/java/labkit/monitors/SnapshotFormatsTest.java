package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import labkit.events.Violation;
import labkit.hints.BasicHints;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

/** How the monitors read an InstallSnapshot whose shape differs from the reference's. */
class SnapshotFormatsTest {

  @Test
  void aNestedSnapshotPositionIsRead() {
    SyntheticRun run = voteAfter("{'term':1,'snapshot':{'end':{'index':2,'term':1}}}");

    assertThat(headlines(run)).anyMatch(it -> it.contains("snapshot"));
  }

  @Test
  void anUnreadableSnapshotExcusesAVote() {
    SyntheticRun run = voteAfter("{'term':1,'image':'AAEC'}");

    assertThat(headlines(run)).isEmpty();
  }

  /** S1 has three entries, receives this snapshot, and then votes for a server that has two. */
  private static SyntheticRun voteAfter(String snapshot) {
    SyntheticRun run = new SyntheticRun().start(3);
    run.requestVote(0, 1, 1, 0).vote(1, 1).arrive();
    run.appendEntries(0, 1, 1, 0, 3, 0).accept(1, 1).arrive();
    run.appendEntries(0, 2, 1, 0, 2, 0).accept(2, 1).arrive();
    run.send(0, 1, "Raft.installSnapshot", snapshot).answer(1, "{'term':1}").arrive();
    return run.requestVote(2, 1, 2, 2).vote(1, 2).arrive();
  }

  private static List<String> headlines(SyntheticRun run) {
    GuardedMonitors monitors =
        new GuardedMonitors(
            _ -> new BasicHints(OptionalInt::empty),
            note -> {
              throw new AssertionError(note);
            });
    return run.replayTo(monitors).violations().stream()
        .filter(it -> !it.isAboutPersistence()) // these servers never save
        .map(Violation::headline)
        .toList();
  }
}
