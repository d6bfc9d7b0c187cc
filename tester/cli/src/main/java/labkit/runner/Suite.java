package labkit.runner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.execution.TestMethod;
import labkit.files.WithheldTests;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.StringUtils;

/**
 * A class's tests in run order, and the ones that the flags select.
 *
 * @param notes messages to the user about the selection
 */
record Suite(
    String testClass, List<TestMethod> all, List<TestMethod> selected, List<String> notes) {

  private static final String NO_TESTS = "testing: warning: no tests to run";

  Suite {
    all = List.copyOf(all);
    selected = List.copyOf(selected);
    notes = List.copyOf(notes);
  }

  /** Like {@link #of}, but looks up the precompiled packages, and notes any edited scripts. */
  static Suite inProject(Flags flags, List<TestMethod> all) {
    ProjectLayout project = flags.launch.project();
    Suite suite = of(flags, all, GivenPackages.usedBy(project, flags.variables).keySet());
    List<String> notes =
        Stream.of(
                suite.notes.stream(), suite.editedScriptNotes(project), suite.realTimeNotes(flags))
            .flatMap(it -> it)
            .toList();
    return new Suite(suite.testClass, all, suite.selected, notes);
  }

  private Stream<String> realTimeNotes(Flags flags) {
    return selected.stream()
        .filter(_ -> flags.sim)
        .flatMap(test -> test.whyNotSimulated().stream())
        .distinct()
        .map("note: %s, so JUnit runs the test once, outside this simulation"::formatted);
  }

  /**
   * A note for each edited file in scripts/. Tests that play a script use the kit's bundled copy
   * instead, which would surprise the user.
   */
  private Stream<String> editedScriptNotes(ProjectLayout project) {
    return selected.stream()
        .filter(test -> TestName.of(test.name()).isScript())
        .map(TestMethod::packageName)
        .distinct()
        .flatMap(labPackage -> ScriptFile.editedCopies(project, labPackage).stream())
        .map(file ->
            ("note: %s has been edited, but the test still runs the original; use SCRIPT=%s"
                    + " to run your version")
                .formatted(file, file));
  }

  /**
   * Selects the tests that match the flags. Skips tests for precompiled packages, unless {@code
   * -run} is set or the package is the lab's own: they take most of the time, and check nothing
   * that the student wrote.
   */
  static Suite of(Flags flags, List<TestMethod> all, Set<String> providedPackages) {
    List<TestMethod> matching = all.stream().filter(test -> isSelected(flags, test)).toList();
    if (!flags.runFilter.toString().isEmpty()) {
      return new Suite(flags.testClass, all, matching, List.of());
    }
    Set<String> omitted = new TreeSet<>(providedPackages);
    omitted.remove(flags.packageName());
    Predicate<TestMethod> isOmitted = test -> omitted.contains(test.packageName());
    return new Suite(
        flags.testClass,
        all,
        matching.stream().filter(isOmitted.negate()).toList(),
        omissionNotes(matching.stream().filter(isOmitted).toList()));
  }

  private static List<String> omissionNotes(List<TestMethod> omitted) {
    if (omitted.isEmpty()) {
      return List.of();
    }
    List<String> packages =
        omitted.stream().map(TestMethod::packageName).distinct().sorted().toList();
    return List.of(
        "note: skipping %d tests that cover only the provided %s code; use RUN=\"-run .\" to include them"
            .formatted(omitted.size(), String.join(" and ", packages)));
  }

  private static boolean isSelected(Flags flags, TestMethod test) {
    String name = test.name();
    return (!Lab.isScriptClass(flags.testClass)
            || flags.explore == TestName.of(name).isExploration())
        && flags.runFilter.matches(nameFor(flags.runFilter, test))
        && !flags.skipFilter.matchesAllSeeds(nameFor(flags.skipFilter, test))
        && (flags.seeds == null || !selectedSeeds(flags, flags.seeds, test).isEmpty());
  }

  /** A pattern can also select a student's own test by its class, or by its method alone. */
  private static String nameFor(TestSelection pattern, TestMethod test) {
    return Optional.ofNullable(test.own()).stream()
        .map(TestMethod.Own::qualifiedName)
        .flatMap(name -> Stream.of(name, StringUtils.substringAfterLast(name, ".")))
        .filter(pattern::matches)
        .findFirst()
        .orElse(test.name());
  }

  /** The seeds in {@code range} that {@code -run} and {@code -skip} select for a test. */
  static List<SeedRange> selectedSeeds(Flags flags, SeedRange range, TestMethod test) {
    String name = nameFor(flags.runFilter, test);
    List<SeedRange> selected =
        flags.runFilter.matchesAllSeeds(name)
            ? List.of(range)
            : flags.runFilter.seeds(name).stream()
                .filter(range::contains)
                .map(seed -> new SeedRange(seed, seed))
                .toList();
    for (long skipped : flags.skipFilter.seeds(nameFor(flags.skipFilter, test))) {
      selected = selected.stream().flatMap(seeds -> seeds.without(skipped).stream()).toList();
    }
    return test.whyNotSimulated().isEmpty()
        ? selected
        : selected.stream().limit(1).map(it -> new SeedRange(it.first(), it.first())).toList();
  }

  /** The message when no test matches, with a guess at what the user meant. */
  String noTestsMessage(Flags flags) {
    if (all.stream().map(TestMethod::name).anyMatch(flags.runFilter::matches)) {
      return NO_TESTS; // -run matched, but -skip or the seeds excluded everything
    }
    if (!flags.explore && flags.runFilter.toString().contains("Explore")) {
      return NO_TESTS + "; put the word explore before the lab's name";
    }
    // Reduces the pattern to a plain name, without its seed or regex syntax.
    String wanted = flags.runFilter.toString().replaceAll("/.*|\\W", "");
    Optional<String> similar =
        Typos.closest(wanted, all.stream().map(TestMethod::name).toList(), wanted.length() / 4)
            .map(name -> "; did you mean " + name + "?");
    return NO_TESTS
        + caseHint(flags)
            .or(() -> labHint(flags))
            .orElseGet(() -> WithheldTests.hint(flags.launch.project()) + similar.orElse(""));
  }

  /** A hint for a pattern that matches only if case is ignored, such as {@code -run 5a}. */
  private Optional<String> caseHint(Flags flags) {
    Pattern anyCase = Pattern.compile(flags.runFilter.toString(), Pattern.CASE_INSENSITIVE);
    return all.stream()
        .map(TestMethod::name)
        .filter(name -> anyCase.matcher(name).find() && !flags.runFilter.matches(name))
        .findFirst()
        .map("; test names are case-sensitive, as in %s"::formatted);
  }

  /** A hint that names the first lab with a matching test. */
  private static Optional<String> labHint(Flags flags) {
    TestSelection wanted = flags.runFilter;
    try {
      return Lab.all(flags.launch.project()).stream()
          .sorted(Comparator.comparing(Lab::isTorture))
          .filter(lab -> TestNames.guess(lab).anyMatch(wanted::matches))
          .findFirst()
          .map(lab ->
              lab.testClass().equals(flags.testClass)
                  ? "; the matching test runs only in simulation, so add SIM=1"
                  : "; there is a matching test in " + lab.name());
    } catch (IOException | UncheckedIOException _) { // there is no list of labs, or no sources
      return Optional.empty();
    }
  }
}
