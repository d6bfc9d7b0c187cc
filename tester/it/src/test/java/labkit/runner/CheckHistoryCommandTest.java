package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import released.Release;

/** make check HISTORY=...: what it prints, and how it ends. */
class CheckHistoryCommandTest {

  @TempDir private Path folder;

  private final History<KvInput, KvOutput> history = new History<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @Test
  void saysThatAHistoryIsLinearizable() throws IOException {
    history.call(1, new Put("k", "a", 0)).returned(new Stored());
    history.call(2, new Get("k")).returned(new Found("a", 1));

    assertThat(check(saved())).isZero();
    assertThat(out).hasToString("history is linearizable (operations: 2, keys: 1)\n");
  }

  @Test
  void asAProgramItExplainsWhyAHistoryIsNot() throws IOException {
    history.call(1, new Put("k", "a", 0)).returned(new Stored());
    history.call(2, new Get("k")).returned(new NoKey());

    Child.startMain(CheckHistoryCommand.class.getName(), saved().toString())
        .assertFails()
        .startsWith("history is not linearizable\nkey \"k\": ErrNoKey after creation\n");
  }

  @Test
  void doesNotPassAnEmptyHistory() throws IOException {
    assertCannotCheck(saved()).contains("the history is empty");
  }

  @Test
  void doesNotPassAHistoryWithoutAnswers() throws IOException {
    history.call(1, new Get("k"));
    history.call(2, new Put("k", "x", 0));

    assertCannotCheck(saved())
        .isEqualTo("no operation returned (operations: 2): there is nothing to check\n");
  }

  @Test
  void warnsOfAClientThatDoesTwoThingsAtOnce() throws IOException {
    var put = history.call(1, new Put("k", "a", 0));
    history.call(1, new Get("k")).returned(new NoKey());
    put.returned(new Stored());

    assertThat(check(saved())).isZero();
    assertThat(err).asString().startsWith("warning: client 1 called operation 1 at ");
    assertThat(out).asString().startsWith("history is linearizable");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "[]",
        "{\"seq\":3,\"t\":1,\"ev\":\"call\",\"op\":1,\"client\":1,\"f\":\"put\",\"key\":\"k\",\"val\":\"\",\"version\":7}"
      })
  void endsWithTwoWhereALineIsNoEvent(String line) throws IOException {
    assertCannotCheck(Files.write(folder.resolve("history.jsonl"), List.of("", line)))
        .contains("history.jsonl: line 2: ");
  }

  @Test
  void namesTheLineThatItCannotRead() throws IOException {
    assertCannotCheck(Files.write(folder.resolve("history.jsonl"), List.of("", "rubbish")))
        .endsWith("history.jsonl: line 2: this is no event: rubbish\n");
  }

  @ParameterizedTest
  @CsvSource({
    "'', which history? make check HISTORY=file.jsonl",
    "missing, 'missing: there is no such file, or it cannot be read'"
  })
  void asksForAFile(String typed, String problem) {
    assertCannotCheck(Path.of(typed)).isEqualTo(problem + "\n");
  }

  /** Sentences that say the same in other words since a release: old ones and new ones. */
  private static final Map<String, String> REWORDED =
      Map.ofEntries(
          Map.entry(
              "the answers before (\\S+ s) \\((\\d+)\\) have an order",
              "the history before $1 is linearizable (answers: $2)"),
          Map.entry(
              "each of these follows from those before, but the last one denies it:",
              "each line follows from the lines above it, but the last line contradicts them:"),
          Map.entry("this would have met version", "this Put would have found version"),
          Map.entry(
              "so, step by step, as (\\d+ more refused Puts) show,", "and so on, as $1 show;"),
          Map.entry("not linearizable either: ", "also not linearizable: "),
          Map.entry(
              "version (\\d+) was returned with another value than the Put that created it has",
              "a Get returned version $1 with another value than the Put had that created it"),
          Map.entry("a (Get|Put) cannot be answered so", "no $1 may be answered like this"),
          Map.entry(
              "an entry acknowledged before a majority had it, or truncated after that",
              "an entry that was acknowledged before a majority had it, or deleted later"),
          Map.entry(
              "a clerk that answers ErrVersion, not ErrMaybe, after a re-send of any kind",
              "a clerk that returns ErrVersion, not ErrMaybe, for a Put that it has sent again"),
          Map.entry(
              "a re-sent Put that had been executed before",
              "a Put that was sent again after it had been executed"),
          Map.entry(
              "different operations, or in another order",
              "different operations, or the same ones in another order"),
          Map.entry(
              "a Put with version (\\d+) was answered (\\w+), but unless something else here is wrong,"
                  + " that was the version all along:",
              "a Put with version $1 was answered $2, though the key had version $1 during the whole"
                  + " call, if the other answers are right:"));

  /** A history that a released version wrote, beside what {@code make check} printed about it. */
  @ParameterizedTest
  @MethodSource("released")
  void givesTheSameVerdictAsTheVersionThatWroteAHistory(Path file) throws IOException {
    String expected = Files.readString(Path.of(file.toString().replace(".jsonl", ".txt")));
    for (Map.Entry<String, String> sentence : REWORDED.entrySet()) {
      expected = expected.replaceAll(sentence.getKey(), sentence.getValue());
    }

    assertThat(check(file)).isEqualTo(expected.startsWith("history is linearizable") ? 0 : 1);
    assertThat(out.toString(UTF_8)).isEqualTo(expected);
  }

  static Stream<Path> released() {
    return Release.with("history")
        .flatMap(release -> Release.in(release.file("history")).stream())
        .filter(file -> file.toString().endsWith(".jsonl"));
  }

  private Path saved() throws IOException {
    Path file = folder.resolve("history.jsonl");
    HistoryFile.write(file, history.operations());
    return file;
  }

  private int check(Path file) {
    return new CheckHistoryCommand(
            new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8))
        .status(file.toString());
  }

  /** Goes on with the line that says why. */
  private AbstractStringAssert<?> assertCannotCheck(Path file) {
    assertThat(check(file)).isEqualTo(2);
    assertThat(out.size()).isZero();
    return assertThat(err.toString(UTF_8)).hasLineCount(1);
  }
}
