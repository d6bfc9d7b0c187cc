package labkit.runner.execution;

import static org.assertj.core.api.Assertions.assertThat;

import fixtures.TestShapes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.FileTree;
import labkit.Lab;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

  @Test
  void followsIncludedSourcesDepthFirstAndOnlyOnce(@TempDir Path root) throws IOException {
    ProjectLayout project = new ProjectLayout(root);
    for (String each : List.of("A:B.class, C.class", "B:D.class, A.class", "C:D.class", "D:")) {
      String name = each.substring(0, 1);
      Files.writeString(
          FileTree.withParents(project.testSource("p." + name)),
          "package p; @LabTest(with = {%s}) class %s { @Test void Test%2$s() {} }"
              .formatted(each.substring(2), name));
    }
    Lab lab = new Lab(project, "p", "p", "p.A", Set.of("p"), Set.of(), "");

    assertThat(TestFinder.inSources(List.of(lab)).get(lab))
        .extracting(TestFinder.Found::name)
        .containsExactly("TestA", "TestB", "TestD", "TestC");
  }

  @Test
  void findsInheritedTestsInSources(@TempDir Path root) throws IOException {
    ProjectLayout project = new ProjectLayout(root);
    Map<String, String> sources =
        Map.of(
            "A",
            "class A extends Base<String> implements Mixin, Runnable { @Test void TestOwn() {} void TestDisabled() {} class Helper extends Other { void TestKept() {} } }",
            "Base",
            "abstract class Base<T> { @Test void TestKept() {} @Test void TestDisabled() {} @Test private void TestPrivate() {} }",
            "Mixin",
            "interface Mixin { @Test default void TestDefault() {} }",
            "Other",
            "class Other { @Test void TestOther() {} }");
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Files.writeString(
          FileTree.withParents(project.testSource("p." + source.getKey())),
          "package p; " + source.getValue());
    }
    Lab lab = new Lab(project, "p", "p", "p.A", Set.of("p"), Set.of(), "");

    assertThat(TestFinder.inSources(List.of(lab)).get(lab))
        .extracting(TestFinder.Found::name)
        .containsExactly("TestKept", "TestDefault", "TestOwn");
  }
}
