package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.marks.SubmissionResult.Status;

/**
 * {@code OUT/ID/intake.json}: what is known about a submission besides its runs. With it, results
 * can be computed without the submission's files.
 *
 * @param submission the hash of its files; empty if there was nothing to hash
 * @param status GRADED if it can be run, else why not
 */
public record IntakeFile(
    String id, String source, String submission, String kit, Status status, List<String> why) {

  public static final String NAME = "intake.json";

  /** How the reason begins if a submission does not compile. */
  public static final String NOT_COMPILED = "it does not compile: ";

  private static final int LONGEST_SENTENCE = 1_000;

  public IntakeFile {
    why = why.stream().map(sentence -> PlainText.line(sentence, LONGEST_SENTENCE)).toList();
  }

  /** Reads the file in a submission's folder; empty if it is missing or broken. */
  public static Optional<IntakeFile> read(Path folder) throws IOException {
    return JsonFile.find(folder.resolve(NAME), IntakeFile.class);
  }

  public void write(Path folder) throws IOException {
    JsonFile.writeLine(folder.resolve(NAME), this);
  }

  public boolean isRun() {
    return status == Status.GRADED;
  }
}
