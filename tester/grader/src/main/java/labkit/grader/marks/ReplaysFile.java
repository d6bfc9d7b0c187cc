package labkit.grader.marks;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.marks.TestResult.FailureGroup;

/**
 * {@code replays.json} beside a result: commands that repeat failures for a student. They have a
 * file of their own because they are added later and do not change the result.
 */
public record ReplaysFile(String submission, List<Replay> lines) {

  public static final String NAME = "replays.json";

  public static final ReplaysFile NONE = new ReplaysFile("", List.of());

  public ReplaysFile {
    lines = List.copyOf(lines);
  }

  /**
   * The command that repeats one failure.
   *
   * @param run the run of its {@link FailureGroup}
   * @param line the command to type; empty if none was found
   */
  public record Replay(String test, int run, Seed seed, String line) {

    private boolean isOf(String itsTest, FailureGroup failure) {
      return run == failure.run() && test.equals(itsTest);
    }
  }

  /** The origin of the seed. */
  public enum Seed {
    /** A public seed whose run fails in the same way. */
    @SerializedName("public")
    PUBLIC,
    /** The hidden seed of the run itself, revealed after the deadline. */
    @SerializedName("revealed")
    REVEALED
  }

  /** The command for a failure of a test. */
  public Optional<Replay> of(String test, FailureGroup failure) {
    return lines.stream()
        .filter(line -> line.isOf(test, failure) && !line.line().isEmpty())
        .findFirst();
  }

  /** Whether a command for a failure was looked for. */
  public boolean has(String test, FailureGroup failure) {
    return lines.stream().anyMatch(line -> line.isOf(test, failure));
  }

  public void write(Path folder) throws IOException {
    JsonFile.write(folder.resolve(NAME), this);
  }

  /**
   * Reads it from a submission's folder; {@link #NONE} if it is missing or belongs to other files.
   */
  public static ReplaysFile read(Path folder, SubmissionResult result) throws IOException {
    Path file = folder.resolve(NAME);
    if (Files.notExists(file)) {
      return NONE;
    }
    ReplaysFile read = JsonFile.read(file, ReplaysFile.class);
    return read.submission().equals(result.submission()) ? read : NONE;
  }
}
