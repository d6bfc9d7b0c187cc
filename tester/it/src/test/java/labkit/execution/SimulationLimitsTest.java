package labkit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.NeedingJUnit;
import labkit.Lab;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulator refuses a test class if it would skip something that JUnit runs. */
class SimulationLimitsTest {

  @ParameterizedTest
  @CsvSource({
    "LifecycleOfInterface, Checks.check .*parameters",
    "InheritsRepetition, Repeats.TestTwice .*@RepeatedTest",
    "InheritsParameterized, Parameterized.TestEach .*@ParameterizedTest",
    "InheritsNested, Inner .*@Nested",
    "ComposedAnnotation, setUp .*@BeforeAll",
    "MethodParameter, TestInformed .*parameters",
    "ConstructorParameter, ConstructorParameter .*parameters",
    "SameNameTwice, SameNameTwice .*Shared .*TestShared",
  })
  void refusesUnsupportedJUnitFeatures(String name, String reason) throws ClassNotFoundException {
    Class<?> type = Class.forName(NeedingJUnit.class.getName() + "$" + name);

    assertThat(SimulationLimits.firstObstacle(type).orElseThrow()).containsPattern(reason);
  }

  @Test
  void acceptsEveryLab() throws Exception {
    for (Lab lab : Lab.all(ProjectLayout.CURRENT)) {
      assertThat(SimulationLimits.firstObstacle(Class.forName(lab.testClass()))).isEmpty();
    }
  }
}
