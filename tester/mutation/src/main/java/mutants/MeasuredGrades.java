package mutants;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.Scorer;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.sandbox.Isolation;

/**
 * A solution's grades, which the grader's own scorer computes from a few seeds of each test.
 *
 * @param part the part whose test catches the mutant; empty for other solutions
 * @param shares the fraction of the points earned in each measured part
 * @param estimated the parts in which some tests were not run. Those tests count as passed, so the
 *     share is an upper bound.
 */
record MeasuredGrades(
    PatchedSolution solution,
    String part,
    Map<String, Double> shares,
    Set<String> estimated,
    int runs,
    SkipCounts skips) {

  private static final GradingIdentity NO_IDENTITY = new GradingIdentity("", "", "", "");

  /**
   * Runs whatever the solution's journal lacks: first the test that catches the mutant, until it
   * fails, and then all tests of the chosen parts. No test gets more seeds than the plan gives it.
   */
  static MeasuredGrades measure(
      PatchedSolution solution, CoursePlan course, String kitHash, int lastSeed, List<String> parts)
      throws IOException {
    Plan plan = course.plan();
    TestList testList = course.testList();
    String detectingTest = solution.detector().test();
    String mutatedPart =
        plan.parts().stream()
            .filter(
                part -> part.tests().stream().anyMatch(test -> test.name().equals(detectingTest)))
            .map(LabPart::name)
            .findFirst()
            .orElse("");
    try (MeasuredRuns runs = new MeasuredRuns(solution, kitHash)) {
      if (solution.detector().failsWithoutRaceDetection()) {
        int seed = 1;
        while (runs.run(testList.lab(detectingTest), detectingTest, seed).hasPassed()
            && seed < course.gradedSeeds(detectingTest)) {
          seed++;
        }
      }
      List<LabPart> chosen =
          plan.parts().stream()
              .filter(part -> isChosen(part.name(), parts, mutatedPart))
              .filter(part -> solution.base().solves(testList.lab(part.tests().getFirst().name())))
              .toList();
      for (int seed = 1; seed <= lastSeed; seed++) {
        for (LabPart part : chosen) {
          for (PlannedTest test : part.tests()) {
            if (seed <= test.seeds()) {
              runs.run(testList.lab(test.name()), test.name(), seed);
            }
          }
        }
      }
      return score(solution, mutatedPart, plan, testList, runs.journal());
    }
  }

  /** If no parts are given, chooses the mutated part, or every part for a non-mutant. */
  private static boolean isChosen(String part, List<String> parts, String mutatedPart) {
    return parts.isEmpty()
        ? mutatedPart.isEmpty() || part.equals(mutatedPart)
        : parts.contains(part);
  }

  private static MeasuredGrades score(
      PatchedSolution solution,
      String mutatedPart,
      Plan plan,
      TestList testList,
      RunJournal journal) {
    int runs = journal.size();
    SkipCounts skips = new SkipCounts();
    Set<String> measured = new TreeSet<>();
    Set<String> estimated = new TreeSet<>();
    List<LabPart> parts = new ArrayList<>();
    for (LabPart part : plan.parts()) {
      List<PlannedTest> tests = new ArrayList<>();
      for (PlannedTest test : part.tests()) {
        int seeds = seedsRun(test, journal);
        for (int seed = 1; seed <= seeds; seed++) {
          journal.find(new RunKey(test.name(), RaftImplementation.OWN, seed)).ifPresent(skips::add);
        }
        (seeds == 0 ? estimated : measured).add(part.name());
        if (seeds == 0) {
          journal.add(passed(test));
        }
        tests.add(
            new PlannedTest(
                test.name(), test.points(), Math.max(seeds, 1), test.floor(), test.after()));
      }
      parts.add(new LabPart(part.name(), part.needs(), part.withFailures(), tests));
    }
    Plan measuredPlan =
        new Plan(
            plan.name(),
            plan.raftSetting(),
            Isolation.NONE,
            plan.audit(),
            plan.limits(),
            plan.stops(),
            parts);
    IntakeFile intake =
        new IntakeFile(solution.title(), "", "", "", Status.GRADED, List.of(), null);
    Map<String, Double> shares = new LinkedHashMap<>();
    for (PartResult part :
        new Scorer(measuredPlan, testList, "", "", null).score(intake, journal).parts()) {
      if (measured.contains(part.name())) {
        shares.put(part.name(), part.points() / part.maxPoints());
      }
    }
    return new MeasuredGrades(solution, mutatedPart, shares, estimated, runs, skips);
  }

  /** How many consecutive seeds, starting at 1, the journal has for a test. */
  private static int seedsRun(PlannedTest test, RunJournal journal) {
    int seeds = 0;
    while (seeds < test.seeds()
        && journal.find(new RunKey(test.name(), RaftImplementation.OWN, seeds + 1)).isPresent()) {
      seeds++;
    }
    return seeds;
  }

  private static StoredRun passed(PlannedTest test) {
    RunKey key = new RunKey(test.name(), RaftImplementation.OWN, 1);
    return new StoredRun(
        NO_IDENTITY, key, Isolation.NONE, Outcome.PASSED, "", "", "", null, "", 0, 0, 0, 0, null);
  }

  double shareOfMutatedPart() {
    return shares.getOrDefault(part, 1.0);
  }

  /** A part's share as a percentage; empty if it was not measured. */
  String cell(String name) {
    Double share = shares.get(name);
    if (share == null) {
      return "";
    }
    boolean isUpperBound = estimated.contains(name) && share > 0;
    return (isUpperBound ? "≤ " : "") + (int) Math.floor(100 * share + 1e-9);
  }
}
