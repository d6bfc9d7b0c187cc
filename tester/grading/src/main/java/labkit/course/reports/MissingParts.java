package labkit.course.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.Lab;
import labkit.course.results.ClassResults;
import labkit.events.Plurals;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestList.Part;
import labkit.grader.grades.TestResult;

/**
 * Records which lab parts, such as 3C, each student has not implemented. A test that fails because
 * its own part or a prerequisite is missing is no evidence of a bug.
 */
public final class MissingParts {

  /** For each lab, the parts of earlier labs that it builds on. */
  private static final Map<String, List<String>> PREREQUISITES =
      Map.of(
          "4", List.of("3A", "3B", "3C", "3D"),
          "5", List.of("2A", "3A", "3B", "4A"));

  /** The parts that any service built on Raft needs. */
  private static final List<String> RAFT_BASICS = List.of("3A", "3B");

  private final TestList testList;

  /** The parts of the standard labs, in order. */
  private final List<String> standardParts;

  /** Each submission's unimplemented parts, including those that were not submitted at all. */
  private final Map<String, Set<String>> unimplementedById = new HashMap<>();

  private final Map<String, Set<String>> notSubmittedById = new HashMap<>();

  /** The grading plan, which says whose Raft each test may use; empty if it cannot be read. */
  private final Optional<Plan> plan;

  public MissingParts(ClassResults classResults, TestList testList) throws IOException {
    this.testList = testList;
    standardParts =
        testList.parts().stream().map(Part::name).filter(name -> name.matches("\\d[A-Z]")).toList();
    plan = classResults.readPlan(testList);
    List<SubmissionResult> failing =
        classResults.results().stream()
            .filter(result -> !result.tests().stream().allMatch(TestResult::hasPassed))
            .toList();
    if (failing.isEmpty()) {
      return; // parsing the starter code would load the compiler for nothing
    }
    UnimplementedParts detector = new UnimplementedParts(testList.project().skeletons());
    for (SubmissionResult result : failing) {
      Path sources = new StoredCode(classResults.folder(result)).sources();
      SortedSet<String> notSubmitted = detector.notSubmitted(sources, unexpectedPackages());
      notSubmittedById.put(result.id(), notSubmitted);
      SortedSet<String> parts = detector.unchangedIn(sources);
      parts.removeIf(part -> isProvenByTests(result, part));
      parts.addAll(notSubmitted);
      unimplementedById.put(result.id(), parts);
    }
  }

  /** The packages that the kit supplies, or that the grader ignores under this plan. */
  private List<String> unexpectedPackages() throws IOException {
    if (plan.isEmpty()) {
      return List.of();
    }
    List<String> packages = new ArrayList<>(Lab.allPackages(testList.project()));
    packages.removeAll(Lab.packagesOf(plan.get().labs(testList)));
    packages.addAll(plan.get().givenPackages());
    return packages;
  }

  /** Whether tests prove that a part is implemented, even if its starter code is unchanged. */
  private boolean isProvenByTests(SubmissionResult result, String part) {
    List<TestResult> tests =
        result.tests().stream().filter(test -> labPart(test).equals(part)).toList();
    return tests.stream().allMatch(TestResult::hasPassed)
        && tests.stream().anyMatch(test -> !TestList.passesWithoutItsPart(test.name()));
  }

  /** Whether the test may run on the kit's Raft, and so does not need the student's Lab 3. */
  private boolean mayUseKitRaft(TestResult test) {
    return plan.isPresent()
        && testList.has(test.name())
        && plan.get().rafts(testList.lab(test.name())).contains(RaftImplementation.GIVEN);
  }

  /** The lab part that a test belongs to. The plan may group it under another name. */
  private String labPart(TestResult test) {
    return testList.has(test.name()) ? testList.part(test.name()).name() : test.part();
  }

  /** The unimplemented parts, limited to those that the plan tests. */
  private SortedSet<String> unimplemented(SubmissionResult result) {
    SortedSet<String> parts = new TreeSet<>(unimplementedById.getOrDefault(result.id(), Set.of()));
    parts.retainAll(result.tests().stream().map(this::labPart).toList());
    return parts;
  }

  /** Whether the test's own part is unimplemented, as opposed to one of its prerequisites. */
  boolean isInUnimplementedPart(SubmissionResult result, TestResult test) {
    return unimplemented(result).contains(labPart(test));
  }

  public boolean needsMissingPart(SubmissionResult result, TestResult test) {
    String part = labPart(test);
    Set<String> needed = partsNeededBy(test);
    if (Set.of("4A", "4B").contains(part)) {
      needed.remove("3D"); // snapshots are not needed before 4C
      if (!TestList.dependsOnPart(test.name(), "3C")) {
        needed.remove("3C"); // only tests that restart servers need persistence
      }
    }
    if (TestList.passesWithoutItsPart(test.name()) && wasSubmitted(result, part)) {
      needed.remove(part);
    }
    if (mayUseKitRaft(test)) {
      needed.removeIf(name -> name.startsWith("3"));
    }
    return !Collections.disjoint(needed, unimplementedById.getOrDefault(result.id(), Set.of()));
  }

  private boolean wasSubmitted(SubmissionResult result, String part) {
    return !notSubmittedById.getOrDefault(result.id(), Set.of()).contains(part);
  }

  /** The test's own part and all the parts that it builds on. */
  private Set<String> partsNeededBy(TestResult test) {
    String part = labPart(test);
    Set<String> parts = new HashSet<>(Set.of(part));
    if (standardParts.contains(part)) {
      String lab = part.substring(0, 1);
      standardParts.subList(0, standardParts.indexOf(part)).stream()
          .filter(other -> other.startsWith(lab))
          .forEach(parts::add);
      parts.addAll(PREREQUISITES.getOrDefault(lab, List.of()));
    } else if (!testList.has(test.name())
        || testList.lab(test.name()).packages().contains("raft")) {
      parts.addAll(RAFT_BASICS);
    }
    return parts;
  }

  /** The unimplemented parts as ranges, such as {@code 3A to 3C, 4B}; empty if there are none. */
  String describeUnimplemented(SubmissionResult result) {
    SortedSet<String> parts = unimplemented(result);
    List<String> ranges = new ArrayList<>();
    int first = 0; // where the current range starts
    for (int i = 0; i < standardParts.size(); i++) {
      if (!parts.contains(standardParts.get(i))) {
        first = i + 1;
      } else if (i + 1 == standardParts.size() || !parts.contains(standardParts.get(i + 1))) {
        ranges.add(standardParts.get(first) + (first == i ? "" : " to " + standardParts.get(i)));
      }
    }
    parts.stream().filter(part -> !standardParts.contains(part)).forEach(ranges::add);
    return String.join(", ", ranges);
  }

  /** One sentence for each part whose tests fail because it or a prerequisite is missing. */
  List<String> explainUnimplemented(SubmissionResult result) {
    SortedMap<String, Integer> failing = new TreeMap<>();
    result.tests().stream()
        .filter(test -> !test.hasPassed() && needsMissingPart(result, test))
        .forEach(test -> failing.merge(labPart(test), 1, Integer::sum));
    SortedSet<String> parts = unimplemented(result);
    List<String> sentences = new ArrayList<>();
    failing.forEach((part, count) -> {
      String cause =
          parts.contains(part)
              ? "is not implemented yet"
              : "depends on an earlier part that is not implemented yet";
      String effect = Plurals.of(count, "test fails", "tests fail");
      sentences.add(
          "%s %s, so %s."
              .formatted(part, wasSubmitted(result, part) ? cause : "was not submitted", effect));
    });
    return sentences;
  }
}
