package labkit.course.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.SubmissionResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class's tables account for every folder, even one without a readable result. */
class ClassResultsTest {

  @Test
  void listsMissingResultsInIdOrder(@TempDir Path out) throws IOException {
    SubmissionResult graded = SampleClass.results().getFirst();
    graded.write(out.resolve(graded.id()));
    Files.createDirectories(out.resolve("not-graded/src"));
    Files.createDirectories(out.resolve(".cache"));
    Files.writeString(out.resolve("grading.log"), "");
    Files.writeString(FileTree.withParents(out.resolve("damaged", SubmissionResult.NAME)), "{");

    ClassResults read = ClassResults.read(out);

    assertThat(read.results()).extracting(SubmissionResult::id).containsExactly(graded.id());
    assertThat(read.missing())
        .map(ClassResults.Missing::id)
        .containsExactly("damaged", "not-graded");
    assertThat(read.missing().getFirst().reason()).contains(SubmissionResult.NAME);
    assertThat(read.missing().getLast().reason()).contains("not been graded");
  }
}
