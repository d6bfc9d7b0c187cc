package labkit.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import labkit.course.gradebook.GradebookExport;
import labkit.course.gradebook.GradebookFindings;
import labkit.course.gradebook.GradebookOptions;
import labkit.course.results.ClassResults;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.TestArchives;
import org.apache.commons.io.function.Uncheck;

/** Takes uploads through the real intake, and their grades back to a file named class.csv. */
final class GradedCourse {

  static final GradebookOptions DEFAULTS = new GradebookOptions(null, null, null);
  static final TestList TESTS = Uncheck.get(() -> TestList.read(CURRENT));

  final Path out;
  final Path input;
  final Path graded;
  final Path feedback;
  final Path manualFeedback;

  private final Path folder;
  private int batches;

  GradedCourse(Path folder) {
    this.folder = folder;
    out = folder.resolve("marks");
    input = folder.resolve("class.csv");
    graded = folder.resolve("class-graded.csv");
    feedback = folder.resolve("class-feedback.zip");
    manualFeedback = folder.resolve("class-feedback-to-send.zip");
  }

  /** Grades a class's zip, given each upload's name and its points out of 100. Returns the zip. */
  Path grade(Map<String, Integer> uploads) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    for (var upload : uploads.entrySet()) {
      byte[] code = Gradebook.solutionWorth(upload.getValue());
      if (upload.getKey().endsWith(".zip")) {
        entries.put(upload.getKey(), TestArchives.zip(Map.of("raft/Raft.java", code)));
      } else {
        entries.put(upload.getKey() + "/raft/Raft.java", code);
      }
    }
    Path zip = TestArchives.put(folder, "batch" + ++batches + ".zip", TestArchives.zip(entries));
    new Gradebook(out, TESTS).grade(zip);
    return zip;
  }

  Plan plan() throws IOException {
    return new ResultsFolder(out).readPlan(TESTS);
  }

  void writeReports() throws IOException {
    new ClassOutputs(new ResultsFolder(out)).writeReports(ClassResults.read(out), TESTS);
  }

  /** Fills in the file as it is now. */
  GradebookFindings exportInput(GradebookOptions options) throws IOException {
    return GradebookExport.write(ClassResults.read(out), plan(), TESTS, input, options);
  }

  GradebookFindings export(String csv) throws IOException {
    return export(csv.getBytes(UTF_8), DEFAULTS);
  }

  GradebookFindings export(byte[] csv, GradebookOptions options) throws IOException {
    Files.write(input, csv);
    GradebookFindings findings = exportInput(options);
    assertThat(input).hasBinaryContent(csv);
    return findings;
  }
}
