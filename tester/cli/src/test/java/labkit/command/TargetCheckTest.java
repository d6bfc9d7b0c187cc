package labkit.command;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetCheckTest {

  private static void check(String program, String words) throws IOException {
    List<Lab> labs = new ArrayList<>(LabList.read(ProjectLayout.CURRENT));
    labs.add(
        new Lab(
            ProjectLayout.CURRENT, "typo1", "3", "raft.RaftTset", Set.of("raft"), Set.of(), ""));
    new TargetCheck(labs, List.of("all", "clean"), () -> List.of("lint", "typo1"), program)
        .requireKnown(List.of(words.split(" ")));
  }

  @Test
  void acceptsLabsCommandsAndMakeTargets() {
    assertThatCode(() -> check("make", "clean raft1 lint")).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ./lab | raft1 3A            | run ./lab raft1 -run 3A
          make  | raft1 3a            | run make raft1 RUN="-run 3A"
          ./lab | TestBasic4B         | run ./lab kvraft1 -run TestBasic4B
          ./lab | raft1 \u2013run 3A  | retype it as -run
          make  | raft1 3A\u201d      | curly quote
          ./lab | raft1\u00a0         | invisible character
          ./lab | raft1 run 3A        | did you mean -run?
          make  | SIM raft1           | write SIM=VALUE
          make  | raft                | did you mean raft1?
          make  | RSM1                | did you mean rsm1?
          make  | 4                   | did you mean rsm1 or kvraft1?
          make  | lab4a               | did you mean rsm1 or kvraft1? Students run lab4a in a handout, which make handout PARTS=4 writes
          ./lab | lnit                | did you mean lint?
          make  | raft1 vote.play     | SCRIPT=vote.play
          make  | raft1 src/main/java | SOLUTION=
          make  | raft1 typo1         | raft.RaftTset
          """)
  void refusesAnUnknownWordWithAHint(String program, String words, String hint) {
    assertThatThrownBy(() -> check(program, words))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(hint);
  }
}
