package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A fact about a row: why the last attempt to grade it stopped early.
 *
 * @param submission the hash of the code
 * @param reason empty once another attempt has begun
 * @param isOwnFault whether the code used up a hosted autograder's time, and so is graded on the
 *     runs that finished
 */
public record StopRecord(String submission, String reason, boolean isOwnFault) {

  private static final String KIND = "stop";

  public static Optional<StopRecord> find(Path row, String submission) throws IOException {
    return new Facts(row)
        .contents(KIND, StopRecord.class).reversed().stream()
            .filter(stop -> stop.submission.equals(submission))
            .findFirst()
            .filter(stop -> !stop.reason.isEmpty());
  }

  /** Records that another attempt is beginning. */
  public static void clear(Path row, String submission) throws IOException {
    if (find(row, submission).isPresent()) {
      new StopRecord(submission, "", /* isOwnFault= */ false).addTo(row);
    }
  }

  public void addTo(Path row) throws IOException {
    new Facts(row).addIfNew(KIND, this);
  }
}
