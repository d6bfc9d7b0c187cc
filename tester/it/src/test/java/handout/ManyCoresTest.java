package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.command.HandoutGrader;
import labkit.grader.ScriptedMachine;
import labkit.grader.student.StudentCommands;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A student's whole grade on a scripted laptop, which has cores for the audit's head start. */
@Tag("long")
@Tag("concurrent")
class ManyCoresTest {

  @Test
  void anEarlyAuditThatCannotStartCostsNothing() throws Exception {
    ProjectLayout handout =
        new ProjectLayout(HandoutCopy.shared().copy("many-cores").withReference().folder());
    ScriptedMachine laptop = new ScriptedMachine();
    laptop.resize(8, 16_384);
    laptop.killNextAuditDuringStartup(); // after the runs, that would stop the command

    int status =
        new StudentCommands(laptop)
            .grade(
                new HandoutGrader.Request(
                    handout,
                    handout.mainSources(),
                    Pattern.compile("4"),
                    /* jobs= */ 6,
                    "make",
                    /* variables= */ "",
                    /* isTerminal= */ false,
                    /* isWatching= */ false,
                    HandoutGrader.Tools.NONE));

    assertThat(status).isZero();
    assertThat(laptop.runs()).anyMatch(ScriptedMachine.Run::isAudit);
    assertThat(laptop.runningWorkers()).isZero();
  }
}
