package labkit.labs.mr.wordcount;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.cluster.GoldenMessages;
import labkit.cluster.environment.FileStore;
import labkit.cluster.environment.FilesInMemory;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How FOLDER= finds, decodes and counts a user's texts, and how it checks a solution's output. */
@Tag("golden")
class FolderWordCountTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("word-count");

  private static final String TEXT = "Größe café,\r\ngröße\tCAFÉ œuf";
  private static final Map<String, Long> WORDS = Map.of("größe", 2L, "café", 2L, "œuf", 1L);

  @TempDir private Path home;

  private final InputNotes notes = new InputNotes();
  private final List<String> pieces = new ArrayList<>();

  private Path texts() {
    return home.resolve("texts");
  }

  private Path target() {
    return texts().resolve("target");
  }

  @BeforeEach
  void createFolders() throws IOException {
    Files.createDirectories(target());
  }

  private Path write(String name, byte[] bytes) throws IOException {
    return Files.write(FileTree.withParents(texts().resolve(name)), bytes);
  }

  private Path write(String name, String text) throws IOException {
    return write(name, text.getBytes(UTF_8));
  }

  private Map<String, Long> count() throws IOException {
    Map<String, Long> counts = new HashMap<>();
    TextPieces.split(
        TextFiles.below(texts(), target(), notes),
        notes,
        (name, text) -> {
          pieces.add(name);
          WordCount.count(text).forEach((word, count) -> counts.merge(word, count, Long::sum));
        });
    return counts;
  }

  private static void assertNotes(String key, List<String> lines) {
    GOLDEN.assertMatches(key, String.join("\n", lines));
  }

  /** The notes, except the one about the target folder that every test here produces. */
  private List<String> notes() {
    List<String> lines = new ArrayList<>(notes.lines());
    lines.removeIf(line -> line.endsWith(": target"));
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void honorsAByteOrderMark(String encoding) throws IOException {
    write("marked.txt", ("\ufeff" + TEXT).getBytes(Charset.forName(encoding)));

    assertThat(count()).isEqualTo(WORDS);
    assertThat(notes()).isEmpty();
  }

  @Test
  void refusesTextInAnotherEncoding() throws IOException {
    write("old.txt", (" ".repeat(100_000) + TEXT).getBytes(Charset.forName("windows-1252")));

    assertThatThrownBy(this::count).hasMessageContainingAll("old.txt", "save it as UTF-8");
  }

  @Test
  void skipsUtf16WithoutAMarkAndSaysHowToSaveIt() throws IOException {
    write("russian.txt", "привет мир".getBytes(Charset.forName("UTF-16LE")));

    assertThat(count()).isEmpty();
    assertThat(notes()).singleElement().asString().contains("UTF-8").endsWith(": russian.txt");
  }

  @Test
  void ignoresTheColorCodesOfATerminal() throws IOException {
    write("log.txt", "\033[1;31m" + TEXT + "\033[0m");
    assertThat(count()).isEqualTo(WORDS);
  }

  @Test
  void keepsMarksAndJoinersInTheirWord() {
    String persian = "می\u200cروم";
    String text = "किताब 𠮷野家 re\u0301sume\u0301 résumé ré\u00adsumé\u200d \u0301 " + persian;
    assertThat(WordCount.count(text))
        .isEqualTo(Map.of("किताब", 1L, "𠮷野家", 1L, "résumé", 3L, persian, 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  @Tag("long")
  void splitsALargeFileBetweenWords(String encoding) throws IOException {
    int times = TextPieces.MAX_CHARS / 6;
    write("line.txt", "𠮷野家𠮷。".repeat(times).getBytes(Charset.forName(encoding)));
    assertThat(count()).isEqualTo(Map.of("𠮷野家𠮷", (long) times));
    assertThat(pieces).containsExactly("0000-line.txt", "0001-line.txt");
  }

  @Test
  @Tag("long")
  void notesASplitWordThatExceedsAPiece() throws IOException {
    write("genome.txt", "a".repeat(TextPieces.MAX_CHARS + 2));
    assertThat(count()).hasSize(2).containsEntry("aa", 1L);
    assertNotes("endless word", notes());
  }

  @Test
  void packsManySmallFilesWithoutJoiningTheirWords() throws IOException {
    for (int i = 0; i < 1_001; i++) {
      write(i + ".txt", "word");
    }
    assertThat(count()).isEqualTo(Map.of("word", 1_001L));
    assertThat(pieces).hasSizeLessThan(250);
  }

  @Test
  void skipsHiddenBinaryAndGeneratedFiles() throws IOException {
    write("a.txt", TEXT);
    write("empty.txt", "");
    write(".git/config", "hidden");
    write("target/words.txt", "leftover");
    write("book.pdf", "%PDF-1.4 stream");
    write("late.bin", "word ".repeat(10_000) + "\0");
    write("noise.gz", "\037\213\010\0word".getBytes(ISO_8859_1));
    assertThat(count()).isEqualTo(WORDS);
    assertNotes("skipped files", notes.lines());
  }

  @Test
  void listsOnlyTheFirstSkippedFiles() throws IOException {
    for (int i = 0; i < 9; i++) {
      write("." + i + "\n", "");
    }
    assertThat(count()).isEmpty();
    assertNotes("many skipped files", notes());
  }

  @Test
  void followsLinksAndCountsEachFileOnce() throws IOException {
    Path shelf = write("../shelf/b.txt", "linked").resolveSibling("");
    write("../beside.txt", "outside");
    Files.createSymbolicLink(texts().resolve("again"), write("a.txt", "mine"));
    Files.createSymbolicLink(texts().resolve("broken"), Path.of("nowhere"));
    Files.createSymbolicLink(texts().resolve("itself"), Path.of("itself"));
    Files.createSymbolicLink(texts().resolve("more"), shelf);
    Files.createSymbolicLink(texts().resolve("up"), Path.of(".."));
    assertThat(count()).isEqualTo(Map.of("mine", 1L, "linked", 1L));
    assertNotes("links", notes());
  }

  @Test
  void givesPiecesSafeFileNames() throws IOException {
    write("a \"b\"\\\n%s.txt", "one");
    write("x".repeat(250), "two");
    assertThat(count()).containsOnlyKeys("one", "two");
    assertThat(pieces).containsExactly("0000-a__b____s.txt", "0001-" + "x".repeat(40));
  }

  @Test
  void concurrentRunsGetDifferentWorkspaces() throws IOException {
    try (Workspace first = Workspace.claim(target())) {
      Path output = Files.writeString(first.shared().resolve("mr-out-0"), "");
      Files.writeString(first.result(), "");
      try (Workspace second = Workspace.claim(target())) {
        assertThat(second.result()).hasFileName("words-2.txt");
        assertThat(output).exists();
        assertThat(Workspace.overlaps(target(), second.shared())).isTrue();
      }
    }
    try (Workspace later = Workspace.claim(target())) {
      assertThat(later.result()).hasFileName("words.txt").doesNotExist();
      assertThat(later.shared()).isEmptyDirectory();
    }
    assertThat(Workspace.overlaps(target(), target())).isTrue();
    assertThat(Workspace.overlaps(target(), texts())).isFalse();
  }

  /** There are two reduce tasks. The first gets the words a and c, and the second gets b. */
  private static void checkOutput(Map<String, String> files) {
    WordTotals totals = new WordTotals(2);
    totals.add("a b");
    totals.add("a c");
    FileStore folder = new FilesInMemory();
    files.forEach((name, lines) -> {
      try (FileStore.Output file = folder.create(name)) {
        file.append(lines.replace(';', '\n'));
      }
    });
    totals.check(folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a 1;c 1     | mr-out-0, line 1:
          a two;c 1   | mr-out-0, line 1:
          a 2         | "c"
          a 2;a 2;c 1 | mr-out-0, line 2:
          c 1;a 2     | mr-out-0, line 2:
          a 2;b 1;c 1 | mr-out-0, line 2:
          a 2;c 1;e 1 | mr-out-0, line 3:
          a=2;c=1     | mr-out-0, line 1:
          a 2;;c 1    | mr-out-0, line 2:
          """)
  void rejectsWrongOutput(String lines, String location) {
    assertThatThrownBy(() -> checkOutput(Map.of("mr-out-0", lines, "mr-out-1", "b 1;")))
        .hasMessageStartingWith("mr-out-0")
        .hasMessageContaining(location)
        .satisfies(GOLDEN.entry("output " + lines));
  }

  @Test
  void requiresExactlyOneOutputFileForEachReduceTask() {
    checkOutput(Map.of("mr-out-0", "a 2;c 1;", "mr-out-1", "b 1"));
    assertThatThrownBy(() -> checkOutput(Map.of("mr-out-0", "a 2;c 1;")))
        .hasMessageContaining("mr-out-1")
        .satisfies(GOLDEN.entry("missing output"));
    assertThatThrownBy(
            () -> checkOutput(Map.of("mr-out-0", "a 2;c 1", "mr-out-1", "b 1", "mr-out-x", "")))
        .hasMessageStartingWith("mr-out-x ")
        .satisfies(GOLDEN.entry("extra output"));
  }
}
