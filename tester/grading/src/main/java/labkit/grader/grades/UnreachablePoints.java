package labkit.grader.grades;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import labkit.UsageException;
import labkit.engine.MemoryBudget;
import labkit.events.Plurals;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.SubmissionResult.PartResult;

/**
 * Finds the parts of a plan in which even a correct solution earns nothing, by scoring one that
 * never fails.
 */
public record UnreachablePoints(Plan plan, TestList testList) {

  /** No submission has this ID, so it has no waivers. */
  private static final String ANYONE = "";

  public List<String> warnings() {
    return problems().stream().map("warning: "::concat).toList();
  }

  /** Throws if grades from this plan would certainly be wrong. */
  public void requireNoHopelessPart() {
    if (!hopelessParts().isEmpty()) {
      throw new UsageException(problems().getFirst());
    }
  }

  public List<String> problems() {
    // By part, so that each is reported only for its most general cause.
    Map<String, String> problems = new LinkedHashMap<>();
    for (String part : hopelessParts()) {
      problems.put(
          part,
          "even a correct solution earns nothing in %s, because %s"
              .formatted(part, cause(part, problems.keySet())));
    }
    for (String part : partsWithoutPoints(ANYONE, TestList::isScenario)) {
      problems.putIfAbsent(
          part,
          "a correct solution may earn nothing in %s, which depends on tests that do not apply to every design; give points to a course test without a floor"
              .formatted(part));
    }
    List<String> all = new ArrayList<>(problems.values());
    for (String id : plan.allowed().keySet()) {
      List<String> parts = new ArrayList<>(partsWithoutPoints(id, _ -> false));
      parts.removeAll(hopelessParts());
      if (!parts.isEmpty()) {
        all.add(
            "%s can earn nothing in %s, because the tests that could earn points are waived; waive the whole part instead"
                .formatted(id, Plurals.list(parts)));
      }
    }
    if (plan.limits().heapMb() < MemoryBudget.MIN_USEFUL_HEAP_MB) {
      all.add(
          "even a correct solution can run out of memory if 'heapMb' is below "
              + MemoryBudget.MIN_USEFUL_HEAP_MB);
    }
    return all.stream().map("under this plan, "::concat).toList();
  }

  /** The parts in which nobody can earn points. */
  public List<String> hopelessParts() {
    return partsWithoutPoints(ANYONE, _ -> false);
  }

  private String cause(String part, Set<String> hopelessParts) {
    return plan.parts().stream()
        .filter(it -> it.name().equals(part))
        .flatMap(it -> it.needs().stream())
        .filter(hopelessParts::contains)
        .findFirst()
        .map("it needs "::concat)
        .orElse(
            "every test that is worth points has a floor of 1; give points to a course test without a floor");
  }

  private List<String> partsWithoutPoints(String id, Predicate<String> isSkipped) {
    List<ScoredTest> tests = new ArrayList<>();
    for (LabPart part : plan.parts()) {
      for (PlannedTest test : part.tests()) {
        int runs = isSkipped.test(test.name()) ? 0 : 1;
        TestResult result =
            new TestResult(
                test.name(),
                part.name(),
                runs,
                runs,
                0,
                1,
                runs,
                runs * test.points(),
                test.points(),
                List.of());
        tests.add(new ScoredTest(result, List.of(), List.of(), /* isFinished= */ true));
      }
    }
    return PartScorer.score(plan, testList, id, tests).stream()
        .filter(part -> part.points() == 0 && part.maxPoints() > 0)
        .map(PartResult::name)
        .toList();
  }
}
