package mistakes;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Solutions as students have them while they work: without the later parts of a lab. What the tests
 * of a missing part pass anyway is worth no points. What is missing must not be held against the
 * parts that are there.
 */
public final class Unfinished {

  /** The parts of each lab, in the order in which students write them. */
  private static final List<List<String>> LABS =
      List.of(
          List.of("2A", "2Maybe", "2B"),
          List.of("3A", "3B", "3C", "3D"),
          List.of("4A", "4B", "4C"),
          List.of("5A", "5B", "5C"));

  private static final Pattern PART = Pattern.compile("[345][A-D]$");

  /** The tests of Lab 2 that a clerk passes which has never heard of ErrMaybe. */
  private static final Pattern RELIABLE_PUTS =
      Pattern.compile("^Test(ReliablePut|PutConcurrentReliable|MemPut)");

  /** Groups refuse old steps from 5A on, though only the tests of 5C need it. */
  private static final String NUMBERED_STEPS = "shardkv/Shard.java";

  /** Mistakes that do harm only together with a later part than that of the test. */
  private static final Map<String, String> LATER =
      Map.of(
          "election-at-the-start", "3C",
          "maybe-is-a-lost-race", "5C");

  private Unfinished() {}

  /** The names of the tests that a solution must pass which has the parts up to this one. */
  public static Pattern testsUpTo(String part) {
    return part.equals("2A")
        ? RELIABLE_PUTS
        : Pattern.compile("%c[A-%c]$".formatted(part.charAt(0), part.charAt(1)));
  }

  /** The part that a test belongs to; empty if it needs a finished lab. */
  static Optional<String> partOf(String test) {
    if (RELIABLE_PUTS.matcher(test).find()) {
      return Optional.of("2A");
    }
    Matcher part = PART.matcher(test);
    return part.find() ? Optional.of(part.group()) : Optional.empty();
  }

  /** The reference as a student has it who has just finished a part. */
  public static EditedSolution after(String part) {
    String title = "after-" + part.toLowerCase(Locale.ROOT);
    String sentence = "the parts after " + part + " are not written yet";
    return new EditedSolution(
        title, sentence, Base.REFERENCE, after(part, Base.REFERENCE), Finder.NONE);
  }

  /** What a student who has just finished a part has not written yet. */
  private static List<Change> after(String part, Base base) {
    List<String> lab =
        LABS.stream().filter(parts -> parts.contains(part)).findFirst().orElseThrow();
    List<String> later = lab.subList(lab.indexOf(part) + 1, lab.size());
    return Catalogue.unfinished().stream()
        .filter(missing -> missing.base() == base)
        .filter(missing -> later.stream().anyMatch(name -> missing.title().endsWith("-" + name)))
        .flatMap(missing -> missing.changes().stream())
        .filter(change -> !change.file().equals(NUMBERED_STEPS))
        .toList();
  }

  /**
   * A mistake in the solution of a student who has just reached the test that finds it. Where the
   * mistake is in a later part, that part is as the mistake has it.
   */
  static EditedSolution atItsPart(EditedSolution mistake) {
    Optional<String> part =
        Optional.ofNullable(LATER.get(mistake.title())).or(() -> partOf(mistake.finder().test()));
    if (part.isEmpty()) {
      return mistake;
    }
    EditedSolution unfinished = mistake;
    for (Change missing : after(part.get(), mistake.base())) {
      if (missing.fits(mistake.source(Path.of(missing.file())))) {
        unfinished = unfinished.with(missing);
      }
    }
    return unfinished;
  }
}
