package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.checker.History;
import labkit.checker.HistoryFile;
import labkit.checker.KvInput;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import released.Release;

/** The output and exit code of {@code make check HISTORY=...}. */
class CheckHistoryCommandTest {

  @TempDir private Path folder;

  private final History<KvInput, KvOutput> history = new History<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void acceptsALinearizableHistory() throws IOException {
    history.call(1, new Put("k", "a", 0)).returned(new Stored());
    history.call(2, new Get("k")).returned(new Found("a", 1));

    assertThat(check(writeHistory())).isZero();
    assertThat(out)
        .asString()
        .startsWith("history is linearizable")
        .contains("operations: 2", "keys: 1");
  }

  @Test
  @Tag("long")
  void mainExplainsANonLinearizableHistory() throws IOException {
    history.call(1, new Put("k", "a", 0)).returned(new Stored());
    history.call(2, new Get("k")).returned(new NoKey());

    Child.startMain("labkit.command.LabCommand", "check", "HISTORY=" + writeHistory())
        .assertFails()
        .startsWith("history is not linearizable\n")
        .contains("\"k\"", "ErrNoKey");
  }

  @Test
  void drawsTheProofOfANonLinearizableHistory() throws IOException {
    history.call(1, new Put("k", "a", 0)).returned(new Stored());
    history.call(2, new Get("k")).returned(new NoKey());

    assertThat(check(writeHistory())).isEqualTo(1);
    String last = out.toString(UTF_8).lines().toList().getLast();
    assertThat(Path.of(last.replace("info: wrote history visualization to ", ""))).isNotEmptyFile();
  }

  @Test
  void doesNotPassAnEmptyHistory() throws IOException {
    assertCannotCheck(writeHistory()).contains("empty");
  }

  @Test
  void doesNotPassAHistoryWithoutReplies() throws IOException {
    history.call(1, new Get("k"));
    history.call(2, new Put("k", "x", 0));

    assertCannotCheck(writeHistory()).contains("operations: 2");
  }

  @Test
  void warnsAboutOverlappingCallsFromOneClient() throws IOException {
    var put = history.call(1, new Put("k", "a", 0));
    history.call(1, new Get("k")).returned(new NoKey());
    put.returned(new Stored());

    assertThat(check(writeHistory())).isZero();
    assertThat(err).asString().startsWith("note: ").contains("client 1");
    assertThat(out).asString().startsWith("history is linearizable");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "[]",
        "{\"seq\":3,\"t\":1,\"ev\":\"call\",\"op\":1,\"client\":1,\"f\":\"put\",\"key\":\"k\",\"val\":\"\",\"version\":7}"
      })
  void exitsWithTwoOnAnInvalidEvent(String line) throws IOException {
    assertCannotCheck(Files.write(folder.resolve("history.jsonl"), List.of("", line)))
        .contains("history.jsonl: line 2: ");
  }

  @Test
  void reportsTheMalformedLine() throws IOException {
    assertCannotCheck(Files.write(folder.resolve("history.jsonl"), List.of("", "rubbish")))
        .contains("history.jsonl: line 2: ", "rubbish");
  }

  @ParameterizedTest
  @CsvSource({"'', HISTORY=", "missing, missing:"})
  void requiresAnExistingFile(String argument, String problem) {
    assertCannotCheck(Path.of(argument)).contains(problem);
  }

  /** The parts of a verdict that do not depend on its wording: operations and quoted keys. */
  private static final Pattern EVIDENCE = Pattern.compile("(?:Get|Put)\\(\".*?\\)|key \"[^\"]*\"");

  /** Each released .jsonl history has a .txt file with that release's verdict. */
  @ParameterizedTest
  @MethodSource("released")
  void givesTheSameVerdictAsTheVersionThatWroteAHistory(Path file) throws IOException {
    String expected = Files.readString(Path.of(file.toString().replace(".jsonl", ".txt")));

    assertThat(check(file)).isEqualTo(expected.startsWith("history is linearizable") ? 0 : 1);
    assertThat(out.toString(UTF_8)).startsWith(expected.lines().findFirst().orElseThrow());
    assertThat(evidence(out.toString(UTF_8))).isEqualTo(evidence(expected));
  }

  private static List<String> evidence(String verdict) {
    return EVIDENCE.matcher(verdict).results().map(MatchResult::group).toList();
  }

  static Stream<Path> released() {
    return Release.containing("history")
        .flatMap(release -> Release.sortedEntries(release.file("history")).stream())
        .filter(file -> file.toString().endsWith(".jsonl"));
  }

  private Path writeHistory() throws IOException {
    Path file = folder.resolve("history.jsonl");
    HistoryFile.write(file, history.operations());
    return file;
  }

  private int check(Path file) {
    return new CheckHistoryCommand(
            new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
        .checkFile(file.toString());
  }

  /** Asserts that the check exits with code 2, and returns an assertion on its error message. */
  private AbstractStringAssert<?> assertCannotCheck(Path file) {
    assertThat(check(file)).isEqualTo(2);
    assertThat(out.size()).isZero();
    return assertThat(err.toString(UTF_8)).hasLineCount(1);
  }
}
