package labkit.grader.marks;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.grader.marks.TestResult.FailureGroup;

/**
 * {@code OUT/ID/replays.json}: commands that let a student reproduce failures. They are kept apart
 * from the result because they are found later and do not affect it.
 */
public record ReplaysFile(String submission, List<Replay> lines) {

  public static final String NAME = "replays.json";

  public static final ReplaysFile NONE = new ReplaysFile("", List.of());

  public ReplaysFile {
    lines = List.copyOf(lines);
  }

  /**
   * The command that reproduces one failure.
   *
   * @param run identifies the failure: see {@link FailureGroup#run}
   * @param line the command; empty if none was found
   */
  public record Replay(String test, int run, Seed seed, String line) {

    private boolean reproduces(String testName, FailureGroup failure) {
      return run == failure.run() && test.equals(testName);
    }
  }

  /** Where the command's seed comes from. */
  public enum Seed {
    /** A public seed whose run fails in the same way. */
    @SerializedName("public")
    PUBLIC,
    /** The hidden seed of the run itself, revealed after the deadline. */
    @SerializedName("revealed")
    REVEALED
  }

  public Optional<Replay> replayFor(String test, FailureGroup failure) {
    return lines.stream()
        .filter(line -> line.reproduces(test, failure) && !line.line().isEmpty())
        .findFirst();
  }

  /** Whether this failure has been searched for, even without success. */
  public boolean wasSearched(String test, FailureGroup failure) {
    return lines.stream().anyMatch(line -> line.reproduces(test, failure));
  }

  public void write(Path folder) throws IOException {
    JsonFile.write(folder.resolve(NAME), this);
  }

  /**
   * Returns {@link #NONE} if the file is missing or belongs to another version of the submission.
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
