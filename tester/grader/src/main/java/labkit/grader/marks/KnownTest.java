package labkit.grader.marks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of {@code tests.txt}, which says what it means.
 *
 * @param name a pattern for names of tests
 * @param facts such as {@code after=3C}
 */
record KnownTest(Pattern name, Map<String, String> facts) {

  private static final String FILE = "tests.txt";
  private static final String IN = "in";
  private static final Pattern LINE =
      Pattern.compile("[\\w*]+(?= )(?: in \\w+)?(?: floor [0-9.]+)?(?: after \\w+)?");

  private static final List<KnownTest> ALL = lines(FILE).stream().map(KnownTest::parse).toList();

  /** The lines of a table in this package, without comments. */
  static List<String> lines(String table) {
    try (InputStream file = KnownTest.class.getResourceAsStream(table)) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static KnownTest parse(String line) {
    if (!LINE.matcher(line).matches()) {
      throw new IllegalArgumentException(FILE + " contains an invalid line: " + line);
    }
    String[] words = line.split(" ", -1);
    Map<String, String> facts = new HashMap<>();
    for (int i = 1; i < words.length; i += 2) {
      facts.put(words[i], words[i + 1]);
    }
    return new KnownTest(Pattern.compile(words[0].replace("*", "\\w*")), facts);
  }

  /** The tests that the file puts into a part, whatever part their names end with. */
  static List<String> listedIn(String part) {
    return ALL.stream()
        .filter(test -> part.equals(test.facts.get(IN)))
        .map(test -> test.name.pattern())
        .toList();
  }

  /** The share of its seeds that a solution without the part passes. */
  static double floor(String test) {
    return fact(test, "floor").map(Double::valueOf).orElse(0.0);
  }

  /** The earlier part for whose mistakes the test fails, too. */
  static Optional<String> after(String test) {
    return fact(test, "after");
  }

  private static Optional<String> fact(String test, String what) {
    return ALL.stream()
        .filter(known -> known.name.matcher(test).matches())
        .flatMap(known -> Stream.ofNullable(known.facts.get(what)))
        .findFirst();
  }
}
