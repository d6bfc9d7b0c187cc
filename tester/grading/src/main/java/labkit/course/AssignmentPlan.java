package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.UsageException;
import labkit.course.results.StoredGrades;
import labkit.grader.Assignment;
import labkit.grader.Assignments;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Facts;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;

/**
 * An assignment's one plan, which is the instructor's file. The results folder has a copy, so that
 * it makes sense on its own. If only the copy has been edited, the edit moves to the plan.
 */
record AssignmentPlan(Assignment assignment, TestList testList) {

  private static final String NEW_ASSIGNMENT =
      "for a new assignment, move its plan to grading/NAME/plan.json and add --plan NAME";

  private ResultsFolder results() {
    return assignment.results();
  }

  private Path copyFile() {
    return results().planFile();
  }

  private boolean hasOwnFile() throws IOException {
    Path file = assignment.planFile();
    return Files.exists(file)
        && (Files.notExists(copyFile()) || !Files.isSameFile(file, copyFile()));
  }

  /** Opens the grades under the plan as it is now. Call it with the folder's lock. */
  StoredGrades openGrades() throws IOException {
    return StoredGrades.open(results(), currentPlan(), testList, assignment.findKeyHash());
  }

  private Plan currentPlan() throws IOException {
    boolean hasFacts =
        results().readMetadata().testVersion().isCurrent() && new Facts(results().path()).exist();
    if (hasFacts && hasOwnFile() && appliesHere(PlanFile.readUnchecked(assignment.planFile()))) {
      adoptEditedCopy();
      Plan plan = readUnlessFrozen(assignment.planFile());
      requireSameAssignment(plan);
      if (!results().isReadOnly()) {
        updateCopy(plan);
      }
      return plan;
    }
    return hasFacts ? readUnlessFrozen(copyFile()) : PlanFile.readUnchecked(copyFile());
  }

  /** Otherwise the file has moved on to the next assignment, or to the next version's tests. */
  private boolean appliesHere(Plan plan) throws IOException {
    return plan.writtenFor().isCurrent() && gradedNames().contains(plan.name());
  }

  /** A test that has been renamed since it was graded is no error; see {@link StoredGrades}. */
  private Plan readUnlessFrozen(Path file) throws IOException {
    PlanFile.requireUniqueKeys(file);
    Plan plan = PlanFile.readUnchecked(file);
    for (KitRecord kit : KitRecord.readAll(results().path())) {
      if (plan.tests()
          .map(PlannedTest::name)
          .anyMatch(it -> !testList.has(it) && kit.tests().containsKey(it))) {
        return plan;
      }
    }
    Plan checked = PlanFile.read(file, testList);
    new UnreachablePoints(checked, testList).requireNoHopelessPart();
    return checked;
  }

  /** Says so if the grades do not follow the instructor's file, although that has their name. */
  Optional<String> findDoubt(Plan followed) throws IOException {
    if (!hasOwnFile()) {
      return Optional.empty();
    }
    Plan plan;
    try {
      plan = PlanFile.readUnchecked(assignment.planFile());
    } catch (UsageException e) {
      return Optional.of("note: " + e.getMessage());
    }
    return Optional.of(
            "note: the grades in %s follow %s, for %s, and not %s"
                .formatted(
                    results().path(), copyFile(), followed.writtenFor(), assignment.planFile()))
        .filter(_ -> plan.name().equals(followed.name()) && !plan.equals(followed));
  }

  // ---- The copy

  /** Throws if the plan has been edited too, since nothing tells which of the two should count. */
  void adoptEditedCopy() throws IOException {
    if (results().isInitialized()
        && hasOwnFile()
        && new GraderFiles(results().path()).isEdited(copyFile())) {
      results().locks().run(this::adoptWithLock);
    }
  }

  private void adoptWithLock() throws IOException {
    Path file = assignment.planFile();
    GraderFiles files = new GraderFiles(results().path());
    PlanFile.requireUniqueKeys(copyFile());
    Plan copy = PlanFile.read(copyFile(), testList);
    Plan plan = PlanFile.readUnchecked(file);
    if (!plan.equals(copy)) {
      if (!plan.name().equals(copy.name())
          || !files.hasWritten(copyFile(), PlanFile.format(plan))) {
        throw new UsageException(
            "%s and the grader's copy, %s, have been edited in different ways; copy the one that should count over the other"
                .formatted(file, copyFile()));
      }
      PlanChanges.apply(file, plan, copy);
    }
    if (!results().isReadOnly()) {
      files.record(copyFile());
      results().storePlan(copy);
    }
  }

  /** Call it with the folder's lock. */
  void updateCopy(Plan plan) throws IOException {
    new PlanHistory(assignment).follow(plan);
    Optional<Plan> copy = PlanFile.tryRead(copyFile(), testList);
    if (copy.isPresent() && !copy.get().equals(plan)) {
      System.err.println("the grades now follow these changes to " + assignment.planFile() + ":");
      PlanChanges.describe(copy.get(), plan).forEach(System.err::println);
    }
    if (hasOwnFile()) {
      results().storePlan(plan);
    }
  }

  // ---- Other assignments

  /** There are several if someone has copied in another assignment's results. */
  private List<String> gradedNames() throws IOException {
    return KitRecord.readAll(results().path()).stream()
        .map(KitRecord::assignment)
        .distinct()
        .toList();
  }

  /**
   * Throws if the folder has another assignment's grades. A name alone does not tell, because
   * people start the next plan from a copy of the last. Dropping a part is only a correction.
   */
  void requireSameAssignment(Plan requested) throws IOException {
    if (!results().hasRows()) {
      return;
    }
    List<String> names = gradedNames();
    if (!names.isEmpty() && !names.contains(requested.name())) {
      throw new UsageException(
          "%s has the grades for %s, but %s is the plan for %s; %s"
              .formatted(
                  results().path(),
                  names.getFirst(),
                  assignment.planFile(),
                  requested.name(),
                  advice()));
    }
    Optional<Plan> stored =
        PlanFile.tryRead(copyFile(), testList).filter(it -> it.name().equals(requested.name()));
    if (stored.isPresent()
        && !isCorrectionOf(stored.get(), requested.keepingTests(testList::has))) {
      throw new UsageException(
          "%s has grades for other parts or tests than those in %s; %s. If it is the same assignment, copy %2$s over %s"
              .formatted(results().path(), assignment.planFile(), advice(), copyFile()));
    }
  }

  private String advice() {
    return results().equals(Assignments.resultsOf(assignment.planFile()))
        ? NEW_ASSIGNMENT
        : "for a new assignment, leave out --out or choose another folder";
  }

  private boolean isCorrectionOf(Plan stored, Plan requested) {
    return stored.gradedParts(testList).containsAll(requested.gradedParts(testList))
        && requested.tests().anyMatch(test -> stored.test(test.name()).isPresent());
  }
}
