package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.AuditMode;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.Plan.RunLimits;
import labkit.grader.grades.Plan.StopRules;
import labkit.sandbox.Isolation;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class RunOptionsTest {

  /** Otherwise the operating system would kill workers, and correct code would get no grade. */
  @Test
  void runsOneAtATimeIfTheMemoryHoldsOnlyOneHeap() {
    ScriptedMachine machine = new ScriptedMachine();
    int halfOfMemoryMb = (int) (machine.memoryMb() / 2);
    Plan plan =
        new Plan(
            "large heaps",
            RaftSetting.OWN,
            Isolation.NONE,
            AuditMode.NONE,
            new RunLimits(20, halfOfMemoryMb, 500),
            StopRules.DEFAULT,
            List.of());
    RunOptions options = CommandLine.populateCommand(new RunOptions(), "--jobs=2");

    assertThat(options.chooseParallelRuns(plan, machine)).isEqualTo(1);
  }
}
