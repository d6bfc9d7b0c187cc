package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.JsonFile;
import labkit.grader.submissions.UploadHistory;
import labkit.grader.submissions.UploadHistory.Arrival;

/**
 * Stores a row's {@link UploadHistory} twice. The original is outside the row's folder, so that it
 * survives if that is deleted or overwritten. The copy inside travels with the folder, so that
 * copying in a row from another machine adds its uploads to those that are known here.
 */
public record HistoryFiles(ResultsFolder results, String row) {
  private static final String FOLDER = ".uploads";
  private static final String COPY = ".uploads.json";

  /** The instructor deletes this file to make the grader forget the row's uploads. */
  public Path original() {
    return results.path().resolve(FOLDER).resolve(row + ".json");
  }

  private Path copy() {
    return results.submissionFolder(row).resolve(COPY);
  }

  /** The uploads in both files. */
  List<Arrival> read() throws IOException {
    if (Files.notExists(original())) {
      return List.of();
    }
    List<Arrival> own = JsonFile.read(original(), UploadHistory.class).uploads();
    return Files.notExists(copy()) || Files.mismatch(original(), copy()) < 0
        ? own
        : UploadHistory.merge(own, JsonFile.read(copy(), UploadHistory.class).uploads());
  }

  /** For a row that this folder has never had, and so cannot have been told to forget. */
  void adoptCopy() throws IOException {
    if (Files.notExists(original()) && Files.exists(copy())) {
      JsonFile.writeText(original(), Files.readString(copy()));
    }
  }

  void write(UploadHistory history) throws IOException {
    // The copy goes first, or a crash could bring back uploads that were meant to be forgotten.
    JsonFile.writeCompact(copy(), history);
    JsonFile.writeCompact(original(), history);
  }
}
