package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.execution.ScriptRunner;
import labkit.report.ScriptTranscript;
import labkit.script.ScriptFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs scripts on the reference, and compares what each line did with the text recorded below it.
 * To add a scenario, write only the script's lines and run {@code make golden}.
 */
@Tag("simulated")
@Tag("golden")
@Tag("long")
class ScenariosTest {

  private static final Path FOLDER = Path.of("tester/it/src/test/resources/scenarios");
  private static final String TABLE_HEADER = "server ";

  /** Sorted by lab, because a process prepares one lab at a time. */
  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void matchesTheRecordedBehavior(Path file) throws Exception {
    List<String> expected = Files.readAllLines(file);
    String script =
        expected.stream()
            .takeWhile(line -> !line.startsWith(TABLE_HEADER))
            .filter(line -> !line.startsWith(" "))
            .collect(Collectors.joining("\n"));
    ScriptRunner runner = new ScriptRunner(FOLDER.relativize(file).getName(0).toString());
    List<String> actual =
        new ArrayList<>(expected.stream().filter(line -> line.startsWith("#")).toList());
    actual.addAll(ScriptTranscript.of(runner.run(new ScriptFile("scenario", script)).recording()));
    if (GoldenFile.isRewriting()) {
      Files.write(file, actual);
    } else {
      assertThat(actual).isEqualTo(expected);
    }
  }
}
