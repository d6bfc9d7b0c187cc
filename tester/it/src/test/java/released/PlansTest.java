package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plans that instructors already have keep working, even after a test moves to another part. */
class PlansTest {

  static Stream<Path> plans() {
    return Release.containing("plans")
        .flatMap(release -> Release.sortedEntries(release.file("plans")).stream());
  }

  @ParameterizedTest
  @MethodSource("plans")
  void everyTestThatAPlanNamesStillExists(Path file) throws IOException {
    TestList testList = TestList.read(ProjectLayout.CURRENT);

    Plan plan = PlanFile.read(file, testList);

    assertThat(plan.tests()).isNotEmpty().allMatch(test -> testList.has(test.name()));
  }

  @ParameterizedTest
  @MethodSource("plans")
  void anUpdateLowersNoCountAndChangesNothingElse(Path file) throws IOException {
    TestList testList = TestList.read(ProjectLayout.CURRENT);
    Plan plan = PlanFile.read(file, testList);

    Plan updated = DefaultPlan.withAtLeastDefaultSeeds(plan, testList);

    assertThat(plan.tests())
        .allMatch(test -> updated.test(test.name()).orElseThrow().seeds() >= test.seeds());
    assertThat(updated.withSeeds(1)).isEqualTo(plan.withSeeds(1));
  }
}
