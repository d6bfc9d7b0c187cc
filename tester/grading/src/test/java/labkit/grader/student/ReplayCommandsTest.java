package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.events.Notice;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.RunNote.Severity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.FailedScenario;
import labkit.verdict.Search;
import org.junit.jupiter.api.Test;

class ReplayCommandsTest {

  @Test
  void everyCommandHasTheSolutionAndTheRaftOfItsRun() throws IOException {
    ReplayCommands replays = SampleHandout.replays();
    RunKey key = new RunKey("TestBasic4A", RaftImplementation.GIVEN, 2);
    RunKey exploration = new RunKey("TestExploreCalls4A", RaftImplementation.GIVEN, 1);
    FailedScenario scenario = new FailedScenario(new Search.Run(1, 0), "", "make SCRIPT=x rsm1");

    assertThat(
            List.of(
                replays.forRun(key),
                replays.forScenario(key, scenario),
                replays.forNote(key, new RunNote(Severity.NOTE, "odd", null, null)),
                replays.forNote(
                    exploration, new RunNote(Severity.NOTE, "odd", "calls-7-stall-2", null)),
                replays.forRaceDetection(key),
                replays.forAudit(key.test(), key.raft())))
        .map(it -> it.replace("./lab SOLUTION=mine RAFT=lib/raft.jar ", "... "))
        .containsExactly(
            "... SIM=1 SEED=2 RUN=\"-run '^TestBasic4A$'\" rsm1",
            "... SCRIPT=x rsm1",
            "... VIS_ENABLE=always SIM=1 SEED=2 RUN=\"-run '^TestBasic4A$'\" rsm1",
            "... VIS_ENABLE=always SCRIPT=calls-7-stall-2 SEED=7 rsm1",
            "... RACE=1 SIM=1 SEED=2 RUN=\"-run '^TestBasic4A$'\" rsm1",
            "... PROCESS=all RUN=\"-run '^TestBasic4A$'\" rsm1");
  }

  @Test
  void aNoteKeepsNothingButAScenariosNameForItsCommand() {
    Notice note = Notice.note("odd");

    assertThat(RunNote.of(List.of(note.in("calls-7"))).getFirst().scenario()).isEqualTo("calls-7");
    assertThat(RunNote.of(List.of(note.in("calls-7; ls"))).getFirst().scenario()).isNull();
  }
}
