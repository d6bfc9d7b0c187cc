package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.events.Plurals;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.marks.Plan;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.TestList;
import labkit.runner.UsageException;

/**
 * The earlier grades in a results folder. All grades in a folder must share one plan, kit and seed
 * key (the secret from which seeds are derived), so these stay fixed when only some submissions are
 * regraded, for example after an appeal.
 *
 * @param otherIds the submissions in the folder that are not being regraded
 */
record EarlierGrading(ResultsFolder resultsFolder, List<String> otherIds) {

  static EarlierGrading of(ResultsFolder resultsFolder, Set<String> regradedIds)
      throws IOException {
    List<String> otherIds =
        resultsFolder.ids().stream().filter(id -> !regradedIds.contains(id)).toList();
    return new EarlierGrading(resultsFolder, otherIds);
  }

  /**
   * Returns the stored plan if other grades depend on it, and otherwise the requested one. Tells
   * the user if the two differ. Throws if the other grades used a different kit or key.
   */
  Plan choosePlan(Plan requested, Path requestedFile, Metadata current, TestList testList)
      throws IOException {
    if (!resultsFolder.isInitialized()) {
      return requested;
    }
    if (otherIds.isEmpty()) {
      Optional<String> storedHash =
          PlanFile.tryRead(resultsFolder.planFile(), testList).map(Plan::hash);
      if (!storedHash.equals(Optional.of(requested.hash()))) {
        System.err.println(
            "%s has changed since the last grading run; updating the grader's copy, %s"
                .formatted(requestedFile, resultsFolder.planFile()));
      }
      return requested;
    }
    Metadata stored = resultsFolder.readMetadata();
    if (!stored.kitHash().equals(current.kitHash())
        || !stored.keyHash().equals(current.keyHash())) {
      throw new UsageException(
          "%s already contains grades for %s that were computed with a different %s; choose another folder with --out"
              .formatted(
                  resultsFolder.path(),
                  describeOthers(),
                  stored.kitHash().equals(current.kitHash()) ? "key" : "kit"));
    }
    Plan plan = resultsFolder.readPlan(testList);
    if (!plan.hash().equals(requested.hash())) {
      System.err.println(
          "using %1$s instead of %2$s, because it was already used to grade %3$s; to change the plan for everyone, copy %2$s over %1$s"
              .formatted(resultsFolder.planFile(), requestedFile, describeOthers()));
    }
    // Waivers may change, because each one affects only one student's grade.
    return plan.withAllowancesOf(requested);
  }

  private String describeOthers() {
    int more = otherIds.size() - 1;
    return otherIds.getFirst() + (more == 0 ? "" : " and " + Plurals.of(more, "other", "others"));
  }
}
