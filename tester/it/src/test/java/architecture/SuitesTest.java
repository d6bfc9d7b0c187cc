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
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;

/**
 * The weekly suite is only more of what CI runs. This reads the sources, because no class path has
 * every module's tests.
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
