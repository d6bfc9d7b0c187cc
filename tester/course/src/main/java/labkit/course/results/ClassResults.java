package labkit.course.results;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.TestList;

/** All students' results, sorted by id, and the submissions that have no readable result. */
public record ClassResults(
    Path resultsFolder, List<SubmissionResult> results, List<Missing> missing) {

  public ClassResults {
    results = List.copyOf(results);
    missing = List.copyOf(missing);
  }

  public record Missing(String id, String reason) {}

  /** Reads a result from each non-hidden subfolder. Absent or corrupt ones count as missing. */
  public static ClassResults read(Path resultsFolder) throws IOException {
    if (!Files.isDirectory(resultsFolder)) {
      throw new NotDirectoryException(resultsFolder.toString());
    }
    List<SubmissionResult> results = new ArrayList<>();
    List<Missing> missing = new ArrayList<>();
    for (Path folder : ResultsFolder.subfolders(resultsFolder)) {
      String id = folder.getFileName().toString();
      if (id.startsWith(".")) {
        continue;
      }
      if (Files.notExists(folder.resolve(SubmissionResult.NAME))) {
        missing.add(new Missing(id, "this submission has not been graded yet"));
        continue;
      }
      try {
        results.add(SubmissionResult.read(folder));
      } catch (BrokenFileException e) {
        missing.add(new Missing(id, String.valueOf(e.getMessage())));
      }
    }
    return new ClassResults(resultsFolder, results, missing);
  }

  /** Empty if it is missing or invalid. */
  public Optional<Plan> readPlan(TestList testList) throws IOException {
    return PlanFile.tryRead(resultsFolder.resolve(PlanFile.NAME), testList);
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
    try {
      return AboutFile.read(folder(result));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path folder(SubmissionResult result) {
    return resultsFolder.resolve(result.id());
  }
}
