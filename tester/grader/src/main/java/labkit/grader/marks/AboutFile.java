package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code OUT/ID/about.json}: what people should know of a submission, but costs nothing. Gradings
 * of earlier versions have no such file.
 *
 * @param name the student's name as it was handed in, in any script
 * @param allowed what the plan allows this submission alone
 * @param notes a sentence each
 */
public record AboutFile(String id, String name, List<String> allowed, List<String> notes) {

  public static final String NAME = "about.json";

  private static final int LONGEST_SENTENCE = 1_000;

  public AboutFile {
    allowed = List.copyOf(allowed);
    notes = notes.stream().map(note -> PlainText.line(note, LONGEST_SENTENCE)).toList();
  }

  /** Reads the file in a submission's folder; empty if it is missing or broken. */
  public static Optional<AboutFile> read(Path folder) throws IOException {
    return JsonFile.find(folder.resolve(NAME), AboutFile.class);
  }

  public void write(Path folder) throws IOException {
    JsonFile.writeLine(folder.resolve(NAME), this);
  }

  /** What the plan allows without the tests: classes and members that the submission may use. */
  public List<String> allowedCode() {
    return allowed.stream().filter(item -> !Plan.isTest(item)).toList();
  }

  /** The same submission, for which these tests do not count. */
  public AboutFile withUncounted(List<String> tests) {
    List<String> all = Stream.concat(allowedCode().stream(), tests.stream()).toList();
    return new AboutFile(id, name, all, notes);
  }

  /** The name for people, with the id if that is another one. */
  public String label() {
    return name.equals(id) ? id : name + " (" + id + ")";
  }
}
