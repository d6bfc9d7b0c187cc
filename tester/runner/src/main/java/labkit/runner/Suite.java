package labkit.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GivenPackages;
import labkit.Lab;
import labkit.runner.execution.TestMethod;
import labkit.script.ScriptFile;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * The tests of a class, in the order in which they run, and those that are asked for.
 *
 * @param notes what the user must know of this choice
 */
record Suite(String testClass, List<TestMethod> all, List<TestMethod> asked, List<String> notes) {

  private static final String NOTHING = "testing: warning: no tests to run";

  private static final Path TESTS = Path.of("src", "test", "java");
  private static final Pattern TEST = Pattern.compile("void (Test\\w+)\\(");

  /** A class whose tests run with those of another one. */
  private static final Pattern INCLUDED = Pattern.compile("(\\w+Test)\\.class");

  private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

  Suite {
    all = List.copyOf(all);
    asked = List.copyOf(asked);
    notes = List.copyOf(notes);
  }

  static Suite of(Flags flags, List<TestMethod> all) {
    Suite suite = of(flags, all, GivenPackages.usedBy(Path.of(""), flags.variables).keySet());
    List<String> notes = Stream.concat(suite.notes.stream(), suite.editedScripts()).toList();
    return new Suite(suite.testClass, all, suite.asked, notes);
  }

  /** Script tests ignore the files in scripts/, which surprises anyone who has just edited one. */
  private Stream<String> editedScripts() {
    return asked.stream()
        .filter(test -> Lab.isScriptTest(test.name()))
        .map(TestMethod::packageName)
        .distinct()
        .flatMap(labPackage -> ScriptFile.editedCopies(labPackage).stream())
        .map(file ->
            ("note: %s has been edited, but the test still runs the original; use SCRIPT=%s"
                    + " to run your version")
                .formatted(file, file));
  }

  /**
   * The tests of a package that was given to the student run only if {@code -run} or the target
   * names them: they take most of the time, and test nothing that the student has written.
   */
  static Suite of(Flags flags, List<TestMethod> all, Set<String> given) {
    List<TestMethod> matching = all.stream().filter(test -> isAsked(flags, test.name())).toList();
    if (!flags.run.toString().isEmpty()) {
      return new Suite(flags.testClass, all, matching, List.of());
    }
    Set<String> omitted = new TreeSet<>(given);
    omitted.remove(flags.packageName());
    Predicate<TestMethod> isOmitted = test -> omitted.contains(test.packageName());
    return new Suite(
        flags.testClass,
        all,
        matching.stream().filter(isOmitted.negate()).toList(),
        notes(matching.stream().filter(isOmitted).toList()));
  }

  private static List<String> notes(List<TestMethod> omitted) {
    return omitted.isEmpty()
        ? List.of()
        : List.of(
            ("note: skipping %d tests that check only the %s code that came with your handout;"
                    + " to include them, use RUN=\"-run .\"")
                .formatted(
                    omitted.size(),
                    omitted.stream()
                        .map(TestMethod::packageName)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" and "))));
  }

  private static boolean isAsked(Flags flags, String name) {
    return flags.run.match(name)
        && !flags.skip.matchWithAllSeeds(name)
        && (flags.seeds == null || !seeds(flags, flags.seeds, name).isEmpty());
  }

  static List<SeedRange> seeds(Flags flags, SeedRange all, String test) {
    List<SeedRange> asked =
        flags.run.matchWithAllSeeds(test)
            ? List.of(all)
            : flags.run.seeds(test).stream()
                .filter(all::contains)
                .map(seed -> new SeedRange(seed, seed))
                .toList();
    for (long skipped : flags.skip.seeds(test)) {
      asked = asked.stream().flatMap(seeds -> seeds.without(skipped).stream()).toList();
    }
    return asked;
  }

  /** The message if no test matches the flags, with what the user probably means. */
  String nothingToRun(Flags flags) {
    if (all.stream().map(TestMethod::name).anyMatch(flags.run::match)) {
      return NOTHING; // -skip or the seeds leave nothing
    }
    String wanted = flags.run.toString().replaceAll("/.*|\\W", "");
    Optional<String> similar =
        all.stream()
            .map(TestMethod::name)
            .filter(name -> DISTANCE.apply(wanted, name) <= wanted.length() / 4)
            .min(Comparator.comparing(name -> DISTANCE.apply(wanted, name)))
            .map(name -> "; did you mean " + name + "?");
    return NOTHING
        + otherCase(flags)
            .or(() -> labOf(flags.run).map(lab -> whyNotHere(lab, flags)))
            .or(() -> similar)
            .orElse("");
  }

  /** Names have capitals: {@code -run 5A}. */
  private Optional<String> otherCase(Flags flags) {
    Pattern anyCase = Pattern.compile(flags.run.toString(), Pattern.CASE_INSENSITIVE);
    return all.stream()
        .map(TestMethod::name)
        .filter(name -> anyCase.matcher(name).find() && !flags.run.match(name))
        .findFirst()
        .map("; test names are case-sensitive, as in %s"::formatted);
  }

  private static String whyNotHere(Lab lab, Flags flags) {
    return lab.testClass().equals(flags.testClass)
        ? "; the matching test runs only in simulation, so add SIM=1"
        : "; there is a matching test in %s".formatted(lab.name());
  }

  /** The first lab with a test that matches, such as {@code lock1}. */
  private static Optional<Lab> labOf(TestSelection wanted) {
    try {
      for (Lab lab : Lab.all()) {
        if (!lab.isTorture() && tests(lab).stream().anyMatch(wanted::match)) {
          return Optional.of(lab);
        }
      }
    } catch (IOException _) {
      // This folder has no list of labs, or no sources.
    }
    return Optional.empty();
  }

  private static List<String> tests(Lab lab) throws IOException {
    Path file = TESTS.resolve(lab.testClass().replace('.', '/') + ".java");
    StringBuilder sources = new StringBuilder(Files.readString(file));
    for (Matcher included = INCLUDED.matcher(sources.toString()); included.find(); ) {
      Path other = file.resolveSibling(included.group(1) + ".java");
      sources.append(Files.exists(other) ? Files.readString(other) : "");
    }
    List<String> tests = new ArrayList<>();
    TEST.matcher(sources).results().map(found -> found.group(1)).forEach(tests::add);
    return tests;
  }
}
