package labkit.grader;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.GoldenFile;

/**
 * A golden file that holds a family of messages, each under a heading that names its case, so that
 * several tests can share it. To drop entries that no test uses, delete the file and run {@code
 * make golden}.
 */
public record GoldenEntries(String name) {

  private static final String HEADING = "== ";
  private static final Object LOCK = new Object();

  /** Asserts that the file has this text for the case. */
  public void assertMatches(String key, String text) {
    String module = Objects.requireNonNullElse(System.getProperty("basedir"), "");
    Path file = Path.of(module, "src/test/golden", name + ".txt");
    synchronized (LOCK) {
      SortedMap<String, String> entries = read(file);
      entries.put(key.strip(), text.stripTrailing());
      StringBuilder all = new StringBuilder();
      entries.forEach((each, entryText) -> all.append(HEADING + each + "\n" + entryText + "\n\n"));
      GoldenFile.assertMatches(file, all.toString().stripTrailing());
    }
  }

  private static SortedMap<String, String> read(Path file) {
    SortedMap<String, String> entries = new TreeMap<>();
    try {
      String text = Files.exists(file) ? Files.readString(file) : "";
      for (String entry : text.split("(?m)^" + HEADING, -1)) {
        int end = entry.indexOf('\n');
        if (end >= 0) {
          entries.put(entry.substring(0, end), entry.substring(end + 1).stripTrailing());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return entries;
  }
}
