package mistakes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import labkit.grader.marks.CompletedRun;
import labkit.grader.marks.CompletedRun.GradingIdentity;
import labkit.grader.marks.CompletedRun.Outcome;
import labkit.grader.marks.CompletedRun.RunKey;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.LabPart;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.RunJournal;
import labkit.grader.marks.Scorer;
import labkit.grader.marks.SubmissionResult.PartResult;
import labkit.grader.marks.SubmissionResult.Status;
import labkit.grader.marks.TestList;

/**
 * The marks of a solution, computed by the grader from some seeds of each test.
 *
 * @param part the part whose test is known to find its mistake; empty if none is
 * @param shares the share of the points of each part that was measured
 * @param estimated parts of which only some tests were run. The others count as passed, so the
 *     share may be lower.
 */
record MeasuredMarks(
    EditedSolution solution,
    String part,
    Map<String, Double> shares,
    Set<String> estimated,
    int runs) {

  private static final GradingIdentity NOBODY = new GradingIdentity("", "", "", "");

  /**
   * Runs the missing tests of a solution: first the one that is known to find its mistake, until it
   * fails; then all tests of its part, or of the given parts.
   */
  static MeasuredMarks of(
      EditedSolution solution,
      Plan plan,
      TestList testList,
      String kit,
      int lastSeed,
      List<String> parts)
      throws IOException {
    String finder = solution.finder().test();
    String own =
        plan.parts().stream()
            .filter(part -> part.tests().stream().anyMatch(test -> test.name().equals(finder)))
            .map(LabPart::name)
            .findFirst()
            .orElse("");
    try (MeasuredRuns runs = new MeasuredRuns(solution, kit)) {
      if (solution.finder().isFailure()) {
        int seed = 1;
        while (runs.run(testList.lab(finder), finder, seed).hasPassed() && seed < Hunt.LAST_SEED) {
          seed++;
        }
      }
      List<LabPart> chosen =
          plan.parts().stream().filter(part -> isChosen(part.name(), parts, own)).toList();
      for (int seed = 1; seed <= lastSeed; seed++) {
        for (LabPart part : chosen) {
          for (PlannedTest test : part.tests()) {
            runs.run(testList.lab(test.name()), test.name(), seed);
          }
        }
      }
      return of(solution, own, plan, testList, runs.journal());
    }
  }

  /** By default the part of the mistake, or all if the solution has none. */
  private static boolean isChosen(String part, List<String> parts, String own) {
    return parts.isEmpty() ? own.isEmpty() || part.equals(own) : parts.contains(part);
  }

  private static MeasuredMarks of(
      EditedSolution solution, String own, Plan plan, TestList testList, RunJournal journal) {
    int runs = journal.size();
    Set<String> measured = new TreeSet<>();
    Set<String> estimated = new TreeSet<>();
    List<LabPart> parts = new ArrayList<>();
    for (LabPart part : plan.parts()) {
      List<PlannedTest> tests = new ArrayList<>();
      for (PlannedTest test : part.tests()) {
        int seeds = seeds(test, journal);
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
    Plan some =
        new Plan(
            plan.name(),
            plan.raft(),
            Isolation.NONE,
            plan.audit(),
            plan.limits(),
            plan.stops(),
            parts);
    IntakeFile intake = new IntakeFile(solution.title(), "", "", "", Status.GRADED, List.of());
    Map<String, Double> shares = new LinkedHashMap<>();
    for (PartResult part : new Scorer(some, testList, "", "").score(intake, journal).parts()) {
      if (measured.contains(part.name())) {
        shares.put(part.name(), part.points() / part.maxPoints());
      }
    }
    return new MeasuredMarks(solution, own, shares, estimated, runs);
  }

  /** How many seeds of a test were run, up to the first one that was not. */
  private static int seeds(PlannedTest test, RunJournal journal) {
    int seeds = 0;
    while (journal.find(new RunKey(test.name(), RaftChoice.OWN, seeds + 1)).isPresent()) {
      seeds++;
    }
    return seeds;
  }

  private static CompletedRun passed(PlannedTest test) {
    RunKey key = new RunKey(test.name(), RaftChoice.OWN, 1);
    return new CompletedRun(
        NOBODY, key, Isolation.NONE, Outcome.PASSED, "", "", "", "", 0, 0, 0, 0);
  }

  /** The share of the points of the mistake's part. */
  double ofItsPart() {
    return shares.getOrDefault(part, 1.0);
  }

  /** The share of a part in percent; empty if it was not measured. */
  String cell(String name) {
    Double share = shares.get(name);
    if (share == null) {
      return "";
    }
    boolean isMost = estimated.contains(name) && share > 0;
    return (isMost ? "≤ " : "") + (int) Math.floor(100 * share + 1e-9);
  }
}
