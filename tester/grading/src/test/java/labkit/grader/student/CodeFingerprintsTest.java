package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import labkit.files.FileTree;
import labkit.grader.student.CodeFingerprints.Entry;
import labkit.grader.student.CodeFingerprints.Fingerprint;
import labkit.solution.Compilation;
import labkit.usercode.SolutionSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A solution in two layers, where {@code up} builds on {@code low}, and each has a helper. */
class CodeFingerprintsTest {

  private static final Map<String, String> SOURCES =
      Map.of(
          "low/Low",
          """
          public class Low {
            public record Message(int term) {}
            public int run(Message message) {
              int first = util.Limits.MAX;
              Runnable task = () -> util.Shared.call(1);
              return first + message.term();
            }
          }\
          """,
          "up/Up",
          """
          public class Up {
            static final int PAUSE = 20;
            static final Object NAME = String.valueOf(5);
            public int run() { return PAUSE + util.OnlyUp.get() + new low.Low().run(null); }
          }\
          """,
          "util/Limits",
          "public class Limits { public static final int MAX = 7; }",
          "util/Shared",
          "public class Shared { public static void call(long x) {} }",
          "util/OnlyUp",
          "public class OnlyUp { public static int get() { return 3; } }",
          "util/Unused",
          "class Unused { int x = 4; }",
          "tests/LowTest",
          "class LowTest { Object solution = new low.Low(); }",
          "tests/UpTest",
          "class UpTest { Object solution = new up.Up(); Class<?> included = LowTest.class; }");

  /** "included" is a test of the lower layer that runs in the upper layer's worker. */
  private static final Map<String, Entry> ENTRIES =
      Map.of(
          "low", new Entry("tests.LowTest", "tests.LowTest", false),
          "explore", new Entry("tests.LowTest", "tests.LowTest", true),
          "included", new Entry("tests.UpTest", "tests.LowTest", false),
          "up", new Entry("tests.UpTest", "tests.UpTest", false));

  private static final String ALL = "explore included low up";

  @TempDir private static Path folder;

  private static CodeFingerprints original;

  @BeforeAll
  static void compileOriginal() throws IOException {
    original = compile(SOURCES);
  }

  static Stream<Arguments> edits() {
    return Stream.of(
        Arguments.of("low/Low", "public int run", "// why\n\n  public  int run", ""),
        Arguments.of("low/Low", "MAX;\n", "MAX;", "explore"),
        Arguments.of("low/Low", "first", "renamed", ALL),
        Arguments.of("low/Low", "term", "epoch", ALL),
        Arguments.of("util/Limits", "7", "8", ALL),
        Arguments.of("util/Shared", "{} }", "{} public static void call(int x) {} }", ALL),
        Arguments.of("util/Unused", "4", "5", ""),
        Arguments.of("util/OnlyUp", "3", "4", "up"),
        Arguments.of("up/Up", "20", "30", "up"),
        Arguments.of("up/Up", "valueOf(5)", "valueOf(6)", "included up"),
        Arguments.of("up/Up", "PAUSE + ", "new util.Shared().hashCode() + ", "included up"));
  }

  @ParameterizedTest
  @MethodSource("edits")
  void anEditInvalidatesTheTestsThatItCanAffect(
      String file, String before, String after, String affected) throws IOException {
    CodeFingerprints edited = compile(edit(SOURCES, file, before, after));

    assertThat(changed(original, edited, Fingerprint::behavior)).isEqualTo(affected);
  }

  @Test
  void movingALineInvalidatesTheMessagesThatCouldNameIt() throws IOException {
    CodeFingerprints edited = compile(edit(SOURCES, "up/Up", "public int", "\npublic int"));

    assertThat(changed(original, edited, Fingerprint::text)).isEqualTo("included up");
  }

  @Test
  void editingACommentInvalidatesTheReportsThatCouldQuoteIt() throws IOException {
    CodeFingerprints edited = compile(edit(SOURCES, "up/Up", "= 20;", "= 20; // why"));

    assertThat(changed(original, edited, Fingerprint::text)).isEqualTo("included up");
    assertThat(changed(original, edited, Fingerprint::behavior)).isEmpty();
  }

  @Test
  void codeThatAnInitializerCallsAffectsEveryTestInItsWorker() throws IOException {
    Map<String, String> before = edit(SOURCES, "up/Up", "valueOf(5)", "valueOf(util.OnlyUp.get())");
    Map<String, String> after = edit(before, "util/OnlyUp", "3", "4");

    assertThat(changed(compile(before), compile(after), Fingerprint::behavior))
        .isEqualTo("included up");
  }

  @Test
  void codeThatCanReadItsStackTraceDependsOnItsLineNumbers() throws IOException {
    Map<String, String> before =
        edit(SOURCES, "util/OnlyUp", "return", "new Error().printStackTrace(System.out); return");
    Map<String, String> after = edit(before, "up/Up", "public int", "\npublic int");

    assertThat(changed(compile(before), compile(after), Fingerprint::behavior))
        .isEqualTo("included up");
  }

  @Test
  void aMissingClassInvalidatesTheTestsThatMentionIt() throws IOException {
    Path classes = compileInto(SOURCES);
    Files.delete(classes.resolve("solution/up/Up.class"));

    assertThat(changed(original, read(classes), Fingerprint::behavior)).isEqualTo("included up");
  }

  private static Map<String, String> edit(
      Map<String, String> sources, String file, String before, String after) {
    Map<String, String> edited = new HashMap<>(sources);
    assertThat(sources.get(file)).contains(before);
    edited.computeIfPresent(file, (_, text) -> text.replace(before, after));
    return edited;
  }

  private static String changed(
      CodeFingerprints before, CodeFingerprints after, Function<Fingerprint, String> hash) {
    Set<String> names = new TreeSet<>();
    ENTRIES.forEach((name, entry) -> {
      if (!hash.apply(before.of(entry)).equals(hash.apply(after.of(entry)))) {
        names.add(name);
      }
    });
    return String.join(" ", names);
  }

  private static CodeFingerprints compile(Map<String, String> sources) throws IOException {
    return read(compileInto(sources));
  }

  private static CodeFingerprints read(Path classes) throws IOException {
    return new CodeFingerprints(classes.resolve("tests"), classes.resolve("solution"));
  }

  private static Path compileInto(Map<String, String> sources) throws IOException {
    Path root = Files.createTempDirectory(folder, "version");
    List<Path> files = new ArrayList<>();
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = FileTree.withParents(root.resolve("src").resolve(source.getKey() + ".java"));
      String header = "package %s;\n".formatted(source.getKey().replaceFirst("/.*", ""));
      files.add(Files.writeString(file, header + source.getValue()));
    }
    List<String> options = List.of("-g", "-proc:none", "-d", root.resolve("solution").toString());
    assertThat(Compilation.compileSilently(files, List.of(), options)).isEmpty();
    SolutionSource.copy(files, root.resolve("solution"));
    Files.move(root.resolve("solution/tests"), root.resolve("tests"));
    return root;
  }
}
