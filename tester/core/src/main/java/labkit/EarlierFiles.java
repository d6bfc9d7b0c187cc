package labkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The labs' tests and tables of choices as earlier {@link Rules} run them. The files in a project
 * describe only the latest rules, and the resource {@code changes/VERSION.patch} lists each {@link
 * TestChange} that a version made. Undoing those keeps everything else that has happened to the
 * files since: new tests, fixes for unfair ones, and an instructor's edits.
 *
 * @param texts the files that differ from the project's, by path from its root, with slashes
 * @param notes one for each change that stays in effect, because its lines were edited
 */
public record EarlierFiles(Map<String, String> texts, List<String> notes) {

  /** {@code read} returns the text of a file, or empty if it is missing or of no interest. */
  public static EarlierFiles of(Rules rules, Function<String, Optional<String>> read) {
    List<TestChange> later =
        Stream.of(Rules.values())
            .filter(version -> !rules.isAtLeast(version))
            .flatMap(version -> changesIn(version).stream())
            .toList();
    return undo(later, rules, read);
  }

  private static List<TestChange> changesIn(Rules version) {
    try (InputStream file = Rules.class.getResourceAsStream("changes/" + version + ".patch")) {
      return file == null
          ? List.of()
          : TestChange.parseAll(SourceText.of(file.readAllBytes()).text());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Undoes the newest change first, so that each finds the text that it left behind. */
  static EarlierFiles undo(
      List<TestChange> changes, Rules rules, Function<String, Optional<String>> read) {
    Map<String, String> texts = new TreeMap<>();
    List<String> notes = new ArrayList<>();
    for (TestChange change : changes.reversed()) {
      change
          .undo(file -> Optional.ofNullable(texts.get(file)).or(() -> read.apply(file)))
          .ifPresentOrElse(texts::putAll, () -> notes.add(describeConflict(change, rules)));
    }
    return new EarlierFiles(texts, notes);
  }

  private static String describeConflict(TestChange change, Rules rules) {
    return ("note: rules %s should undo a later change to %s, but those lines were edited, so they"
            + " run as written. The change was: %s")
        .formatted(rules, String.join(" and ", change.hunksByFile().keySet()), change.reason());
  }
}
