package labkit.grader.marks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers both the kit's tests and custom labs. */
class TestListTest {

  @TempDir private Path root;

  private Lab lab(String name, String part, String testClass, String text) throws IOException {
    ProjectLayout project = new ProjectLayout(root);
    Path file = project.testSource(testClass);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    String packageName = testClass.replaceFirst("\\..*", "");
    return new Lab(project, name, part, testClass, Set.of(packageName), Set.of(), "");
  }

  @Test
  void aCustomLabIsOnePartWithEqualPoints() throws IOException {
    lab("more", "", "other.More", "package other; class More { @Test void TestContractC() {} }");
    Lab backup =
        lab(
            "backup",
            "backup",
            "backup.BackupTest",
            """
            package backup;
            import other.More;
            @LabTest(with = More.class)
            class BackupTest {
              static final Object NO_TEST = String.class;
              @Test void TestB() {}
              @Test void TestLevel3D() {}
              void helps() {}
            }
            """);

    Plan plan =
        DefaultPlan.of(
            new TestList(new ProjectLayout(root), List.of(backup)), List.of("backup"), 40);

    assertThat(plan.name()).isEqualTo("backup");
    assertThat(plan.parts()).extracting(LabPart::name).containsExactly("backup");
    assertThat(plan.tests())
        .containsExactly(
            new PlannedTest("TestB", 2, 40, 0),
            new PlannedTest("TestLevel3D", 2, 40, 0),
            new PlannedTest("TestContractC", 2, 40, 0));
  }

  @Test
  void anInheritedTestBelongsToTheLabThatDeclaresItOrElseInheritsIt() throws IOException {
    lab("base", "", "p.Base", "package p; abstract class Base { @Test void TestBase() {} }");
    Lab parent =
        lab(
            "parent",
            "parent",
            "p.Parent",
            "package p; class Parent { @Test void TestParent() {} }");
    Lab child =
        lab(
            "child",
            "child",
            "p.Child",
            "package p; class Child extends Parent { @Test void TestChild() {} }");
    Lab heir = lab("heir", "heir", "p.Heir", "package p; class Heir extends Base {}");

    TestList tests = new TestList(new ProjectLayout(root), List.of(child, parent, heir));

    assertThat(List.of("TestChild", "TestParent", "TestBase"))
        .allSatisfy(test -> assertThat(tests.problemWithName(test)).isEmpty())
        .map(tests::lab)
        .containsExactly(child, parent, heir);
  }

  @Test
  void derivesPartsFromTestNames() throws IOException {
    Lab shards =
        lab(
            "shardkv1",
            "5",
            "shardkv.ShardTest",
            "class ShardTest { @Test void TestJoin5A() {} @Test void TestMove5B() {} }");

    TestList testList = new TestList(new ProjectLayout(root), List.of(shards));

    assertThat(DefaultPlan.of(testList, List.of("5"), 1).parts())
        .extracting(LabPart::name)
        .containsExactly("5A", "5B");
    assertThat(DefaultPlan.of(testList, List.of("5B"), 1).tests().map(PlannedTest::name))
        .containsExactly("TestMove5B");
  }

  @Test
  void reportsDuplicateTestNames() throws IOException {
    Lab one = lab("one", "one", "one.OneTest", "class OneTest { @Test void TestPut() {} }");
    Lab two = lab("two", "two", "two.TwoTest", "class TwoTest { @Test void TestPut() {} }");

    TestList testList = new TestList(new ProjectLayout(root), List.of(one, two));

    assertThat(testList.problemWithName("TestPut").orElseThrow())
        .contains("TestPut")
        .contains("OneTest.java")
        .contains("TwoTest.java");
    assertThat(DefaultPlan.of(testList, List.of("two"), 1).tests()).hasSize(1);
  }

  @Test
  void everyLineOfTestsTxtMatchesATest() throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    List<String> all = tests.parts().stream().flatMap(part -> tests.tests(part).stream()).toList();
    assertThat(
            Files.readAllLines(
                Path.of("tester/grader/src/main/resources/labkit/grader/marks/tests.txt")))
        .filteredOn(line -> !line.isEmpty() && !line.startsWith("#"))
        .hasSizeGreaterThan(50)
        .allSatisfy(line ->
            assertThat(all)
                .anyMatch(test -> test.matches(line.replaceFirst(" .*", "").replace("*", ".*"))));
  }
}
