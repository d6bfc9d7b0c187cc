package released;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import labkit.KitVersion;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;

/** CHANGELOG.md, in which each break needs an upgrade step. */
final class Changelog {

  static final String TEXT = Failable.get(() -> Files.readString(Path.of("CHANGELOG.md")));

  private Changelog() {}

  /** Whether this version's section has the name as a word of its own, formatted as code. */
  static boolean mentions(String name) {
    String section = StringUtils.substringAfter(TEXT, "\n## " + KitVersion.number());
    Pattern word = Pattern.compile("\\b" + Pattern.quote(name) + "(?!\\w)");
    return Pattern.compile("`[^`]+`")
        .matcher(StringUtils.substringBefore(section, "\n## "))
        .results()
        .anyMatch(code -> word.matcher(code.group()).find());
  }
}
