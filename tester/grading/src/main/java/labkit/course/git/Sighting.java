package labkit.course.git;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A fact about a row: what its repository held when the grader looked. Students can give a commit
 * any date, but they cannot change this.
 *
 * @param startMillis anything that had been pushed by then is included
 * @param endMillis nothing that was pushed afterward is included
 * @param history the default branch and its first parents, newest first
 * @param failure why the repository could not be read; empty if it could
 */
public record Sighting(
    String repository, long startMillis, long endMillis, List<Commit> history, String failure) {

  public static final String KIND = "sighting";

  /** A commit, and the time at which it claims to have been made. */
  public record Commit(String id, long dateSeconds) {

    Instant date() {
      return Instant.ofEpochSecond(dateSeconds);
    }
  }

  Instant start() {
    return Instant.ofEpochMilli(startMillis);
  }

  Instant end() {
    return Instant.ofEpochMilli(endMillis);
  }

  Optional<Commit> tip() {
    return history.stream().findFirst();
  }

  boolean has(Commit commit) {
    return history.contains(commit);
  }
}
