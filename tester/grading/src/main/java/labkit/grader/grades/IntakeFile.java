package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.grades.SubmissionResult.Status;
import org.jspecify.annotations.Nullable;

/**
 * {@code intake.json} in a submission's results folder: the outcome of reading, compiling and
 * verifying a submission. {@code submissionHash}, the hash of those files, is empty if the upload
 * was refused before compiling.
 *
 * @param source the path of the folder or archive that was submitted
 * @param status GRADED if the submission can be run, even though no test has run yet; otherwise
 *     NOT_COMPILED, REFUSED if it is unreadable or breaks a rule, REVIEW if it is unclear which
 *     files to grade, or INCOMPLETE if it has yet to be compiled
 * @param why the reasons for rejecting the submission
 * @param upload a hash of all sources that the student uploaded, graded or not; null if an earlier
 *     kit wrote the file
 */
public record IntakeFile(
    String id,
    String source,
    @SerializedName("submission") String submissionHash,
    @SerializedName("kit") String kitHash,
    Status status,
    List<String> why,
    @Nullable String upload) {

  public static final String NAME = "intake.json";

  public static final String COMPILE_ERROR_PREFIX = "it does not compile: ";

  private static final int MAX_REASON_LENGTH = 1_000;

  public IntakeFile {
    why =
        why.stream().map(sentence -> PlainText.sanitizeLine(sentence, MAX_REASON_LENGTH)).toList();
  }

  /** Reads the file from a submission's folder; empty if it is missing or corrupt. */
  public static Optional<IntakeFile> read(Path folder) throws IOException {
    return JsonFile.tryRead(folder.resolve(NAME), IntakeFile.class);
  }

  public void write(Path folder) throws IOException {
    JsonFile.writeCompact(folder.resolve(NAME), this);
  }

  public IntakeFile with(Status newStatus, List<String> reasons) {
    return new IntakeFile(id, source, submissionHash, kitHash, newStatus, reasons, upload);
  }

  public IntakeFile forKit(String newKitHash) {
    return new IntakeFile(id, source, submissionHash, newKitHash, status, why, upload);
  }

  public boolean isPending() {
    return status == Status.INCOMPLETE;
  }

  public boolean isRunnable() {
    return status == Status.GRADED;
  }
}
