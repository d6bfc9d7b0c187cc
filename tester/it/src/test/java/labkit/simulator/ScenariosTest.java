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
import labkit.report.ScriptText;
import labkit.runner.execution.ScriptRunner;
import labkit.script.ScriptFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What scripts do on the reference, line by line. {@code make golden} writes the files anew: of a
 * new one, type only the lines of the script.
 */
@Tag("simulated")
@Tag("golden")
class ScenariosTest {

  private static final Path FOLDER = Path.of("tester/it/src/test/resources/scenarios");
  private static final String TABLE = "server ";

  /** In the order of their labs: a process prepares one lab after another. */
  static List<Path> scenarios() throws IOException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void doesWhatItHasDone(Path file) throws Exception {
    List<String> known = Files.readAllLines(file);
    String script =
        known.stream()
            .takeWhile(line -> !line.startsWith(TABLE))
            .filter(line -> !line.startsWith(" "))
            .collect(Collectors.joining("\n"));
    ScriptRunner runner = new ScriptRunner(FOLDER.relativize(file).getName(0).toString());
    List<String> now = new ArrayList<>(known.stream().filter(it -> it.startsWith("#")).toList());
    now.addAll(ScriptText.of(runner.run(new ScriptFile("scenario", script)).recording()));
    if (GoldenFile.isRewriting()) {
      Files.write(file, now);
    } else {
      assertThat(now).isEqualTo(known);
    }
  }
}
