package labkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierFilesTest {

  private static final String STRICTER =
      """
      # The test is
      # stricter.
      diff --git a/a/A.java b/a/A.java
      index 1bf898898..b64a1cfc1 100644
      --- a/a/A.java
      +++ b/a/A.java
      @@ -1,5 +1,5 @@ class A {
       one
       two
      -old
      +new

       four
      """;

  private static final String TODAY = "one\ntwo\nnew\n\nfour\n";
  private static final String EARLIER = "one\ntwo\nold\n\nfour\n";

  private static final String SECOND_FILE =
      """
      diff --git a/B.java b/B.java
      @@ -1 +1 @@
      -before
      +after
      """;

  private static EarlierFiles undo(String patch, Map<String, String> files) {
    return EarlierFiles.undo(
        TestChange.parseAll(patch), Rules.V1_3_0, name -> Optional.ofNullable(files.get(name)));
  }

  @Test
  void undoesAChangeWhateverTheLineEnds() {
    EarlierFiles earlier = undo(STRICTER, Map.of("a/A.java", TODAY.replace("\n", "\r\n")));

    assertThat(earlier.texts()).containsExactly(entry("a/A.java", EARLIER));
    assertThat(earlier.notes()).isEmpty();
  }

  @Test
  void keepsAnEditAndANewTestNearby() {
    String edited = "added\n" + TODAY.replace("one", "edited") + "new test\n";

    assertThat(undo(STRICTER, Map.of("a/A.java", edited)).texts())
        .containsEntry("a/A.java", edited.replace("new\n", "old\n"));
  }

  @Test
  void undoesTheNewestChangeFirst() {
    String later = STRICTER.replace("+new", "+newest").replace("-old", "-new");

    assertThat(undo(STRICTER + later, Map.of("a/A.java", TODAY.replace("new", "newest"))).texts())
        .containsEntry("a/A.java", EARLIER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"one\ntwo\nedited\n\nfour\n", TODAY + TODAY})
  void leavesAllOfAChangeInEffectAndSaysSoUnlessItsLinesAreInOnePlace(String text) {
    EarlierFiles earlier =
        undo(STRICTER + SECOND_FILE, Map.of("a/A.java", text, "B.java", "after\n"));

    assertThat(earlier.texts()).isEmpty();
    assertThat(earlier.notes())
        .singleElement()
        .asString()
        .contains("rules 1.3.0", "a/A.java and B.java", "The test is stricter.");
  }

  @Test
  void ignoresAFileThatAHandoutLacks() {
    EarlierFiles earlier = undo(STRICTER + SECOND_FILE, Map.of("B.java", "after\n"));

    assertThat(earlier.texts()).containsExactly(entry("B.java", "before\n"));
    assertThat(earlier.notes()).isEmpty();
  }

  @Test
  void restoresADeletedHelperOnlyAlongWithItsUser() {
    String patch = STRICTER + SECOND_FILE.replace("+after\n", "");

    assertThat(undo(patch, Map.of("a/A.java", TODAY)).texts()).containsEntry("B.java", "before\n");
    assertThat(undo(patch, Map.of()).texts()).isEmpty();
  }

  @Test
  void emptiesAnAddedHelper() {
    String patch = "# Why.\n" + SECOND_FILE.replace("-before\n", "");

    assertThat(undo(patch, Map.of("B.java", "after\n")).texts()).containsEntry("B.java", "\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        SECOND_FILE,
        "# Only a reason.\n",
        "# Why.\n" + SECOND_FILE + SECOND_FILE,
        "# Why.\n" + SECOND_FILE + "stray text\n",
        "# Why.\ndiff --git a/A.java b/B.java\nrename from A.java\n"
      })
  void rejectsAMalformedChange(String patch) {
    assertThatIllegalArgumentException().isThrownBy(() -> TestChange.parseAll(patch));
  }
}
