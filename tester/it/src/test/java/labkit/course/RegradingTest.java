package labkit.course;

import static labkit.course.ScriptedUploads.CORRECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.course.GradeCommand.Output;
import labkit.grader.GoldenEntries;
import labkit.grader.ScriptedMachine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run stays valid until something that it depends on changes. */
@Tag("golden")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class RegradingTest extends GradingTestBase {

  private static final GoldenEntries WORDING = new GoldenEntries("grader-regrading");

  private final ScriptedMachine scripted = useScriptedMachine();

  @BeforeEach
  void gradeTheClass() throws Exception {
    writePlan(PLAN.replace("\"audit\": \"none\"", "\"audit\": \"processes\""));
    ScriptedUploads.write(submissions, "ada", CORRECT, 0);
    ScriptedUploads.write(submissions, "bob", CORRECT, 0);
    assertThat(run().status()).isZero();
  }

  /** Grades without supplying any batch, and returns the tests that ran. */
  private List<String> regrade() throws Exception {
    int before = scripted.runs().size();
    Output output = grade("run", "--out=" + out, "--public-seeds=0");
    assertThat(output.status()).as(output.combined()).isZero();
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,10.0", "bob,GRADED,10.0");
    return scripted.runs().stream().skip(before).map(run -> run.task().test()).distinct().toList();
  }

  @Test
  void fixingATestRepeatsOnlyItsRuns() throws Exception {
    GradeCommand.onBuiltKit(() -> change("TestBasic4A"));
    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nada\nbob\n");
    assertThat(grade("gradebook", out.toString(), roster.toString()).combined())
        .contains("have changed since the class was graded")
        .endsWith("status 1");

    assertThat(regrade()).containsExactly("TestBasic4A");
  }

  @Test
  void fixingAnotherLabsTestChangesNobodysGrade() throws Exception {
    GradeCommand.onBuiltKit(() -> change("TestInitQuery5A"));
    assertThat(run("--only=bob").status()).isZero();
    assertThat(result("ada").points()).hasValue(10);

    assertThat(regrade()).isEmpty();
  }

  private boolean change(String test) throws IOException {
    scripted.changeTest(test, folder.resolve("kit"));
    return true;
  }

  @ParameterizedTest
  @CsvSource({
    "'\"isolation\": \"none\"', '\"isolation\": \"uid\"'",
    "'\"seeds\"', '\"limits\": {\"heapMb\": 512}, \"seeds\"'",
    "'\"seeds\"', '\"given\": [\"raft\"], \"seeds\"'"
  })
  void aSettingThatRunsDependOnInvalidatesThem(String text, String replacement) throws Exception {
    edit(folder.resolve("plan.json"), text, replacement);
    assertThat(merge().out()).contains("2 incomplete");
  }

  @Test
  void saysHowThePlanHasChanged() throws Exception {
    edit(folder.resolve("plan.json"), "\"points\": 6", "\"points\": 16");
    assertWording("a new plan", merge().err());
    assertThat(merge().err()).isEmpty();
  }

  @Test
  void mentionsAnUpdateOfTheJdk() throws Exception {
    edit(out.resolve("grading.json"), Runtime.version().toString(), "25.0.0+1");
    assertWording("a JDK update", run().err().replace(Runtime.version().toString(), "NOW"));
  }

  @Test
  void suggestsCorrectionsForUnknownIds() throws Exception {
    ScriptedUploads.write(submissions, "Müller, Bo_7_assignsubmission_file", CORRECT, 0);
    run();
    edit(
        folder.resolve("plan.json"),
        "\"seeds\"",
        "\"allowed\": {\"ADA\": [], \"bob\": [], \"Müller, Bo\": [], \"zed\": []}, \"seeds\"");
    merge();
    assertWording("unknown IDs", merge().err());
  }

  private void assertWording(String key, String text) {
    WORDING.assertMatches(key, text.replace(folder.toString(), "FOLDER"));
  }
}
