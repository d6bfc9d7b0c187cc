package labkit.grader.submissions;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in a student's zip that says which lab or part it was packed for. It is an ordinary
 * file, so that it survives an LMS that unpacks the zip.
 */
public final class LabLabel {
  public static final String FILE = "submitted-for.txt";

  private static final Pattern TEXT = Pattern.compile("Lab ([\\w.-]+)\\s*");
  private static final int MAX_BYTES = 100;

  private LabLabel() {}

  /** The file's contents for a lab, such as 4, or a part, such as 4A. */
  public static byte[] of(String labOrPart) {
    return ("Lab " + labOrPart + "\n").getBytes(UTF_8);
  }

  /** The lab or part; empty if the file says something else. */
  public static Optional<String> read(InputStream in) throws IOException {
    Matcher text = TEXT.matcher(new String(in.readNBytes(MAX_BYTES), UTF_8));
    return text.matches() ? Optional.of(text.group(1)) : Optional.empty();
  }
}
