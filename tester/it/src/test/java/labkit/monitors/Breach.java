package labkit.monitors;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import mistakes.Catalogue;
import mistakes.Change;

/**
 * A mutant, the invariant that it violates first, and the tests that catch it.
 *
 * @param expected the expected prefix, followed by the acceptable kinds of violation
 */
record Breach(
    String rule,
    String name,
    String target,
    String tests,
    int lastSeed,
    String expected,
    List<Change> changes) {

  private static final Path FILE = Path.of("tester/it/src/test/resources/breaches.txt");

  static List<Breach> all() {
    try {
      return Arrays.stream(Files.readString(FILE).split("\n\n", -1))
          .filter(text -> !text.startsWith("#"))
          .map(Breach::of)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Breach of(String text) {
    List<String> parts = List.of(text.split("\nfile: ", -1));
    List<String> lines = parts.getFirst().lines().toList();
    String[] words = lines.getFirst().split(" ", -1);
    List<Change> changes =
        parts.size() == 1
            ? Catalogue.mistake(words[1]).changes()
            : parts.stream().skip(1).map(Breach::change).toList();
    return new Breach(
        words[0], words[1], words[2], words[3], Integer.parseInt(words[4]), lines.get(1), changes);
  }

  /** Whether a printed line reports one of the expected violations. */
  boolean isReportedBy(String line) {
    int end = expected.indexOf(": ") + 2;
    Set<ViolationKind> kinds = Headlines.kindsNamed(expected.substring(end));
    return line.contains(expected.substring(0, end))
        && Headlines.kindIn(line).filter(kinds::contains).isPresent();
  }

  private static Change change(String text) {
    return new Change(text.lines().findFirst().orElseThrow(), lines(text, "- "), lines(text, "+ "));
  }

  private static String lines(String text, String sign) {
    return text.lines()
        .filter(line -> line.startsWith(sign))
        .map(line -> line.substring(sign.length()))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public String toString() {
    return name;
  }
}
