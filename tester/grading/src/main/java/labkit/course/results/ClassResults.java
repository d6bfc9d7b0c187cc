package labkit.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestVersion;
import org.apache.commons.io.function.Uncheck;

/**
 * All students' results, sorted by id, and the submissions that have no readable result.
 *
 * @param isComputed whether they follow from the current facts and plan, and were not merely read
 */
public record ClassResults(
    Path resultsFolder, List<SubmissionResult> results, List<Missing> missing, boolean isComputed) {

  public ClassResults {
    results = List.copyOf(results);
    missing = List.copyOf(missing);
  }

  public record Missing(String id, String reason) {}

  /**
   * Reads a result from each non-hidden subfolder. One that is absent, corrupt or from other tests
   * than the folder's counts as missing.
   */
  public static ClassResults read(Path resultsFolder) throws IOException {
    if (!Files.isDirectory(resultsFolder)) {
      throw new NotDirectoryException(resultsFolder.toString());
    }
    List<SubmissionResult> results = new ArrayList<>();
    List<Missing> missing = new ArrayList<>();
    Optional<TestVersion> version =
        new ResultsFolder(resultsFolder).tryReadMetadata().map(Metadata::testVersion);
    for (Path folder : new ResultsFolder(resultsFolder).rowFolders().values()) {
      String id = folder.getFileName().toString();
      if (Files.notExists(folder.resolve(SubmissionResult.NAME))) {
        missing.add(new Missing(id, "this submission has not been graded yet"));
        continue;
      }
      try {
        SubmissionResult result = SubmissionResult.read(folder);
        if (version.isEmpty() || version.get().isSameAs(result.testVersion())) {
          results.add(result);
        } else {
          missing.add(
              new Missing(
                  id,
                  "this submission was graded with %s, but the rest of the class was graded with %s"
                      .formatted(result.testVersion(), version.get())));
        }
      } catch (BrokenFileException e) {
        missing.add(new Missing(id, String.valueOf(e.getMessage())));
      }
    }
    return new ClassResults(resultsFolder, results, missing, /* isComputed= */ false);
  }

  /** The plan without the tests that this kit lacks; empty if it is missing or damaged. */
  public Optional<Plan> readPlan(TestList testList) throws IOException {
    try {
      return Optional.of(
          PlanFile.readUnchecked(resultsFolder.resolve(PlanFile.NAME)).keepingTests(testList::has));
    } catch (UsageException _) {
      return Optional.empty();
    }
  }

  /** The lab parts, such as 3B, that appear in any result. */
  public List<String> partNames() {
    return results.stream()
        .flatMap(result -> result.parts().stream())
        .map(PartResult::name)
        .distinct()
        .toList();
  }

  /** The student's name and other details; empty if an older release did not store them. */
  public Optional<AboutFile> readAboutFile(SubmissionResult result) {
    return Uncheck.get(() -> AboutFile.read(folder(result)));
  }

  public Path folder(SubmissionResult result) {
    return resultsFolder.resolve(result.id());
  }
}
