package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JsonFileTest {

  @Test
  void refusesAnEditThatRepeatsAKey(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve(DecisionFile.NAME), "{\"points\": 1, \"points\": 2}");

    assertThatIOException()
        .isThrownBy(() -> DecisionFile.read(folder))
        .withMessageContainingAll(DecisionFile.NAME, "duplicate key points");
  }
}
