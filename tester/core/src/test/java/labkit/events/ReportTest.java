package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Report.Line;
import labkit.events.Report.Role;
import labkit.events.Report.Visibility;
import org.junit.jupiter.api.Test;

/** A line's role decides how it is laid out, whatever it says. */
class ReportTest {

  @Test
  void aMessageCannotPoseAsSuspectLines() {
    Report report =
        Report.of(Role.MESSAGE, 4, Report.SUSPECTS_HEADING)
            .plus(Role.DETAIL, 6, "Fake.run (Fake.java:1) | fake();")
            .plus(
                new Report(
                    List.of(
                        new Line(Role.SUSPECT, 6, "Raft.java:7", "term++;", Visibility.ALWAYS))))
            .plus(Role.FACT, 8, "set term to 2");

    assertThat(report.suspectLines()).containsExactly("Raft.java:7 | term++;", "  set term to 2");
  }

  @Test
  void theSeedGoesAfterTheMessagesIndentation() {
    Report report = Report.of(Role.REMARK, 0, "note: slow").plus(Role.MESSAGE, 4, "no leader");

    assertThat(report.withSeed(7).text()).containsExactly("note: slow", "    seed 7: no leader");
  }

  @Test
  void theScreenOmitsWhatIsOnlyForTheFiles() {
    Report report =
        Report.of(Role.MESSAGE, 0, "no leader")
            .plus(Report.of(Role.STACK, 0, "RaftTest.java:7").with(Visibility.FILES_ONLY));

    assertThat(report.onScreen().text()).containsExactly("no leader");
    assertThat(report.text()).containsExactly("no leader", "RaftTest.java:7");
  }
}
