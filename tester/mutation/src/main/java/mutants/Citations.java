package mutants;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.grader.grades.ShortHash;

/**
 * Whether a mutant's report leads to its bug. This needs no labels, because the patch says which
 * methods are wrong.
 *
 * @param faulty the methods that the bug changes or adds; none if it only changes a field
 * @param cited the first few of the solution's methods whose lines the report mentions
 * @param suspects the method of each suspect line
 */
record Citations(String mutant, Set<Method> faulty, List<Method> cited, List<Method> suspects) {

  /** A student will read this many methods. */
  static final int MAX_METHODS = 3;

  /** A line number on its own is in the same file as the one before it. */
  private static final Pattern LOCATION =
      Pattern.compile("(?:(\\w+\\.java):|\\(line )(\\d++)(?! of \\S+\\.jar)");

  private static final Pattern SUSPECT =
      Pattern.compile("^ +[^|(]+ \\((\\w+\\.java):(\\d+)\\) \\|");

  record Method(Path file, String name) {}

  Citations {
    faulty = Set.copyOf(faulty);
    cited = List.copyOf(cited);
    suspects = List.copyOf(suspects);
  }

  static Citations of(PatchedSolution mutant, List<String> report) {
    return new Citations(
        mutant.title(),
        faultyMethods(mutant),
        citedMethods(mutant, report),
        suspectMethods(mutant, report));
  }

  private static List<Method> suspectMethods(PatchedSolution mutant, List<String> report) {
    return report.stream()
        .flatMap(row ->
            SUSPECT
                .matcher(row)
                .results()
                .map(it ->
                    methodAt(mutant, it.group(1), Integer.parseInt(it.group(2)), row)
                        .orElse(new Method(Path.of(it.group(1)), ""))))
        .toList();
  }

  static Set<Method> faultyMethods(PatchedSolution mutant) {
    Set<Method> faulty = new HashSet<>();
    PatchedSolution before = PatchedSolution.of(mutant.base());
    PatchedSolution after = before;
    List<Patch> patches = mutant.patches();
    for (int i = 0; i < patches.size(); i++) {
      Patch patch = patches.get(i);
      after = after.with(patch);
      // A file may not parse until all of its bug's patches have been applied.
      if (i + 1 < patches.size() && isSameChange(patch, patches.get(i + 1))) {
        continue;
      }
      if (!Catalog.isHarmless(patch)) {
        Path file = Path.of(patch.file());
        List<String> unchanged =
            SourceMethod.allIn(before.source(file)).stream().map(SourceMethod::code).toList();
        SourceMethod.allIn(after.source(file)).stream()
            .filter(method -> !unchanged.contains(method.code()))
            .forEach(method -> faulty.add(new Method(file, method.name())));
      }
      before = after;
    }
    return faulty;
  }

  private static boolean isSameChange(Patch patch, Patch next) {
    return patch.file().equals(next.file())
        && Catalog.isHarmless(patch) == Catalog.isHarmless(next);
  }

  private static List<Method> citedMethods(PatchedSolution mutant, List<String> report) {
    Set<Method> cited = new LinkedHashSet<>();
    for (String row : report) {
      String file = "";
      for (Matcher location = LOCATION.matcher(row); location.find(); ) {
        file = location.group(1) == null ? file : location.group(1);
        methodAt(mutant, file, Integer.parseInt(location.group(2)), row).ifPresent(cited::add);
      }
    }
    return cited.stream().limit(MAX_METHODS).toList();
  }

  /** Several labs have a Clerk.java, so this prefers a method that the row names. */
  private static Optional<Method> methodAt(
      PatchedSolution mutant, String fileName, int line, String row) {
    List<Method> candidates = new ArrayList<>();
    for (Path file : filesOf(mutant).filter(it -> it.endsWith(fileName)).toList()) {
      SourceMethod.allIn(mutant.source(file)).stream()
          .filter(method -> method.contains(line))
          .forEach(method -> candidates.add(new Method(file, method.name())));
    }
    String ownPackage = mutant.detector().lab().testPackage();
    return candidates.stream()
        .min(
            Comparator.comparing((Method it) -> !row.contains(it.name))
                .thenComparing(it -> !it.file.startsWith(ownPackage)));
  }

  private static Stream<Path> filesOf(PatchedSolution mutant) {
    Set<String> unused = mutant.detector().lab().otherPackages();
    return mutant.base().files().stream()
        .filter(file -> !unused.contains(file.getName(0).toString()));
  }

  boolean citesFaultyMethod() {
    return !Collections.disjoint(faulty, cited);
  }

  /** Half of the mutants are only for measuring. Nobody should tune a report to one of them. */
  static boolean isHeldOut(String mutant) {
    return Character.digit(ShortHash.of(mutant).charAt(1), 16) % 2 == 1;
  }

  String describe() {
    return faulty.isEmpty() ? "" : citesFaultyMethod() ? "yes" : "no";
  }

  static String summarize(List<Citations> all) {
    List<Citations> placed = all.stream().filter(it -> !it.faulty.isEmpty()).toList();
    int lines = placed.stream().mapToInt(it -> it.suspects.size()).sum();
    long inFaulty =
        placed.stream()
            .mapToLong(it -> it.suspects.stream().filter(it.faulty::contains).count())
            .sum();
    return String.format(
        Locale.ROOT,
        "reports that cite the faulty method: %s%nsuspect lines per report: %.2f; in the faulty method: %d of %d (%.0f%%)",
        shares(all),
        1.0 * lines / Math.max(1, placed.size()),
        inFaulty,
        lines,
        100.0 * inFaulty / Math.max(1, lines));
  }

  private static String shares(List<Citations> all) {
    List<Citations> placed = all.stream().filter(it -> !it.faulty.isEmpty()).toList();
    return "%s held out, %s others"
        .formatted(
            share(placed.stream().filter(it -> isHeldOut(it.mutant)).toList()),
            share(placed.stream().filter(it -> !isHeldOut(it.mutant)).toList()));
  }

  /** The trivial rival: names the methods that a test's other mutants change most often. */
  static String summarizeBaseline(List<PatchedSolution> scored, List<PatchedSolution> catalog) {
    Map<String, Set<Method>> faulty = new HashMap<>();
    Function<PatchedSolution, Set<Method>> faultsOf =
        mutant -> faulty.computeIfAbsent(mutant.title(), _ -> faultyMethods(mutant));
    List<Citations> guesses = new ArrayList<>();
    for (PatchedSolution mutant : scored) {
      List<Method> others =
          catalog.stream()
              .filter(it -> !it.title().equals(mutant.title()))
              .filter(it -> it.detector().test().equals(mutant.detector().test()))
              .flatMap(it -> faultsOf.apply(it).stream())
              .toList();
      List<Method> usual =
          others.stream()
              .distinct()
              .sorted(
                  Comparator.comparingInt((Method it) -> -Collections.frequency(others, it))
                      .thenComparing(Method::toString))
              .limit(MAX_METHODS)
              .toList();
      guesses.add(new Citations(mutant.title(), faultsOf.apply(mutant), usual, List.of()));
    }
    return "baseline, if each named its test's usual three methods: " + shares(guesses);
  }

  private static String share(List<Citations> all) {
    long hits = all.stream().filter(Citations::citesFaultyMethod).count();
    return all.isEmpty()
        ? "none"
        : String.format(
            Locale.ROOT, "%d of %d (%.0f%%)", hits, all.size(), 100.0 * hits / all.size());
  }
}
