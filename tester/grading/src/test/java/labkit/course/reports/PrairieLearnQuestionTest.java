package labkit.course.reports;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrairieLearnQuestionTest {

  @Test
  void refusesSettingsWithADuplicateKey(@TempDir Path folder) throws IOException {
    PrairieLearnQuestion question = new PrairieLearnQuestion(folder);
    Files.writeString(
        question.infoFile(), "{\"externalGradingOptions\": {\"timeout\": 60, \"timeout\": 600}}");

    assertThatThrownBy(question::timeout)
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("duplicate key externalGradingOptions.timeout");
  }
}
