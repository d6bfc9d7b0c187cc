package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.grades.SubmissionResult.Status;

/**
 * A fact about a row: what came of compiling and verifying some version of its code.
 *
 * @param inputs a hash of the code, and of everything else that the outcome depends on
 * @param status GRADED if the code can be run, and otherwise NOT_COMPILED or REFUSED
 * @param notes from the compiler and the verifier
 */
public record BuildRecord(String inputs, Status status, List<String> why, List<String> notes) {

  private static final String KIND = "build";

  /** The newest one counts, because a compiler that was cut short gets another try. */
  public static Optional<BuildRecord> find(Path row, String inputs) throws IOException {
    return new Facts(row)
        .contents(KIND, BuildRecord.class).reversed().stream()
            .filter(build -> build.inputs.equals(inputs))
            .findFirst();
  }

  public void addTo(Path row) throws IOException {
    new Facts(row).addIfNew(KIND, this);
  }
}
