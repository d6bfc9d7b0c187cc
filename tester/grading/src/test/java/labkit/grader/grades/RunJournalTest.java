package labkit.grader.grades;

import static labkit.grader.grades.RunFixtures.IDENTITY;
import static labkit.grader.grades.RunFixtures.crashed;
import static labkit.grader.grades.RunFixtures.failed;
import static labkit.grader.grades.RunFixtures.passed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import labkit.grader.GoldenEntries;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.Plan.StopRules;
import labkit.grader.grades.RunJournal.CountedRuns;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunJournalTest {

  private static final GoldenEntries WORDING = new GoldenEntries("journal-problems");

  private static final PlannedTest TEST = new PlannedTest("TestX", 1, 20, 0);

  @TempDir Path folder;

  @Test
  void readsBackWrittenRuns() throws IOException {
    write("a", passed("TestX", 1), failed("TestX", 2, "it \"failed\"\nat 3\u2028"));

    RunJournal journal = read();

    assertThat(journal.find(key(1))).contains(passed("TestX", 1));
    assertThat(journal.find(key(2)).orElseThrow().reason()).isEqualTo("it \"failed\"\nat 3\u2028");
    assertThat(journal.find(key(3))).isEmpty();
    assertThat(journal.corruptLines()).isEmpty();
    assertThat(journal.cpuSeconds()).isEqualTo(0.4);
  }

  @Test
  @Tag("golden")
  void ignoresAPartiallyWrittenLine() throws IOException {
    Path file = write("a", passed("TestX", 1), passed("TestX", 2));
    String text = Files.readString(file);

    for (int length = text.indexOf('\n') + 1; length < text.length() - 1; length++) {
      Files.writeString(file, text.substring(0, length));
      RunJournal journal = read();
      assertThat(journal.find(key(1))).isPresent();
      assertThat(journal.find(key(2))).isEmpty();
      assertThat(journal.corruptLines())
          .hasSize(length == text.indexOf('\n') + 1 ? 0 : 1)
          .allSatisfy(sentence -> WORDING.assertMatches("truncated", sentence));
    }
  }

  @Test
  void acceptsWindowsLineEndings() throws IOException {
    Path file = write("a", passed("TestX", 1), passed("TestX", 2));
    Files.writeString(file, "\uFEFF" + Files.readString(file).strip().replace("\n", "\r\n"));

    assertThat(read().size()).isEqualTo(2);
    assertThat(read().corruptLines()).isEmpty();
  }

  @Test
  void readsLinesWithoutAFormatNumber() throws IOException {
    Path file = write("a", passed("TestX", 1));
    Files.writeString(file, Files.readString(file).replace("\"format\":1,", ""));

    assertThat(read().find(key(1))).contains(passed("TestX", 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "outcome":"PASSED" | "outcome":"PAUSED" | : outcome must be one of [CRASHED, FAILED, PASSED, SKIPPED], not "PAUSED"
          "isolation":"box"  | "isolation":"vm"   | : isolation must be one of [box, none, uid], not "vm"
          "virtualMs"        | "virtual"          | : virtualMs is missing
          "raft":"own"       | "raft":null        | : key.raft must be one of [given, own], not null
          """)
  void reportsUnknownValuesInAnIntactLine(String original, String replacement, String problem)
      throws IOException {
    Path file = write("a", passed("TestX", 1), passed("TestX", 2));
    List<String> lines = Files.readAllLines(file);
    String run = lines.get(1).replaceFirst(".*\"run\":(.*)}", "$1").replace(original, replacement);
    String line = "{\"check\":\"%s\",\"run\":%s}".formatted(ShortHash.of(run), run);
    Files.write(file, List.of(lines.getFirst(), line));

    assertThatThrownBy(this::read)
        .isInstanceOf(UnknownFormatException.class)
        .hasMessage(file + ", line 2" + problem);
  }

  @Test
  void reportsANewerFormatBeforeOtherProblems() throws IOException {
    Path file = write("a", passed("TestX", 1));
    Files.writeString(file, "{\"runs\":[],\"format\":3}\n", StandardOpenOption.APPEND);

    assertThatThrownBy(this::read)
        .isInstanceOf(UnknownFormatException.class)
        .hasMessageStartingWith(file + ", line 2 ")
        .hasMessageContaining("format 3");
  }

  @Test
  void detectsAFlippedBitAnywhere() throws IOException {
    Path file = write("a", passed("TestX", 1), failed("TestX", 2, "no"), passed("TestX", 3));
    byte[] whole = Files.readAllBytes(file);
    int first = new String(whole, StandardCharsets.UTF_8).indexOf('\n') + 1;
    int second = new String(whole, StandardCharsets.UTF_8).indexOf('\n', first);

    // A changed format number produces a different error.
    int afterNumber = first + "{\"format\":1".length();
    for (int at = afterNumber; at < second; at++) {
      byte[] changed = whole.clone();
      changed[at] ^= (byte) (1 << new Random(at).nextInt(8));
      Files.write(file, changed);
      RunJournal journal = read();
      assertThat(journal.find(key(1))).isPresent();
      assertThat(journal.find(key(2))).as("byte %d", at).isEmpty();
      assertThat(journal.find(key(3))).isPresent();
      assertThat(journal.corruptLines()).isNotEmpty();
    }
  }

  @Test
  @Tag("golden")
  void ignoresAndReportsRunsWithAnotherIdentity() throws IOException {
    write(
        "a",
        RunFixtures.withIdentity(
            new GradingIdentity("files", "other", "kit", "key"), passed("TestX", 1)),
        RunFixtures.withIdentity(
            new GradingIdentity("files", "other", "kit", "key"), passed("TestX", 2)),
        RunFixtures.withIdentity(
            new GradingIdentity("others", "plan", "kit", "key"), passed("TestX", 3)),
        RunFixtures.withIdentity(
            new GradingIdentity("files", "plan", "kit", "new"), passed("TestX", 4)),
        RunFixtures.withIdentity(
            new GradingIdentity("files", "plan", "newer", "key"), passed("TestX", 5)),
        passed("TestX", 6));

    RunJournal journal = read();

    assertThat(journal.size()).isEqualTo(1);
  }

  @Test
  void treatsConflictingOutcomesAsAFailure() throws IOException {
    write("a", passed("TestX", 1), passed("TestX", 2));
    write("b", failed("TestX", 1, "no"), passed("TestX", 2));
    StoredRun one = read().find(key(1)).orElseThrow();
    write("a", failed("TestX", 1, "no"), passed("TestX", 2));
    write("b", passed("TestX", 1), passed("TestX", 2));

    assertThat(one.kind()).isEqualTo(StoredRun.NOT_DETERMINISTIC);
    assertThat(one.hasPassed()).isFalse();
    assertThat(read().find(key(1))).contains(one);
    assertThat(read().find(key(2)).orElseThrow().hasPassed()).isTrue();
  }

  @Test
  void eachWriterHasItsOwnFile() throws IOException {
    for (int i = 1; i <= 2; i++) {
      try (JournalWriter writer = JournalWriter.create(folder)) {
        writer.add(passed("TestX", i));
      }
    }

    assertThat(read().size()).isEqualTo(2);
  }

  // ---- Which runs count

  private static final StopRules STOPS = new StopRules(4, 2);

  @Test
  void runsTheFirstMissingSeedNext() {
    assertThat(countedRuns(passed("TestX", 1), passed("TestX", 3)).nextSeedNumber())
        .isEqualTo(OptionalInt.of(2));
  }

  @Test
  void stopsAfterInitialFailures() {
    List<StoredRun> runs = new ArrayList<>();
    for (int seedIndex = 1; seedIndex <= 4; seedIndex++) {
      runs.add(failed("TestX", seedIndex, "no"));
    }
    CountedRuns stopped = countedRuns(runs.toArray(StoredRun[]::new));
    runs.add(passed("TestX", 5)); // exists, but is past the stopping point

    assertThat(stopped.nextSeedNumber()).isEmpty();
    assertThat(countedRuns(runs.toArray(StoredRun[]::new))).isEqualTo(stopped);
    runs.set(1, passed("TestX", 2));
    assertThat(countedRuns(runs.toArray(StoredRun[]::new)).nextSeedNumber())
        .isEqualTo(OptionalInt.of(6));
  }

  @Test
  void stopsAfterSimilarCrashes() {
    StoredRun first = passed("TestX", 1);

    assertThat(
            countedRuns(first, crashed("TestX", 2, "hung at 7"), crashed("TestX", 3, "exit"))
                .nextSeedNumber())
        .isEqualTo(OptionalInt.of(4));
    assertThat(
            countedRuns(first, crashed("TestX", 2, "hung at 7"), crashed("TestX", 3, "hung at 12"))
                .nextSeedNumber())
        .isEmpty();
  }

  @Test
  void theOrderOfLinesAndFilesChangesNothing() throws IOException {
    List<StoredRun> runs = new ArrayList<>();
    for (int seedIndex = 1; seedIndex <= 20; seedIndex++) {
      runs.add(
          seedIndex % 3 == 0
              ? failed("TestX", seedIndex, "no " + seedIndex)
              : passed("TestX", seedIndex));
    }
    CountedRuns expected = countedRuns(runs.toArray(StoredRun[]::new));

    for (int i = 0; i < 5; i++) {
      Collections.shuffle(runs, new Random(i));
      write("a", runs.subList(0, 7 + i).toArray(StoredRun[]::new));
      write("b", runs.subList(5, 20).toArray(StoredRun[]::new));
      assertThat(read().countedRuns(TEST, RaftImplementation.OWN, STOPS)).isEqualTo(expected);
    }
  }

  private static CountedRuns countedRuns(StoredRun... runs) {
    RunJournal journal = new RunJournal();
    for (StoredRun run : runs) {
      journal.add(run);
    }
    return journal.countedRuns(TEST, RaftImplementation.OWN, STOPS);
  }

  private static RunKey key(int seedIndex) {
    return new RunKey("TestX", RaftImplementation.OWN, seedIndex);
  }

  private Path write(String process, StoredRun... runs) throws IOException {
    StringBuilder text = new StringBuilder();
    for (StoredRun run : runs) {
      text.append(JournalLine.format(run)).append('\n');
    }
    return Files.writeString(folder.resolve(RunJournal.PREFIX + process + RunJournal.SUFFIX), text);
  }

  private RunJournal read() throws IOException {
    return RunJournal.read(folder, run -> run.identity().equals(IDENTITY));
  }
}
