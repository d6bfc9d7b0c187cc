package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import labkit.course.GradeCommand.Output;
import labkit.grader.GoldenEntries;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The grader must ignore unrelated environment variables that have the same names as make's. */
@Tag("golden")
@Tag("long")
class MakeVariablesTest {

  private static final GoldenEntries GOLDEN_ENTRIES = new GoldenEntries("grader-variables");

  @TempDir private Path folder;

  private Map<String, String> exported() {
    Map<String, String> variables = new HashMap<>();
    for (String name : new String[] {"SUBMISSIONS", "PLAN", "OUT", "KEY"}) {
      variables.put(name, folder.resolve("exported").toString());
    }
    return variables;
  }

  @Test
  void buildGradeIgnoresTheEnvironment() throws Exception { // the script build/grade, without make
    Output output = GradeCommand.runWith(exported(), folder, "run");
    assertThat(output.err()).startsWith("--submissions ").hasLineCount(1);
  }

  @Test
  void makeGradeReadsOnlyCommandLineVariables() throws Exception {
    Map<String, String> variables = exported();
    // The Makefile sets these: who launched the grader, and the variables on its command line.
    variables.putAll(Map.of("GRADE_BY", "make", "GRADE_TYPED", "PLAN SUBMISSIONS OUT"));
    variables.put("SUBMISSIONS", "nowhere");
    Output output = GradeCommand.runWith(variables, folder, "run");
    assertThat(output.status()).isEqualTo(2);
    GOLDEN_ENTRIES.assertMatches("KEY is exported", output.err()); // the entry's name
  }

  @Test
  void adviceNamesVariablesAsTheyAreTyped() {
    assertThat(MakeVariables.withVariables("name it with --key, or add --plan NAME"))
        .isEqualTo("name it with KEY, or add PLAN=NAME");
  }
}
