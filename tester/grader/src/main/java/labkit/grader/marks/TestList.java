package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.runner.execution.TestFinder;
import labkit.runner.execution.TestFinder.Found;

/**
 * The tests of all labs in {@code build/labs}, by lab and part. They are found in the sources,
 * because test classes cannot be compiled without a solution.
 */
public final class TestList {

  // Guarded by TestList.class.
  private static final Map<ProjectLayout, TestList> CACHE = new HashMap<>();

  private final ProjectLayout project;
  private final List<Lab> labs;
  private final List<Entry> all = new ArrayList<>();
  private final SequencedMap<String, Entry> byName = new LinkedHashMap<>();

  TestList(ProjectLayout project, List<Lab> labs) {
    this.project = project;
    this.labs = labs;
    Map<Lab, List<Found<Path>>> testsByLab = TestFinder.inSources(labs);
    Set<Found<Path>> found =
        testsByLab.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    Set<Found<Path>> seen = new HashSet<>();
    // A test belongs to the first lab that runs its declaring class or, if none does, a subclass.
    testsByLab.forEach((lab, tests) -> {
      for (Found<Path> test : tests) {
        // The same test, as run by the class that declares it.
        Found<Path> declared = new Found<>(test.declaredIn(), test.declaredIn(), test.name());
        if ((test.equals(declared) || !found.contains(declared)) && seen.add(declared)) {
          all.add(new Entry(test.name(), test.declaredIn(), lab));
        }
      }
    });
    all.forEach(test -> byName.putIfAbsent(test.name(), test));
  }

  private record Entry(String name, Path file, Lab lab) {

    Part part() {
      String part =
          CoursePart.of(lab, name).map(CoursePart::name).or(this::partInName).orElse(lab.name());
      return new Part(lab.part(), part);
    }

    /** Follows the course's convention that a test in part 5A has a name ending in 5A. */
    private Optional<String> partInName() {
      // Lab.part() is the lab's number, such as 5.
      String suffix = name.substring(Math.max(0, name.length() - lab.part().length() - 1));
      return Optional.of(suffix)
          .filter(part -> part.startsWith(lab.part()) && part.matches("\\d+[A-Z]"));
    }
  }

  /**
   * A part of a lab, which a grading plan can award points for.
   *
   * @param lab the lab's number, such as 3, or a custom lab's name
   * @param name such as 3A, or the lab's name if its tests name no parts
   */
  public record Part(String lab, String name) {

    /** Whether the user's text names this part or its whole lab. */
    boolean matches(String requested) {
      return name.equalsIgnoreCase(requested) || lab.equalsIgnoreCase(requested);
    }
  }

  /** Reads a project's tests once, and caches them for the life of the process. */
  public static synchronized TestList read(ProjectLayout project) throws IOException {
    TestList list = CACHE.get(project);
    if (list == null) {
      list = new TestList(project, Lab.all(project));
      CACHE.put(project, list);
    }
    return list;
  }

  public ProjectLayout project() {
    return project;
  }

  // ---- Single tests

  public boolean has(String test) {
    return byName.containsKey(test);
  }

  public Lab lab(String test) {
    return entry(test).lab();
  }

  Set<String> packages() {
    return Lab.packagesOf(labs);
  }

  /** The packages that a handout for these labs provides precompiled. */
  public Set<String> precompiledPackagesFor(Collection<Lab> chosen) {
    Set<String> labNumbers = chosen.stream().map(Lab::part).collect(Collectors.toSet());
    return Lab.precompiledPackages(
        labs.stream().filter(lab -> labNumbers.contains(lab.part())).toList());
  }

  public Part part(String test) {
    return entry(test).part();
  }

  private Entry entry(String name) {
    Entry test = byName.get(name);
    if (test == null) {
      throw new IllegalArgumentException("unknown test " + name);
    }
    return test;
  }

  /** A sort key: by lab, with script tests first because they are quick and catch many bugs. */
  public int sortIndex(String test) {
    return 2 * labs.indexOf(lab(test)) + (Lab.isScriptTest(test) ? 0 : 1);
  }

  static boolean isScriptOrContractTest(String test) {
    return Lab.isScriptTest(test) || test.startsWith("TestContract");
  }

  /**
   * Whether a test sets up one particular situation, unlike the course's tests: a script, contract
   * or torture test. A run is skipped if the solution never gets into that situation.
   */
  public static boolean isScenario(String test) {
    return isScriptOrContractTest(test) || test.startsWith("TestTorture");
  }

  /** Whether the test passes on every seed even if its own part is unimplemented. */
  public static boolean passesWithoutItsPart(String test) {
    return TestMetadata.floor(test) == 1;
  }

  /** Whether bugs in an earlier part are known to fail this test. */
  public static boolean dependsOnPart(String test, String part) {
    return TestMetadata.prerequisitePart(test).filter(part::equals).isPresent();
  }

  /** The command that replays a run. Each extra make variable ends with a space: "RAFT=dir ". */
  public String replayCommand(String variables, String test, long seed) {
    return "make %sSIM=1 SEED=%d RUN=\"-run '^%s$'\" %s"
        .formatted(variables, seed, test, lab(test).name());
  }

  /** Why a grading plan cannot use this test name; empty if it can. */
  public Optional<String> problemWithName(String name) {
    List<Path> files =
        all.stream().filter(test -> test.name().equals(name)).map(Entry::file).toList();
    return switch (files.size()) {
      case 0 -> Optional.of("unknown test " + name + suggestion(name));
      case 1 -> Optional.empty();
      default ->
          Optional.of(
              "two tests are named %s, in %s and %s; rename one of them"
                  .formatted(name, files.get(0), files.get(1)));
    };
  }

  private String suggestion(String test) {
    return byName.sequencedKeySet().stream()
        .filter(name -> name.equalsIgnoreCase(test) || name.equalsIgnoreCase("Test" + test))
        .findFirst()
        .map("; did you mean %s?"::formatted)
        .orElse("");
  }

  // ---- Parts

  /** The parts of all labs: the course's first, then custom ones. */
  public List<Part> parts() {
    return all.stream()
        .map(Entry::part)
        .distinct()
        .sorted(Comparator.comparingInt(part -> CoursePart.sortIndex(part.name())))
        .toList();
  }

  /** A part's tests, in the order of {@code build/labs} and then of the source files. */
  public List<String> tests(Part part) {
    return all.stream().filter(test -> test.part().equals(part)).map(Entry::name).toList();
  }
}
