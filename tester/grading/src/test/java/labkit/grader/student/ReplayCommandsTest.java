package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.events.Notice;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.ReplayLine;
import org.junit.jupiter.api.Test;

class ReplayCommandsTest {

  @Test
  void everyCommandHasTheSolutionAndTheRaftOfItsRun() throws IOException {
    ReplayLine line =
        SampleHandout.replays().apply(new RunKey("TestBasic4A", RaftImplementation.GIVEN, 2));
    ReplayLine exploration =
        SampleHandout.replays()
            .apply(new RunKey("TestExploreCalls4A", RaftImplementation.GIVEN, 1));

    assertThat(
            List.of(
                line.forSimulation(2),
                exploration.forScenario("calls-3"),
                line.forNote(2, null),
                exploration.forNote(1, "calls-7-stall-2"),
                exploration.forNote(1, null),
                line.with("RACE=1").forSimulation(2),
                line.with("PROCESS=all").command()))
        .map(it -> it.replace("./lab SOLUTION=mine RAFT=lib/raft.jar ", "... "))
        .containsExactly(
            "... SIM=1 SEED=2 RUN=\"-run '^TestBasic4A$'\" rsm1",
            "... SCRIPT=calls-3 SEED=3 rsm1",
            "... VIS_ENABLE=always SIM=1 SEED=2 RUN=\"-run '^TestBasic4A$'\" rsm1",
            "... SCRIPT=calls-7-stall-2 SEED=7 VIS_ENABLE=always rsm1",
            "... RUN=\"-run TestExploreCalls4A\" explore rsm1",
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
