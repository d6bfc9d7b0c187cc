package labkit.course.uploads;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder that is moved during grading must not count as an upload without files. */
class VanishedUploadTest {

  @Test
  void aMissingFolderIsNotAnEmptyOne(@TempDir Path folder) {
    assertThatThrownBy(() -> SubmissionEntry.allIn(folder.resolve("moved")))
        .isInstanceOf(NoSuchFileException.class);
  }
}
