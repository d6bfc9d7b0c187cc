package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnreachablePointsTest {

  private static final String FREE = "{'name': 'TestConcurrent4A', 'points': 1, 'floor': 1}";
  private static final String BASIC = "{'name': 'TestBasic4A', 'points': 2}";

  @TempDir private Path folder;

  private List<String> warnings(String settings, String... parts) throws IOException {
    return review(settings, parts).warnings();
  }

  private UnreachablePoints review(String settings, String... parts) throws IOException {
    String json = "{'name': 'p', %s 'parts': [%s]}".formatted(settings, String.join(",", parts));
    Path file = Files.writeString(folder.resolve("plan.json"), json.replace('\'', '"'));
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    return new UnreachablePoints(PlanFile.read(file, tests), tests);
  }

  private static String part(String... tests) {
    return "{'name': 'A', 'withFailures': 0.9, 'tests': [%s]}".formatted(String.join(",", tests));
  }

  @Test
  void theDefaultPlansHaveNone() throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    for (TestList.Part part : tests.parts()) {
      Plan plan = DefaultPlan.of(tests, List.of(part.name()));
      assertThat(new UnreachablePoints(plan, tests).warnings()).isEmpty();
    }
  }

  @Test
  void namesAPartWithOnlyFreePointsAndThePartThatNeedsIt() throws IOException {
    assertThat(warnings("", part(FREE), "{'name': 'B', 'needs': ['A'], 'tests': [" + BASIC + "]}"))
        .satisfiesExactly(
            first -> assertThat(first).contains("earns nothing in A", "floor of 1"),
            second -> assertThat(second).endsWith("earns nothing in B, because it needs A"));
  }

  @Test
  void namesAPartWhoseTestsMayAllBeSkipped() throws IOException {
    assertThat(
            warnings("", part(FREE, "{'name': 'TestScriptLateVote3C', 'points': 1, 'floor': 0}")))
        .singleElement()
        .asString()
        .contains("may earn nothing in A");
  }

  @Test
  void namesAStudentWhoseWaiverLeavesOnlyFreePoints() throws IOException {
    String waivers = "'allowed': {'ada': ['TestBasic4A'], 'bob': ['TestConcurrent4A']},";

    assertThat(warnings(waivers, part(FREE, BASIC)))
        .singleElement()
        .asString()
        .contains("ada can earn nothing in A");
  }

  @Test
  void refusesOnlyAPlanThatIsCertainToCostPoints() throws IOException {
    assertThatThrownBy(review("", part(FREE))::requireNoHopelessPart)
        .hasMessageContaining("earns nothing in A");
    review("'limits': {'heapMb': 64},", part(BASIC)).requireNoHopelessPart();
  }

  @Test
  void warnsOfATinyHeap() throws IOException {
    assertThat(warnings("'limits': {'heapMb': 64},", part(BASIC)))
        .singleElement()
        .asString()
        .contains("heapMb");
  }
}
