package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.Lab;
import labkit.LabList;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.UsageException;
import labkit.execution.TestFinder.Found;
import labkit.grader.grades.CompiledTests.LabTests;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.solution.KitFiles;
import labkit.solution.PrivateTests;
import labkit.verdict.ReplayLine;
import org.apache.commons.lang3.StringUtils;

/**
 * The tests of all labs in {@code build/labs}, by lab and part.
 *
 * <p>A plan knows a test by its method's name. If a custom lab runs a test that belongs to another
 * lab, by inheriting or including it, its copy is named {@code METHOD@LAB}.
 */
public final class TestList {

  private static final char LAB_SEPARATOR = '@';

  // Guarded by TestList.class.
  private static final Map<ProjectLayout, TestList> CACHE = new HashMap<>();

  private final ProjectLayout project;
  private final List<Lab> labs;
  private final List<Entry> all = new ArrayList<>();
  private final SequencedMap<String, Entry> byName = new LinkedHashMap<>();
  private final CompiledTests compiled;

  TestList(ProjectLayout project, List<Lab> labs) throws IOException {
    this(project, labs, CompiledTests.of(project, labs));
  }

  private TestList(ProjectLayout project, List<Lab> labs, CompiledTests compiled) {
    this.project = project;
    this.labs = labs;
    this.compiled = compiled;
    List<Entry> found = new ArrayList<>();
    compiled
        .byLab()
        .forEach((lab, each) ->
            each.tests().forEach(test -> found.add(new Entry(test.method().name(), test, lab))));
    for (Entry entry : found) {
      Entry home = home(entry, found);
      if (entry.equals(home)) {
        all.add(entry);
      } else if (!TestName.of(entry.name).isExploration()
          && all.stream().noneMatch(entry::isCoveredBy)
          && !entry.isCoveredBy(home)) {
        all.add(new Entry(entry.name + LAB_SEPARATOR + entry.lab.name(), entry.test, entry.lab));
      }
    }
    all.forEach(test -> byName.putIfAbsent(test.name(), test));
  }

  /** A test belongs to the first lab that runs its declaring class or, if none does, a subclass. */
  private static Entry home(Entry entry, List<Entry> found) {
    List<Entry> runs = found.stream().filter(entry::hasSameMethodAs).toList();
    return runs.stream()
        .filter(run -> run.test.owner().equals(run.test.declaredIn()))
        .findFirst()
        .orElse(runs.getFirst());
  }

  private record Entry(String name, Found test, Lab lab, Part part) {

    Entry(String name, Found test, Lab lab) {
      this(name, test, lab, partOf(name, lab));
    }

    boolean hasSameMethodAs(Entry other) {
      return test.declaredIn().equals(other.test.declaredIn())
          && test.method().name().equals(other.test.method().name());
    }

    /**
     * Whether grading the other entry makes this one redundant. The course's labs include earlier
     * labs' tests only as a convenience, so those always count for the earlier lab.
     */
    boolean isCoveredBy(Entry other) {
      return test.equals(other.test)
          && (lab.part().equals(other.lab.part()) || CoursePart.isCourseLab(lab.part()));
    }

    boolean isDisabled() {
      return test.method().disabledReason() != null;
    }

    private static Part partOf(String name, Lab lab) {
      String part =
          CoursePart.of(lab, name)
              .map(CoursePart::name)
              .or(() -> TestName.of(name).partOfLab(lab.part()))
              .orElse(lab.name());
      return new Part(lab.part(), part);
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
      try {
        list = new TestList(project, Lab.all(project));
      } catch (LabList.InvalidException e) {
        throw new UsageException(String.valueOf(e.getMessage()));
      }
      LabList.notes(project).forEach(System.err::println);
      CACHE.put(project, list);
    }
    return list;
  }

  /** The tests that a handout grades with, which exclude any that the student has added. */
  public static TestList ofHandout(ProjectLayout handout, PublishedTests published)
      throws IOException {
    Map<Lab, LabTests> byLab = new LinkedHashMap<>();
    for (Lab lab : LabList.read(handout)) {
      List<Found> tests = published.testsByTarget().get(lab.name());
      if (tests != null) {
        byLab.put(lab, new LabTests(tests, Optional.empty()));
      }
    }
    return new TestList(
        handout, List.copyOf(byLab.keySet()), new CompiledTests(byLab, new TreeSet<>()));
  }

  /** Every test that this make target runs, including other labs' tests. */
  public List<Found> found(String target) {
    return compiled.byLab().entrySet().stream()
        .filter(each -> each.getKey().name().equals(target))
        .flatMap(each -> each.getValue().tests().stream())
        .toList();
  }

  public ProjectLayout project() {
    return project;
  }

  /** The folder that spares the next process from compiling the tests to list them. */
  public Path cacheFolder() throws IOException {
    return CompiledTests.compileOnce(project, labs);
  }

  /** The labs' test sources, and any others that they need. */
  public List<Path> sources() {
    Set<Path> sources = new TreeSet<>(KitFiles.labTestSources(project));
    sources.addAll(compiled.sources());
    return List.copyOf(sources);
  }

  // ---- Single tests

  /** The name of the method that runs a plan's test. */
  public static String methodName(String test) {
    return StringUtils.substringBefore(test, LAB_SEPARATOR);
  }

  public boolean has(String test) {
    return byName.containsKey(test);
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  public Found method(String test) {
    return entry(test).test();
  }

  public Lab lab(String test) {
    return entry(test).lab();
  }

  public String declaringPackage(String test) {
    return StringUtils.substringBefore(entry(test).test().declaredIn(), '.');
  }

  String declaringClass(String test) {
    return entry(test).test().declaredIn();
  }

  /** The source file that declares a test, relative to the root of the tests. */
  public Path sourceOf(String test) {
    String topLevel = StringUtils.substringBefore(entry(test).test().declaredIn(), '$');
    return project.testSources().relativize(project.testSource(topLevel));
  }

  /**
   * The tests that students cannot run, because the plan withholds them or their file is private.
   */
  public Set<String> withheldBy(Adaptations adaptations) throws IOException {
    List<Lab> published = new PrivateTests(project).publicLabs(labs);
    List<String> methods = adaptations.withheldTests().stream().map(TestList::methodName).toList();
    return byName.keySet().stream()
        .filter(test -> methods.contains(methodName(test)) || !published.contains(lab(test)))
        .collect(Collectors.toSet());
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

  /**
   * A sort key: by lab, with script tests first because they are quick and catch many bugs, and
   * explorations last because they share a worker.
   */
  public int sortIndex(String test) {
    int rank = TestName.of(test).isScript() ? 0 : TestName.of(test).isExploration() ? 2 : 1;
    return 3 * labs.indexOf(lab(test)) + rank;
  }

  static boolean isScriptOrContractTest(String test) {
    return TestName.of(test).isScript() || TestName.of(test).kind() == TestName.Kind.CONTRACT;
  }

  /**
   * Whether a test sets up one particular situation, unlike the course's tests: a script, contract
   * or torture test. A run is skipped if the solution never gets into that situation.
   */
  public static boolean isScenario(String test) {
    return TestName.of(test).isScenario();
  }

  /** Whether the test passes on every seed even if its own part is unimplemented. */
  public static boolean passesWithoutItsPart(String test) {
    return TestMetadata.floor(test) == 1;
  }

  /** Whether bugs in an earlier part are known to fail this test. */
  public static boolean dependsOnPart(String test, String part) {
    return TestMetadata.prerequisitePart(test).filter(part::equals).isPresent();
  }

  public ReplayLine replayLine(String test) {
    return ReplayLine.of(lab(test).name(), methodName(test));
  }

  /** Why a grading plan cannot use this test name; empty if it can. */
  public Optional<String> problemWithName(String name) {
    List<Path> files =
        all.stream()
            .filter(test -> test.name().equals(name))
            .map(entry -> StringUtils.substringBefore(entry.test().declaredIn(), '$'))
            .map(project::testSource)
            .toList();
    return switch (files.size()) {
      case 0 -> Optional.of("unknown test " + name + suggestion(name));
      case 1 -> Optional.empty();
      default ->
          Optional.of(
              "two tests are named %s, in %s and %s; rename one of them"
                  .formatted(name, files.get(0), files.get(1)));
    };
  }

  /**
   * Throws a {@link UsageException} if make would not simulate one of the plan's tests. Call it
   * only before running a plan, so that stored results still open after a test has been disabled.
   */
  public void requireRunnable(Plan plan) {
    for (PlannedTest test : plan.tests().toList()) {
      Optional<String> obstacle = whyNotRunnable(entry(test.name()));
      if (obstacle.isPresent()) {
        throw new UsageException(obstacle.get());
      }
    }
  }

  public boolean isRunnable(String test) {
    return problemWithName(test).isEmpty() && whyNotRunnable(entry(test)).isEmpty();
  }

  private Optional<String> whyNotRunnable(Entry entry) {
    if (entry.isDisabled()) {
      return Optional.of(
          entry.name() + " is disabled, so make skips it; enable it, or remove it from the plan");
    }
    return Objects.requireNonNull(compiled.byLab().get(entry.lab()))
        .whyNotSimulated()
        .map(obstacle ->
            "cannot grade %s, because the grader simulates every test. %s"
                .formatted(entry.lab().name(), obstacle));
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
    return enabled()
        .map(Entry::part)
        .distinct()
        .sorted(Comparator.comparingInt(part -> CoursePart.sortIndex(part.name())))
        .toList();
  }

  /** A part's enabled tests, in the order of {@code build/labs} and then of the source files. */
  public List<String> tests(Part part) {
    return enabled().filter(test -> test.part().equals(part)).map(Entry::name).toList();
  }

  private Stream<Entry> enabled() {
    return all.stream().filter(test -> !test.isDisabled());
  }
}
