package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code OUT/ID/about.json}: information about a submission that does not affect its grade. OUT is
 * the results folder, and ID the submission's id. Results from earlier kits lack this file.
 *
 * @param name the student's name as submitted, in any alphabet
 * @param allowed what the grading plan grants this submission: extra classes and members that its
 *     code may use, and tests that the instructor has waived
 * @param commit null unless the code was collected from a repository
 */
public record AboutFile(
    String id,
    String name,
    List<String> allowed,
    List<String> notes,
    @Nullable GradedCommit commit) {

  public static final String NAME = "about.json";

  /** Starts the note that the instructor must see if a student's last attempt was not graded. */
  public static final String EARLIER_UPLOAD_PREFIX =
      "an earlier upload was graded, because there is no code for these labs in ";

  private static final int MAX_NOTE_LENGTH = 1_000;

  public AboutFile {
    allowed = List.copyOf(allowed);
    notes = notes.stream().map(note -> PlainText.sanitizeLine(note, MAX_NOTE_LENGTH)).toList();
  }

  public AboutFile(String id, String name, List<String> allowed, List<String> notes) {
    this(id, name, allowed, notes, /* commit= */ null);
  }

  /** Reads the file from a submission's folder; empty if it is missing or corrupt. */
  public static Optional<AboutFile> read(Path folder) throws IOException {
    return JsonFile.tryRead(folder.resolve(NAME), AboutFile.class);
  }

  public void write(Path folder) throws IOException {
    JsonFile.writeCompact(folder.resolve(NAME), this);
  }

  public Optional<String> earlierUploadNote() {
    return notes.stream().filter(note -> note.startsWith(EARLIER_UPLOAD_PREFIX)).findFirst();
  }

  public List<String> waivedTests() {
    return allowed.stream().filter(Plan::isTestName).toList();
  }
}
