package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.grader.OutFolder.Facts;
import labkit.grader.marks.Plan;
import labkit.grader.marks.TestList;
import labkit.runner.UsageException;

/**
 * What the folder for the results has from an earlier grading. Its plan, kit and key decide the
 * marks of all submissions in it, so they stay as they are if only some are graded again, for
 * example after an appeal.
 *
 * @param others the submissions in the folder that are not graded now
 */
record EarlierGrading(OutFolder out, List<String> others) {

  static EarlierGrading of(OutFolder out, Set<String> chosen) throws IOException {
    return new EarlierGrading(
        out,
        out.isBegun() ? out.ids().stream().filter(id -> !chosen.contains(id)).toList() : List.of());
  }

  /**
   * The plan to grade by: that of the others, if there are any. Prints a line if it is not the one
   * that the user has named, or if that one replaces another.
   */
  Plan plan(Plan named, Path file, Facts facts, TestList testList) throws IOException {
    if (!out.isBegun()) {
      return named;
    }
    if (others.isEmpty()) {
      if (!out.hasPlan(named, testList)) {
        System.err.println(
            "%s has changed since the last grading run; replacing %s"
                .formatted(file, out.planFile()));
      }
      return named;
    }
    Facts before = out.facts();
    if (!before.kit().equals(facts.kit()) || !before.keyHash().equals(facts.keyHash())) {
      throw new UsageException(
          "%s already contains grades for %s that were made with a different %s; choose another folder with --out"
              .formatted(out.path(), names(), before.kit().equals(facts.kit()) ? "key" : "kit"));
    }
    Plan plan = out.plan(testList);
    if (!plan.hash().equals(named.hash())) {
      System.err.println(
          "%s differs from the plan used for %s, so that plan is used instead; to change the plan for everyone, replace %s"
              .formatted(file, names(), out.planFile()));
    }
    return plan.allowingAsIn(named);
  }

  private String names() {
    int more = others.size() - 1;
    return others.getFirst()
        + (more == 0 ? "" : " and %d other%s".formatted(more, more == 1 ? "" : "s"));
  }
}
