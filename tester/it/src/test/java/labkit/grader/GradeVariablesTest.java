package labkit.grader;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import labkit.grader.GradeCommand.Said;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs export variables with the names of make's. */
@Tag("golden")
class GradeVariablesTest {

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
  void buildGradeReadsNone() throws Exception {
    Said said = GradeCommand.runWith(exported(), folder, "run");
    assertThat(said.err()).startsWith("--submissions ").hasLineCount(1);
  }

  @Test
  void makeGradeReadsThoseThatWereTyped() throws Exception {
    Map<String, String> variables = exported();
    variables.putAll(Map.of("GRADE_BY", "make", "GRADE_TYPED", "PLAN SUBMISSIONS OUT"));
    variables.put("SUBMISSIONS", "nowhere");
    Said said = GradeCommand.runWith(variables, folder, "run");
    assertThat(said.status()).isEqualTo(2);
    WORDING.assertMatches("KEY is exported", said.err());
  }
}
