package labkit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.TestShapes;
import org.junit.jupiter.api.Test;

class TestFinderTest {

  @Test
  void listsInheritedThenOwnThenIncludedTestsInSourceOrder() {
    assertThat(TestFinder.forSimulation(TestShapes.Derived.class))
        .extracting(TestMethod::name)
        .containsExactly(
            "TestOverridden", "TestOverloaded", "TestZ", "TestPrivate", "TestA", "TestIncluded");
  }

  @Test
  void listsForRealTimeOnlyWhatJUnitCanRun() {
    assertThat(TestFinder.forRealTime(TestShapes.Derived.class))
        .extracting(TestMethod::name)
        .containsExactly("TestOverridden", "TestOverloaded", "TestZ", "TestA", "TestIncluded");
    assertThat(TestFinder.forRealTime(TestShapes.Outer.class))
        .extracting(TestMethod::name)
        .containsExactly("TestInnerA", "TestInnerB", "TestRepeated");
  }
}
