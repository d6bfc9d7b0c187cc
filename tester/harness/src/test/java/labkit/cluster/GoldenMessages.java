package labkit.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import labkit.GoldenFile;

/**
 * A golden file that several tests share, with one line {@code KEY: MESSAGE} per message. A test
 * compares or rewrites only its own lines, so it can run alone. When you delete a test, delete its
 * lines too.
 *
 * @param name the file's name in the module's {@code src/test/golden}, without {@code .txt}
 */
public record GoldenMessages(String name) {

  private static final String SEPARATOR = ": ";

  /** Asserts that the file has this message under the key. */
  public void assertMatches(String key, String message) {
    String module = Objects.requireNonNullElse(System.getProperty("basedir"), "");
    Path file = Path.of(module, "src/test/golden", name + ".txt");
    Map<String, String> messages = read(file);
    messages.put(key, message.strip().replace("\n", "\\n"));
    GoldenFile.assertMatches(
        file,
        messages.entrySet().stream()
            .map(entry -> entry.getKey() + SEPARATOR + entry.getValue())
            .collect(Collectors.joining("\n")));
  }

  /** The same for an exception's message, for use with AssertJ's {@code satisfies}. */
  public Consumer<Throwable> entry(String key) {
    return thrown -> assertMatches(key, String.valueOf(thrown.getMessage()));
  }

  private static Map<String, String> read(Path file) {
    Map<String, String> messages = new TreeMap<>();
    try {
      if (Files.exists(file)) {
        for (String line : Files.readAllLines(file)) {
          int end = line.indexOf(SEPARATOR);
          messages.put(line.substring(0, end), line.substring(end + SEPARATOR.length()));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return messages;
  }
}
