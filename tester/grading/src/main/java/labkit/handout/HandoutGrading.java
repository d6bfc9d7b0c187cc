package labkit.handout;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.HandoutPlans;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.execution.TestFinder.Found;
import labkit.files.FileTree;
import labkit.files.WithheldTests;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.packaging.Archive;
import labkit.solution.UsedSignatures;
import labkit.solution.Verifier;
import labkit.workers.Jvm;
import org.jspecify.annotations.Nullable;

/**
 * Adds what {@code make grade} needs to a handout: the grader's own compiled tests and the plan of
 * every assignment, both limited to the tests whose sources students get.
 */
final class HandoutGrading {

  private final ProjectLayout project;
  private final Course course;
  private final TestList testList;
  private final KitClasses kit;

  /** The whole plan of each assignment, oldest first. */
  private final SequencedMap<Assignment, Plan> coursePlans = new LinkedHashMap<>();

  /** Throws if the labs cannot be graded. */
  HandoutGrading(ProjectLayout project, Course course) throws IOException {
    this.project = project;
    this.course = course;
    testList = TestList.read(project);
    for (Assignment assignment : course.assignments()) {
      PublishedPlan plan = assignment.plan();
      Plan whole = plan == null ? DefaultPlan.of(testList, assignment.graded()) : plan.contents();
      coursePlans.put(assignment, whole.keepingTests(testList::isRunnable));
    }
    if (coursePlans.lastEntry().getValue().parts().isEmpty()) {
      throw new UsageException("its labs have no test that the grader can simulate");
    }
    kit = KitClasses.open(project);
  }

  /** Call this once the handout has its tests' sources, its pages and its list of labs. */
  void write(ProjectLayout handout, Set<String> studentPackages, Map<Path, RedactedTest> redacted)
      throws IOException {
    Set<String> withheld = course.withheldTests();
    Map<String, List<Found>> tests = new TreeMap<>();
    for (Lab lab : Lab.all(handout)) {
      tests.put(
          lab.name(),
          testList.found(lab.name()).stream()
              .filter(it -> !withheld.contains(it.method().name()))
              .toList());
    }
    Predicate<String> isPublished =
        test ->
            tests.containsKey(testList.lab(test).name())
                && !withheld.contains(TestList.methodName(test))
                && studentPackages.contains(testList.lab(test).testPackage());
    Map<String, Integer> lacking = writePlans(handout, isPublished);
    List<String> labs = course.labs(project).stream().map(Lab::part).distinct().toList();
    for (String lab : labs) {
      Plan plan = planOf(course.assignmentFor(lab).orElse(course.newest()));
      new AdaptedPages(plan, withheld, isPublished, testList).rewriteIn(handout.root(), lab);
    }
    AdaptedPages.noteMentions(withheld, handout.root());
    Stream<PlannedTest> graded = coursePlans.values().stream().flatMap(Plan::tests);
    WithheldTests.record(
        handout,
        (int) graded.map(PlannedTest::name).filter(isPublished.negate()).distinct().count());
    Map<String, byte[]> entries = compiledTests(handout, redacted);
    for (String name : studentPackages) {
      for (Path file : SourceFiles.in(project.skeletons().resolve(name))) {
        String path = Archive.entryName(project.skeletons(), file);
        entries.put(KitClasses.STARTER_CODE + "/" + path, Files.readAllBytes(file));
      }
    }
    entries.put(
        UsedSignatures.FILE,
        String.join("\n", kit.usedSignatures()).getBytes(StandardCharsets.UTF_8));
    entries.put(PublishedTests.ENTRY, new PublishedTests(labs, tests, lacking).toBytes());
    Archive.write(PublishedTests.archive(handout), entries);
  }

  private Plan planOf(Assignment assignment) {
    return Objects.requireNonNull(coursePlans.get(assignment));
  }

  /**
   * Writes the newest plan, and the plan of each lab or part that it does not grade.
   *
   * @return how many tests each of these files lacks
   */
  private Map<String, Integer> writePlans(ProjectLayout handout, Predicate<String> isPublished)
      throws IOException {
    Map<String, Integer> lacking = new TreeMap<>();
    Map<String, Assignment> owners = new HashMap<>();
    for (Assignment assignment : coursePlans.sequencedKeySet().reversed()) {
      Plan whole = planOf(assignment);
      Plan plan =
          whole
              .keepingTests(
                  isPublished.and(test -> assignment.graded().contains(testList.part(test).lab())))
              .forStudents();
      Set<Path> files = new TreeSet<>();
      for (TestList.Part part : plan.tests().map(test -> testList.part(test.name())).toList()) {
        boolean ownsLab = owners.computeIfAbsent(part.lab(), _ -> assignment).equals(assignment);
        if (owners.computeIfAbsent(part.name(), _ -> assignment).equals(assignment)) {
          files.add(HandoutPlans.earlier(handout, ownsLab ? part.lab() : part.name()));
        }
      }
      if (assignment.equals(course.newest())) {
        if (plan.parts().isEmpty()) {
          throw new UsageException("PLAN grades none of the tests in this handout; check PARTS");
        }
        new UnreachablePoints(plan, testList).warnings().forEach(System.err::println);
        files = Set.of(HandoutPlans.newest(handout));
      }
      for (Path file : files) {
        PlanFile.write(file, plan);
        lacking.put(nameOf(file, handout), (int) (whole.tests().count() - plan.tests().count()));
      }
    }
    return lacking;
  }

  private static String nameOf(Path file, ProjectLayout handout) {
    return Archive.entryName(handout.root(), file);
  }

  private Map<String, byte[]> compiledTests(ProjectLayout handout, Map<Path, RedactedTest> redacted)
      throws IOException {
    Path root = kit.folder();
    Map<String, byte[]> entries = new TreeMap<>();
    for (Path folder : List.of(kit.testClasses(), root.resolve(KitClasses.TEST_SOURCES))) {
      for (Path file : FileTree.files(folder)) {
        Path source =
            file.toString().endsWith(".class")
                ? Path.of(Verifier.fileOf(ClassFile.of().parse(file)))
                : folder.relativize(file);
        if (Files.exists(handout.testSources().resolve(source))) {
          publishedContents(file, redacted.get(source))
              .ifPresent(bytes -> entries.put(Archive.entryName(root, file), bytes));
        }
      }
    }
    return entries;
  }

  private Optional<byte[]> publishedContents(Path file, @Nullable RedactedTest redaction)
      throws IOException {
    if (redaction == null) {
      return Optional.of(Files.readAllBytes(file));
    }
    if (file.toString().endsWith(".java")) {
      return Optional.of(redaction.source().getBytes(StandardCharsets.UTF_8));
    }
    try (URLClassLoader classes = Jvm.classLoader(kit.referenceClassPath())) {
      return redaction.redactClass(
          Files.readAllBytes(file), ClassHierarchyResolver.ofResourceParsing(classes));
    }
  }
}
