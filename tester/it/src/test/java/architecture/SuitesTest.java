package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * CI's suites cover every test once, and the weekly suite is only more of what they run. This reads
 * the sources, because no class path has every module's tests.
 */
class SuitesTest {

  private static final String WEEKLY_TAG = "@Tag(\"soak\")";

  /** The names of some test methods, each as {@code Class.method}. */
  private static final class Tests {
    private static final Pattern PIECE =
        Pattern.compile(
            "@(?<test>Test|ParameterizedTest)\\b|@MoreOf\\(\\s*\"(?<moreOf>[\\w.]+)\"\\)|void (?<method>\\w+)\\(");

    final Set<String> inCi = new HashSet<>();
    final List<String> namedByWeeklyTests = new ArrayList<>();

    Tests add(String className, String source) {
      boolean runsInCi = false;
      boolean isWeekly = false;
      for (Matcher piece = PIECE.matcher(source); piece.find(); ) {
        String moreOf = piece.group("moreOf");
        if (moreOf != null) {
          namedByWeeklyTests.add(moreOf.contains(".") ? moreOf : className + "." + moreOf);
          isWeekly = true;
        } else if (piece.group("test") != null) {
          runsInCi = true;
        } else {
          if (runsInCi && !isWeekly) {
            inCi.add(className + "." + piece.group("method"));
          }
          runsInCi = false;
          isWeekly = false;
        }
      }
      return this;
    }
  }

  private static List<Path> testClasses() throws IOException {
    return FileTree.files(Path.of("tester")).stream()
        .filter(file -> file.toString().matches(".*/src/test/.*Test\\.java"))
        .filter(file -> !file.endsWith("SuitesTest.java"))
        .toList();
  }

  private static Tests allTests() throws IOException {
    Tests tests = new Tests();
    for (Path file : testClasses()) {
      String name = StringUtils.substringBefore(file.getFileName().toString(), ".");
      tests.add(name, Files.readString(file));
    }
    return tests;
  }

  private static List<String> suites(String arguments) throws Exception {
    ShellCommand.Result printed = ShellCommand.run("sh tester/tools/suites " + arguments);
    assertThat(printed.status()).as(printed.text()).isZero();
    return printed.text().lines().toList();
  }

  @Test
  void everyIntegrationTestIsInExactlyOneSuite() throws Exception {
    Path root = Path.of("tester/it/src/test/java");
    List<String> listed = new ArrayList<>();
    for (String suite : suites("names")) {
      listed.addAll(suites("classes " + suite));
    }

    // Surefire also runs classes with these other names.
    assertThat(FileTree.files(root))
        .map(file -> root.relativize(file).toString())
        .filteredOn(file -> file.matches("(.*/)?(Test\\w*|\\w*(Test|Tests|TestCase))\\.java"))
        .as("a new package needs a suite in tester/tools/suites")
        .containsExactlyInAnyOrderElementsOf(listed);
  }

  @Test
  void everySuiteIsAJobOnGitHub() throws Exception {
    assertThat(suites("names"))
        .isNotEmpty()
        .allSatisfy(suite ->
            assertThat(Path.of(".github/workflows/ci.yml"))
                .content()
                .contains("'test:" + suite + "'"));
  }

  @Test
  void addsUpEachSuitesCpuTime(@TempDir Path folder) throws Exception {
    Path log =
        Files.writeString(
            folder.resolve("cpu-times.txt"),
            """
            2.25 cli labkit.runner.FlagsTest
            10.50 it labkit.runner.MainTest
            20.50 it labkit.runner.MainTest
            7.00 it labkit.course.reports.ClassReportTest
            """);

    assertThat(suites("times '%s'".formatted(log)))
        .singleElement()
        .asString()
        .contains("modules 2 s, runner 31 s, course 7 s");
  }

  @Test
  void everyWeeklyTestNamesOneThatCiRuns() throws IOException {
    Tests tests = allTests();

    assertThat(tests.namedByWeeklyTests).isNotEmpty().allMatch(tests.inCi::contains);
  }

  @Test
  void noTestIsWeeklyWithoutSayingWhatItIsMoreOf() throws IOException {
    assertThat(testClasses())
        .as("use @MoreOf instead of %s", WEEKLY_TAG)
        .allSatisfy(file -> assertThat(Files.readString(file).contains(WEEKLY_TAG)).isFalse());
  }

  @Test
  void neitherAWeeklyTestNorAHelperCountsAsRunInCi() {
    Tests tests =
        new Tests()
            .add(
                "ATest",
                """
                @Test void quick() {}
                @MoreOf("quick") @Test void slow() {}
                @ParameterizedTest @MoreOf("BTest.other") void slower(int seed) {}
                private void helper() {}
                """);

    assertThat(tests.inCi).containsExactly("ATest.quick");
    assertThat(tests.namedByWeeklyTests).containsExactly("ATest.quick", "BTest.other");
  }
}
