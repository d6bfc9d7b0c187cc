package labkit.handout;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.execution.TestFinder.Found;
import labkit.files.FileTree;
import labkit.files.SourceText;
import labkit.files.WithheldTests;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import labkit.packaging.Archive;
import labkit.solution.UsedSignatures;
import labkit.solution.Verifier;
import labkit.workers.Jvm;
import org.jspecify.annotations.Nullable;

/**
 * Adds what {@code make grade} needs to a handout: the grader's own compiled tests and the course's
 * plan, both limited to the tests whose sources students get.
 */
final class HandoutGrading {

  private final ProjectLayout project;
  private final List<Lab> labs;
  private final TestList testList;
  private final Plan coursePlan;
  private final KitClasses kit;
  private final Set<String> withheldMethods = new TreeSet<>();
  private final Map<Path, RedactedTest> redacted = new TreeMap<>();

  /** Without a plan file, the course's plan is the default one for these labs. */
  HandoutGrading(
      ProjectLayout project, List<Lab> labs, Optional<Path> planFile, Set<String> withheld)
      throws IOException {
    this.project = project;
    this.labs = labs;
    testList = TestList.read(project);
    if (planFile.isPresent()) {
      coursePlan = PlanReview.read(planFile.get(), testList, System.err::println);
      testList.requireRunnable(coursePlan);
      requireGivenPackages(planFile.get());
    } else {
      coursePlan = DefaultPlan.of(testList, labNumbers()).keepingTests(testList::isRunnable);
      if (coursePlan.parts().isEmpty()) {
        throw new UsageException("its labs have no test that the grader can simulate");
      }
    }
    kit = KitClasses.open(project);
    Map<Path, Set<String>> methodsByFile =
        withheld.stream()
            .collect(
                Collectors.groupingBy(
                    testList::sourceOf,
                    Collectors.mapping(TestList::methodName, Collectors.toSet())));
    for (Map.Entry<Path, Set<String>> each : methodsByFile.entrySet()) {
      String source = SourceText.of(project.testSources().resolve(each.getKey())).text();
      redacted.put(each.getKey(), RedactedTest.of(source, each.getValue()));
      withheldMethods.addAll(each.getValue());
    }
  }

  Plan coursePlan() {
    return coursePlan;
  }

  /** Removes the tests that the plan withholds from the handout's sources. */
  void redactSources(ProjectLayout handout) throws IOException {
    for (Map.Entry<Path, RedactedTest> each : redacted.entrySet()) {
      Path file = handout.testSources().resolve(each.getKey());
      if (Files.exists(file)) {
        Files.writeString(file, each.getValue().source());
      }
    }
  }

  List<String> labNumbers() {
    return labs.stream().map(Lab::part).distinct().toList();
  }

  /** Otherwise students would see points for work that the grader cannot even compile. */
  private void requireGivenPackages(Path planFile) {
    Set<String> missing = Lab.precompiledPackages(labs);
    missing.retainAll(Lab.packagesOf(coursePlan.labs(testList)));
    missing.removeIf(this::isGiven);
    if (!missing.isEmpty()) {
      throw new UsageException(
          "%s expects students to submit %s, which this handout provides compiled; add \"given\": [\"%s\"] to the plan"
              .formatted(planFile, String.join(", ", missing), String.join("\", \"", missing)));
    }
  }

  /** The handout's labs for which the plan has no tests. */
  List<String> ungradedLabNumbers() {
    List<String> graded = coursePlan.labs(testList).stream().map(Lab::part).toList();
    return labNumbers().stream().filter(lab -> !graded.contains(lab)).toList();
  }

  /** Whether the grader runs some tests on the course's version of a package. */
  boolean isGiven(String packageName) {
    return coursePlan.givenPackages().contains(packageName)
        || (packageName.equals("raft") && coursePlan.raftSetting() != RaftSetting.OWN);
  }

  /** The command that writes the plan that this handout has by default. */
  String planCommand() {
    return "build/grade plan --labs "
        + String.join(",", labNumbers())
        + (Lab.precompiledPackages(labs).isEmpty() ? "" : " --given");
  }

  /**
   * Call this once the handout has its tests' sources and its list of labs.
   *
   * @return the plan of the students' {@code make grade}
   */
  Plan write(ProjectLayout handout, Set<String> studentPackages) throws IOException {
    Map<String, List<Found>> tests = new TreeMap<>();
    for (Lab lab : Lab.all(handout)) {
      tests.put(
          lab.name(),
          testList.found(lab.name()).stream()
              .filter(it -> !withheldMethods.contains(it.method().name()))
              .toList());
    }
    Plan plan =
        coursePlan
            .keepingTests(test ->
                tests.containsKey(testList.lab(test).name())
                    && !withheldMethods.contains(TestList.methodName(test))
                    && studentPackages.contains(testList.lab(test).testPackage()))
            .forStudents();
    int withheld = (int) (coursePlan.tests().count() - plan.tests().count());
    if (plan.parts().isEmpty()) {
      throw new UsageException("PLAN grades none of the tests in this handout; check PARTS");
    }
    new UnreachablePoints(plan, testList).warnings().forEach(System.err::println);
    PlanFile.write(PublishedTests.planFile(handout), plan);
    WithheldTests.record(handout, withheld);
    Map<String, byte[]> entries = compiledTests(handout);
    for (String name : studentPackages) {
      Path skeletons = project.skeletons().resolve(name);
      for (Path file :
          Files.exists(skeletons) ? HandoutWriter.filesIn(skeletons) : List.<Path>of()) {
        String path = Archive.entryName(project.skeletons(), file);
        entries.put(KitClasses.STARTER_CODE + "/" + path, Files.readAllBytes(file));
      }
    }
    entries.put(
        UsedSignatures.FILE,
        String.join("\n", kit.usedSignatures()).getBytes(StandardCharsets.UTF_8));
    entries.put(PublishedTests.ENTRY, new PublishedTests(labNumbers(), tests, withheld).toBytes());
    Archive.write(PublishedTests.archive(handout), entries);
    return plan;
  }

  private Map<String, byte[]> compiledTests(ProjectLayout handout) throws IOException {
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
