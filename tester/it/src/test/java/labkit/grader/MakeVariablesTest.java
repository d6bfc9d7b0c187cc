package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import labkit.grader.GradeCommand.Output;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The grader must ignore unrelated environment variables that have the same names as make's. */
@Tag("golden")
class MakeVariablesTest {

  private static final GoldenEntries WORDING = new GoldenEntries("grader-variables");

  @TempDir private Path folder;

  private Map<String, String> exported() {
    Map<String, String> variables = new HashMap<>();
    for (String name : new String[] {"SUBMISSIONS", "PLAN", "OUT", "KEY"}) {
      variables.put(name, folder.resolve("exported").toString());
    }
    return variables;
  }

  @Test
  void buildGradeIgnoresTheEnvironment() throws Exception {
    Output output = GradeCommand.runWith(exported(), folder, "run");
    assertThat(output.err()).startsWith("--submissions ").hasLineCount(1);
  }

  @Test
  void makeGradeReadsOnlyCommandLineVariables() throws Exception {
    Map<String, String> variables = exported();
    variables.putAll(Map.of("GRADE_BY", "make", "GRADE_TYPED", "PLAN SUBMISSIONS OUT"));
    variables.put("SUBMISSIONS", "nowhere");
    Output output = GradeCommand.runWith(variables, folder, "run");
    assertThat(output.status()).isEqualTo(2);
    WORDING.assertMatches("KEY is exported", output.err());
  }
}
