package labkit.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import labkit.rules.EarlierFiles.Conflict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierFilesTest {

  private static final String FILE = "a/A.java";
  private static final String STRICTER =
      """
      # The test is
      # stricter.
      file: a/A.java
      tests: a.TestOne
      @@ TestOne
       begin();
      -lenient();
      +strict("a // b");
      """;
  private static final String TODAY = "void TestOne() { begin(); strict(\"a // b\"); }\n";
  private static final String EARLIER = "void TestOne() { begin(); lenient(); }\n";

  private static EarlierFiles undo(String patch, String text) {
    return EarlierFiles.undo(
        TestChange.parseAll(Rules.V1_4_0, patch),
        Rules.V1_3_0,
        name -> Optional.of(text).filter(_ -> name.equals(FILE)));
  }

  private static String undone(String patch, String text) {
    EarlierFiles earlier = undo(patch, text);
    assertThat(earlier.conflicts()).isEmpty();
    return earlier.texts().getOrDefault(FILE, "");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "strict(\r\n\t\"a // b\" ) ;",
        "strict( // it's \"new\n /* ; */ \"a // b\");",
        "strict(\"a /\"\n + \"/ b\");"
      })
  void ignoresCommentsAndLayout(String call) {
    assertThat(undone(STRICTER, EARLIER.replace("lenient();", call))).isEqualTo(EARLIER);
  }

  @Test
  void keepsACopyOfTheTestAsItIs() {
    String copy = TODAY.replace("One", "Two");
    assertThat(undone(STRICTER, copy + TODAY + copy)).isEqualTo(copy + EARLIER + copy);
  }

  @Test
  void followsARenamedTest() {
    assertThat(undone(STRICTER, TODAY.replace("One", "Two"))).contains("lenient");
  }

  @Test
  void acceptsAChangeThatWasUndoneByHand() {
    assertThat(undone(STRICTER, EARLIER)).isEqualTo(EARLIER);
  }

  @Test
  void restoresADeletedLineAndItsImport() {
    String patch = STRICTER.replaceFirst("\\+.*", "-import b.B;");
    assertThat(undone(patch, "package a; import c.*; void TestOne() { begin(); }"))
        .isEqualToIgnoringWhitespace("package a; import b.B; import c.*;" + EARLIER);
  }

  @Test
  void undoesTheNewestChangeFirst() {
    String later = STRICTER.replace("+strict", "-strict").replace("-lenient", "+newest");
    assertThat(undone(STRICTER + later, EARLIER.replace("lenient", "newest"))).isEqualTo(EARLIER);
  }

  @Test
  void anEditToTheChangedCodeConflictsForThatTestOnly() {
    String edited = TODAY.replace("// b", "// c");
    EarlierFiles earlier =
        undo(STRICTER.replace("One", "Two") + STRICTER, edited + TODAY.replace("One", "Two"));

    assertThat(earlier.texts()).containsEntry(FILE, edited + EARLIER.replace("One", "Two"));
    assertThat(earlier.conflicts()).hasSize(1);
    Conflict conflict = Conflict.parse(earlier.conflicts().getFirst().toLine());
    assertThat(conflict.message()).contains("rules 1.3.0", FILE, "1.4.0: The test is stricter.");
    assertThat(conflict.affects("a", "TestOne")).isTrue();
    assertThat(conflict.affects("a", "TestTwo")).isFalse();
  }

  @Test
  void ignoresAFileThatAHandoutLacks() {
    assertThat(undone(STRICTER + STRICTER.replace("A.java", "B.java"), TODAY)).isEqualTo(EARLIER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# Only a reason.\n",
        STRICTER + "file: B.java\n",
        "# Why.\nfile: A.java\n@@\n+a\n"
      })
  void rejectsAMalformedChange(String patch) {
    assertThatIllegalArgumentException().isThrownBy(() -> undo(patch, TODAY));
  }
}
