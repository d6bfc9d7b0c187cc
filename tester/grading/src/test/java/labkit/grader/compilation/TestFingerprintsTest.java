package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import labkit.execution.TestFinder.Found;
import labkit.execution.TestMethod;
import labkit.solution.Compilation;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit changes the fingerprint of exactly those tests whose runs it could change. */
class TestFingerprintsTest {

  private static final String SOURCE =
      """
      package lab;
      import org.junit.jupiter.api.*;
      class Base {
        @BeforeEach void setUp() { System.out.print("setup"); }
        static void inherited() { System.out.print("inherited"); }
      }
      class Helper {
        static final Object STATE = "state".trim();
        static void used() { System.out.print("used"); }
        static void unused() { System.out.print("unused"); }
        @Override public String toString() { return "virtual"; }
      }
      class Suite extends Base {
        // comment
        @Test void TestA() { own(); Helper.used(); }
        @Test @Tag("tag") void TestB() { Runnable it = () -> System.out.print("lambda"); it.run(); inherited(); }
        @Test void TestC() { TestA(); System.out.print("body"); }
        private void own() { System.out.print("private"); }
      }
      """;

  private static final List<String> TESTS = List.of("TestA", "TestB", "TestC");

  @TempDir private static Path folder;
  private static Map<String, String> original = Map.of();

  @BeforeAll
  static void compileOriginal() throws Exception {
    original = fingerprints(SOURCE);
  }

  @ParameterizedTest
  @CsvSource({
    "body, TestC",
    "private, TestA TestC",
    "used, TestA TestC",
    "lambda, TestB",
    "tag, TestB",
    "inherited, TestB",
    "unused, ''",
    "setup, TestA TestB TestC",
    "state, TestA TestB TestC",
    "virtual, TestA TestB TestC"
  })
  void anEditAffectsTheTestsThatCanReachIt(String literal, String affected) throws Exception {
    Map<String, String> edited = fingerprints(SOURCE.replace('"' + literal + '"', "\"fixed\""));
    assertThat(TESTS)
        .filteredOn(test -> !Objects.equals(edited.get(test), original.get(test)))
        .containsExactly(StringUtils.split(affected));
  }

  @Test
  void commentsAndLineNumbersDoNotCount() throws Exception {
    assertThat(fingerprints(SOURCE.replace("// comment", "// two\n// lines"))).isEqualTo(original);
  }

  private static Map<String, String> fingerprints(String source) throws Exception {
    Path root = Files.createTempDirectory(folder, "");
    Path file = Files.writeString(root.resolve("Suite.java"), source);
    Path classes = Files.createDirectory(root.resolve("classes"));
    assertThat(
            Compilation.compileSilently(
                List.of(file), List.of(), List.of("-d", classes.toString())))
        .isEmpty();
    TestFingerprints code = new TestFingerprints(classes, Set.copyOf(TESTS));
    Map<String, String> hashes = new HashMap<>();
    for (String test : TESTS) {
      TestMethod method = new TestMethod("lab", test, null, false, null);
      hashes.put(test, code.of(new Found("lab.Suite", "lab.Suite", method), "lab.Suite").hash());
    }
    return hashes;
  }
}
