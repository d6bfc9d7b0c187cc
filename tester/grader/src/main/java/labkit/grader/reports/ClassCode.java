package labkit.grader.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestList;
import labkit.grader.marks.TestList.Part;
import labkit.grader.marks.TestResult;
import labkit.runner.UsageException;

/**
 * What the submissions of a class have not written yet. Failures of its tests, and of tests of
 * later parts, say nothing about mistakes.
 */
public final class ClassCode {

  /** What the parts of a lab need of earlier labs. */
  private static final Map<String, List<String>> NEEDED =
      Map.of(
          "4", List.of("3A", "3B", "3C", "3D"),
          "5", List.of("2A", "3A", "3B", "4A"));

  /** What each service on a Raft needs of it. */
  private static final List<String> AGREEMENT = List.of("3A", "3B");

  private final TestList testList = TestList.read();

  /** The parts of the course's labs, in their order. */
  private final List<String> ofCourse =
      testList.parts().stream().map(Part::name).filter(name -> name.matches("\\d[A-Z]")).toList();

  private final Map<String, SortedSet<String>> unwritten = new HashMap<>();
  private final Map<String, SortedSet<String>> notHandedIn = new HashMap<>();

  /** The plan of the class, which says on which Raft its tests ran; empty if there is none. */
  private final Optional<Plan> plan;

  public ClassCode(ClassResults all) throws IOException {
    plan = plan(all.out().resolve(PlanFile.NAME));
    UnwrittenParts parts = new UnwrittenParts();
    for (SubmissionResult result : all.results()) {
      if (!result.tests().stream().allMatch(TestResult::hasPassed)) {
        Path sources = all.folder(result).resolve("src");
        SortedSet<String> missing = parts.notHandedIn(sources);
        notHandedIn.put(result.id(), missing);
        SortedSet<String> its = parts.in(sources);
        its.removeIf(part -> works(result, part));
        its.addAll(missing);
        unwritten.put(result.id(), its);
      }
    }
  }

  /** Whether the tests show that a part is written, though not in the skeleton's methods. */
  private boolean works(SubmissionResult result, String part) {
    List<TestResult> tests =
        result.tests().stream().filter(test -> part(test).equals(part)).toList();
    return tests.stream().allMatch(TestResult::hasPassed)
        && tests.stream().anyMatch(test -> !TestList.passesWithoutItsPart(test.name()));
  }

  private Optional<Plan> plan(Path file) throws IOException {
    try {
      return Optional.of(PlanFile.read(file, testList));
    } catch (UsageException _) {
      return Optional.empty();
    }
  }

  /** Whether a test also ran on the kit's Raft, where it needs nothing of Lab 3. */
  private boolean isOnGivenRaft(TestResult test) {
    return plan.isPresent()
        && testList.has(test.name())
        && plan.get().rafts(testList.lab(test.name())).contains(RaftChoice.GIVEN);
  }

  /** The part of the labs, which the plan may name differently. */
  private String part(TestResult test) {
    return testList.has(test.name()) ? testList.part(test.name()).name() : test.part();
  }

  /** The parts of the plan's tests that the submission has not written. */
  private SortedSet<String> unwritten(SubmissionResult result) {
    SortedSet<String> parts = new TreeSet<>(unwritten.getOrDefault(result.id(), new TreeSet<>()));
    parts.retainAll(result.tests().stream().map(this::part).toList());
    return parts;
  }

  /** Whether a test fails because the code for it, or for a part below it, is not written. */
  public boolean isUnwritten(SubmissionResult result, TestResult test) {
    Set<String> parts = unwritten.getOrDefault(result.id(), new TreeSet<>());
    Set<String> below = upTo(test);
    if (Set.of("4A", "4B").contains(part(test))) {
      below.remove("3D");
      if (!TestList.isAfter(test.name(), "3C")) {
        below.remove("3C"); // only tests that restart servers need persistence
      }
    }
    if (TestList.passesWithoutItsPart(test.name())
        && !notHandedIn.getOrDefault(result.id(), new TreeSet<>()).contains(part(test))) {
      below.remove(part(test));
    }
    if (isOnGivenRaft(test)) {
      below.removeIf(part -> part.startsWith("3"));
    }
    return parts.stream().anyMatch(below::contains);
  }

  /** The part of a test, and those before it on which it builds. */
  private Set<String> upTo(TestResult test) {
    String part = part(test);
    Set<String> parts = new HashSet<>(Set.of(part));
    if (ofCourse.contains(part)) {
      String lab = part.substring(0, 1);
      ofCourse.subList(0, ofCourse.indexOf(part)).stream()
          .filter(other -> other.startsWith(lab))
          .forEach(parts::add);
      parts.addAll(NEEDED.getOrDefault(lab, List.of()));
    } else if (!testList.has(test.name())
        || testList.lab(test.name()).packages().contains("raft")) {
      parts.addAll(AGREEMENT);
    }
    return parts;
  }

  /** The parts that a submission has not written, for people: {@code 3A to 3C, 4B}. */
  String unwrittenParts(SubmissionResult result) {
    SortedSet<String> parts = unwritten(result);
    List<String> ranges = new ArrayList<>();
    int first = 0;
    for (int i = 0; i < ofCourse.size(); i++) {
      if (!parts.contains(ofCourse.get(i))) {
        first = i + 1;
      } else if (i + 1 == ofCourse.size() || !parts.contains(ofCourse.get(i + 1))) {
        ranges.add(first == i ? ofCourse.get(i) : ofCourse.get(first) + " to " + ofCourse.get(i));
      }
    }
    parts.stream().filter(part -> !ofCourse.contains(part)).forEach(ranges::add);
    return String.join(", ", ranges);
  }

  /** A sentence for each part whose tests fail because it or a part below it is not written. */
  List<String> unwrittenInWords(SubmissionResult result) {
    SortedMap<String, Integer> failing = new TreeMap<>();
    result.tests().stream()
        .filter(test -> !test.hasPassed() && isUnwritten(result, test))
        .forEach(test -> failing.merge(part(test), 1, Integer::sum));
    SortedSet<String> parts = unwritten(result);
    Set<String> missing = notHandedIn.getOrDefault(result.id(), new TreeSet<>());
    List<String> sentences = new ArrayList<>();
    failing.forEach((part, tests) ->
        sentences.add(
            "%s %s, so %s."
                .formatted(
                    part,
                    missing.contains(part)
                        ? "was not submitted"
                        : parts.contains(part)
                            ? "is not implemented yet"
                            : "depends on an earlier part that is not implemented yet",
                    tests == 1 ? "1 test fails" : tests + " tests fail")));
    return sentences;
  }
}
