package mutants;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.TestName;

/**
 * Builds solutions that lack a lab's later parts, as students' solutions do while they work. They
 * show that a missing part earns no points, and does not fail the parts that are implemented.
 */
public final class PartialSolutions {

  /** The parts of each lab, in the order in which students write them. */
  private static final List<List<String>> PARTS_BY_LAB =
      List.of(
          List.of("2A", "2Maybe", "2B"), // 2Maybe only names the patch that removes ErrMaybe
          List.of("3A", "3B", "3C", "3D"),
          List.of("4A", "4B", "4C"),
          List.of("5A", "5B", "5C"),
          List.of("6A", "6B", "6C"));

  /** The Lab 2 tests that a clerk can pass without ever returning ErrMaybe. */
  private static final Pattern RELIABLE_PUTS =
      Pattern.compile("^Test(ReliablePut|PutConcurrentReliable|MemPut)");

  /** Never patched: even a 5A solution must reject stale steps. */
  private static final String FILE_WITH_CONFIG_NUMBER_CHECKS = "shardkv/Shard.java";

  /** By mutant, the last part to keep: its bug needs that code, but an earlier test catches it. */
  private static final Map<String, String> REQUIRED_PART =
      Map.of(
          "election-at-the-start", "3C",
          "snapshot-without-a-limit", "4C",
          "maybe-is-a-lost-race", "5C");

  private PartialSolutions() {}

  /** Matches the tests that a solution must pass once it has the parts up to this one. */
  public static Pattern testsUpTo(String part) {
    return part.equals("2A")
        ? RELIABLE_PUTS
        : Pattern.compile("%c[A-%c]$".formatted(part.charAt(0), part.charAt(1)));
  }

  /** The part that a test belongs to; empty if the test needs the whole lab. */
  static Optional<String> partOf(String test) {
    if (RELIABLE_PUTS.matcher(test).find()) {
      return Optional.of("2A");
    }
    return Optional.of(TestName.of(test).part())
        .filter(part -> PARTS_BY_LAB.stream().skip(1).anyMatch(parts -> parts.contains(part)));
  }

  /** The reference as it would be for a student who has just finished this part. */
  public static PatchedSolution implementedThrough(String part) {
    String title = "after-" + part.toLowerCase(Locale.ROOT);
    String description = "the parts after " + part + " are not written yet";
    BaseSolution base = part.startsWith("6") ? BaseSolution.PRODUCTION : BaseSolution.REFERENCE;
    return new PatchedSolution(title, description, base, removalsAfter(part, base), Detector.NONE);
  }

  /** The same for the randomized designs, which may then choose whatever this part permits. */
  public static PatchedSolution drawnThrough(String part) {
    return new PatchedSolution(
        "drawn-after-" + part.toLowerCase(Locale.ROOT),
        "a randomized design without the parts after " + part,
        BaseSolution.DRAWN,
        List.of(new Patch("design/Progress.java", "\"6C\"", "\"" + part + "\"")),
        Detector.NONE);
  }

  private static List<Patch> removalsAfter(String part, BaseSolution base) {
    List<String> lab =
        PARTS_BY_LAB.stream().filter(parts -> parts.contains(part)).findFirst().orElseThrow();
    List<String> later = lab.subList(lab.indexOf(part) + 1, lab.size());
    return Catalog.unfinished().stream()
        .filter(variant -> variant.base() == base)
        .filter(variant -> later.stream().anyMatch(name -> variant.title().endsWith("-" + name)))
        .flatMap(variant -> variant.patches().stream())
        .filter(patch -> !patch.file().equals(FILE_WITH_CONFIG_NUMBER_CHECKS))
        .toList();
  }

  /**
   * Plants a mutant's bug in the solution of a student who has just reached the test that catches
   * it. Code from a later part stays if the mutant's own patches have changed it.
   */
  static PatchedSolution withoutLaterParts(PatchedSolution mutant) {
    Optional<String> part =
        Optional.ofNullable(REQUIRED_PART.get(mutant.title()))
            .or(() -> partOf(mutant.detector().test()));
    if (part.isEmpty()) {
      return mutant;
    }
    PatchedSolution unfinished = mutant;
    for (Patch removal : removalsAfter(part.get(), mutant.base())) {
      if (removal.appliesTo(mutant.source(Path.of(removal.file())))) {
        unfinished = unfinished.with(removal);
      }
    }
    return unfinished;
  }
}
