package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import labkit.TextFile;
import labkit.UsageException;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;

/**
 * An instructor's introduction to a handout, such as due dates and a collaboration policy. It opens
 * the handout's README, and its title, if it has one, replaces ours.
 */
record CourseIntro(String markdown) {

  /** A title, in either of Markdown's styles. */
  private static final Pattern TITLE = Pattern.compile("#[ \t]|.+\n=+ *(\n|$)");

  /** Word processors' formats that can pass for text. */
  private static final Pattern NOT_TEXT = Pattern.compile("^%PDF|^\\{\\\\rtf");

  static CourseIntro read(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UsageException("INTRO: %s is not a readable file".formatted(file));
    }
    String text =
        TextFile.tryDecode(Failable.get(() -> TextFile.readBytes(file)))
            .orElseThrow(() -> notText(file))
            .replaceAll("\r\n?", "\n")
            .strip();
    if (text.isEmpty()) {
      throw new UsageException("INTRO: %s is empty".formatted(file));
    }
    if (NOT_TEXT.matcher(text).find()) {
      throw notText(file);
    }
    return new CourseIntro(text);
  }

  private static UsageException notText(Path file) {
    return new UsageException("INTRO: save %s as Markdown or plain text, in UTF-8".formatted(file));
  }

  void addTo(Path readme) throws IOException {
    String ours = TextFile.read(readme);
    String title = ours.startsWith("# ") ? StringUtils.substringBefore(ours, "\n") + "\n" : "";
    String opening = TITLE.matcher(markdown).lookingAt() ? markdown : title + "\n" + markdown;
    Files.writeString(readme, opening + "\n\n" + ours.substring(title.length()).stripLeading());
  }
}
