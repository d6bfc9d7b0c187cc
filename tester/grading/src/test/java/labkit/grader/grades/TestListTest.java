package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers both the kit's tests and custom labs. */
class TestListTest {

  @TempDir private Path root;

  private Lab lab(String name, String part, String testClass, String text) throws IOException {
    ProjectLayout project = new ProjectLayout(root);
    Path file = project.testSource(testClass);
    Files.createDirectories(file.getParent());
    String packageName = testClass.substring(0, testClass.lastIndexOf('.'));
    Files.writeString(
        file,
        "package %s; import labkit.cluster.LabTest; import org.junit.jupiter.api.*; %s"
            .formatted(packageName, text));
    return new Lab(project, name, part, testClass, Set.of(packageName), Set.of(), "");
  }

  @Test
  void aCustomLabIsOnePartWithEqualPoints() throws IOException {
    lab("more", "", "other.More", "public class More { @Test void TestContractC() {} }");
    Lab backup =
        lab(
            "backup",
            "backup",
            "backup.BackupTest",
            """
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
    lab("base", "", "p.Base", "abstract class Base { @Test void TestBase() {} }");
    Lab parent = lab("parent", "parent", "p.Parent", "class Parent { @Test void TestParent() {} }");
    Lab child =
        lab(
            "child",
            "child",
            "p.Child",
            "class Child extends Parent { @Test void TestChild() {} }");
    Lab heir = lab("heir", "heir", "p.Heir", "class Heir extends Base {}");

    TestList tests = new TestList(new ProjectLayout(root), List.of(child, parent, heir));

    assertThat(List.of("TestChild", "TestParent", "TestBase"))
        .allSatisfy(test -> assertThat(tests.problemWithName(test)).isEmpty())
        .map(tests::lab)
        .containsExactly(child, parent, heir);
    assertThat(planned(tests, "child")).containsExactly("TestParent@child", "TestChild");
    assertThat(tests.replayLine("TestParent@child").forSimulation(1))
        .endsWith("'^TestParent$'\" child");
  }

  private static List<String> planned(TestList tests, String lab) {
    return DefaultPlan.of(tests, List.of(lab), 1).tests().map(PlannedTest::name).toList();
  }

  private TestList listOf(Lab... labs) throws IOException {
    return new TestList(new ProjectLayout(root), List.of(labs));
  }

  @Test
  void findsExactlyTheTestsThatMakeRuns() throws IOException {
    lab("", "", "shared.Base", "public class Base { @Test public void TestInherited() {} }");
    Lab lab =
        lab(
            "p",
            "p",
            "p.sub.A",
            """
            @LabTest(with = {A.Inner.class, SameFile.class})
            class A extends shared.Base {
              @org.junit.jupiter.api.Test void TestQualified() {}
              @Custom void TestMetaAnnotated() {}
              @Disabled @Test void TestDisabled() {}
              static class Inner { @Test void TestIncluded() {} }
              static class Unused { @Test void TestNeverRun() {} }
            }
            @Disabled class SameFile { @Test void TestInDisabledClass() {} }
            @Test @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
            @interface Custom {}
            """);

    TestList tests = listOf(lab);

    assertThat(planned(tests, "p"))
        .containsExactly("TestInherited", "TestQualified", "TestMetaAnnotated", "TestIncluded");
    assertThat(tests.sources()).contains(lab.project().testSource("shared.Base"));
    Plan withDisabled =
        DefaultPlan.of(tests, List.of("p"), 1)
            .mapTests(_ -> new PlannedTest("TestDisabled", 1, 1, 0));
    assertThatThrownBy(() -> tests.requireRunnable(withDisabled))
        .hasMessageStartingWith("TestDisabled is disabled");
  }

  @Test
  void refusesAClassThatMakeCannotSimulate() throws IOException {
    TestList tests =
        listOf(lab("p", "p", "p.A", "class A { @Nested class B { @Test void TestB() {} } }"));

    assertThatThrownBy(() -> tests.requireRunnable(DefaultPlan.of(tests, List.of("p"), 1)))
        .hasMessageContainingAll("cannot grade p", "@Nested");
  }

  @Test
  void twoCustomLabsThatIncludeOneClassBothGradeIt() throws IOException {
    lab("", "", "p.Common", "class Common { @Test void TestCommon() {} }");
    Lab one = lab("one", "one", "p.One", "@LabTest(with = Common.class) class One {}");
    Lab two = lab("two", "two", "p.Two", "@LabTest(with = Common.class) class Two {}");

    TestList tests = listOf(one, two);

    assertThat(planned(tests, "one")).containsExactly("TestCommon");
    assertThat(planned(tests, "two")).containsExactly("TestCommon@two");
  }

  @Test
  void derivesPartsFromTestNames() throws IOException {
    Lab shards =
        lab(
            "shardkv1",
            "5",
            "shards.ShardTest",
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
                Path.of("tester/grading/src/main/resources/labkit/grader/grades/tests.txt")))
        .filteredOn(line -> !line.isEmpty() && !line.startsWith("#"))
        .hasSizeGreaterThan(50)
        .allSatisfy(line ->
            assertThat(all)
                .anyMatch(test -> test.matches(line.replaceFirst(" .*", "").replace("*", ".*"))));
  }
}
