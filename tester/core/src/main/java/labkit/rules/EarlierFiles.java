package labkit.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Resources;

/**
 * The labs' tests as earlier {@link Rules} run them. The files in a project describe only the
 * latest rules, and the resource {@code changes/VERSION.patch} lists each {@link TestChange} that a
 * version made. Undoing those keeps everything else that has happened to the files since: new
 * tests, fixes for unfair ones, and an instructor's edits.
 *
 * @param texts the files that differ from the project's, by path from its root, with slashes
 * @param conflicts the changes that stay in effect, because their code was edited
 */
public record EarlierFiles(Map<String, String> texts, List<Conflict> conflicts) {

  /**
   * A change that cannot be undone.
   *
   * @param tests a regular expression for those that it affects, as in {@code
   *     raft.TestBasicAgree3B}
   * @param message one line, which names the file but quotes nothing from it
   */
  public record Conflict(String tests, String message) {

    /** The inverse of {@link #toLine}. */
    public static Conflict parse(String line) {
      String[] fields = line.split(" ", 2);
      return new Conflict(fields[0], fields[1]);
    }

    public String toLine() {
      return tests + " " + message;
    }

    public boolean affects(String testPackage, String test) {
      return (testPackage + "." + test).matches(tests);
    }

    public String note() {
      return "note: " + message + " Those tests run as they are written.";
    }
  }

  /** {@code read} returns the text of a file, or empty if it is missing or of no interest. */
  public static EarlierFiles of(Rules rules, Function<String, Optional<String>> read) {
    List<TestChange> later =
        Stream.of(Rules.values())
            .filter(version -> !rules.isAtLeast(version))
            .flatMap(version -> changesIn(version).stream())
            .toList();
    return undo(later, rules, read);
  }

  /**
   * A patch without some of its changes, which would reveal the code of private tests.
   *
   * @param isKept takes a change's file, and the regular expression for the tests that it affects
   */
  public static String filterPatch(String patch, BiPredicate<String, String> isKept) {
    return TestChange.split(patch)
        .filter(text -> {
          TestChange change = TestChange.parse(Rules.LATEST, text);
          return isKept.test(change.file(), change.tests());
        })
        .collect(Collectors.joining("\n"));
  }

  private static List<TestChange> changesIn(Rules version) {
    return TestChange.parseAll(
        version, Resources.text("labkit/changes/" + version + ".patch").orElse(""));
  }

  /** Undoes the newest change first, so that each finds the text that it left behind. */
  static EarlierFiles undo(
      List<TestChange> changes, Rules rules, Function<String, Optional<String>> read) {
    Map<String, String> texts = new TreeMap<>();
    List<Conflict> conflicts = new ArrayList<>();
    for (TestChange change : changes.reversed()) {
      String file = change.file();
      Optional<String> text = Optional.ofNullable(texts.get(file)).or(() -> read.apply(file));
      if (text.isPresent()) { // a handout has only some labs
        change
            .undo(text.get())
            .ifPresentOrElse(
                earlier -> texts.put(file, earlier), () -> conflicts.add(conflict(change, rules)));
      }
    }
    return new EarlierFiles(texts, conflicts);
  }

  private static Conflict conflict(TestChange change, Rules rules) {
    return new Conflict(
        change.tests(),
        "rules %s cannot undo a change to %s, because that code has been edited. The change, from version %s: %s"
            .formatted(rules, change.file(), change.version(), change.reason()));
  }
}
