package labkit.course;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.UsageException;
import labkit.events.Plurals;
import labkit.grader.Assignment;
import labkit.grader.Assignments;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.TestList;

/**
 * The earlier grades in a results folder. All of them share one assignment, plan, kit and seed key
 * (the secret from which seeds are derived). Only a run that grades most of the class may change
 * the plan or the kit, and no run removes a row.
 *
 * @param owners the students who are about to be graded, by ID
 * @param otherIds the rows that are not being graded
 * @param isWholeClass whether this run's plan and kit also apply to those rows
 */
record EarlierGrading(
    ResultsFolder resultsFolder,
    Map<String, Owner> owners,
    List<String> otherIds,
    boolean isWholeClass) {
  private static final String NEW_ASSIGNMENT =
      "for a new assignment, move its plan to grading/NAME/plan.json and add --plan NAME";

  /** For grading some of a batch's submissions, which leaves all other rows alone. */
  static EarlierGrading forSome(
      ResultsFolder resultsFolder, Map<String, Owner> batch, Collection<String> ids)
      throws IOException {
    Map<String, Owner> owners = new TreeMap<>(batch);
    owners.keySet().retainAll(ids);
    List<String> others = resultsFolder.ids().stream().filter(id -> !ids.contains(id)).toList();
    return new EarlierGrading(resultsFolder, owners, others, others.isEmpty());
  }

  /** For grading a whole batch, which is taken for late submissions if it lacks most rows. */
  static EarlierGrading forAll(ResultsFolder resultsFolder, Map<String, Owner> batch)
      throws IOException {
    List<String> before = resultsFolder.ids();
    List<String> missing = before.stream().filter(id -> !batch.containsKey(id)).toList();
    return new EarlierGrading(resultsFolder, batch, missing, 2 * missing.size() <= before.size());
  }

  /**
   * Throws if the folder has another assignment's grades. A name alone does not tell, because
   * people start the next plan from a copy of the last. Dropping a part is only a correction.
   */
  static void requireSameAssignment(Assignment assignment, Plan requested, TestList testList)
      throws IOException {
    ResultsFolder results = assignment.results();
    if (!results.hasRows()) {
      return;
    }
    Optional<Plan> stored = PlanFile.tryRead(results.planFile(), testList);
    List<String> names =
        stored.isPresent()
            ? List.of(stored.get().name())
            : results.storedResults().stream().map(it -> it.plan().name()).toList();
    Optional<String> otherName = names.stream().filter(not(requested.name()::equals)).findFirst();
    if (otherName.isPresent()) {
      throw new UsageException(
          "%s has the grades for %s, but %s is the plan for %s; %s"
              .formatted(
                  results.path(),
                  otherName.get(),
                  assignment.planFile(),
                  requested.name(),
                  adviceFor(assignment)));
    }
    if (stored.isPresent() && !isCorrectionOf(stored.get(), requested, testList)) {
      throw new UsageException(
          "%s has grades for other parts or tests than those in %s; %s. If it is the same assignment, copy %2$s over %s"
              .formatted(
                  results.path(),
                  assignment.planFile(),
                  adviceFor(assignment),
                  results.planFile()));
    }
  }

  private static String adviceFor(Assignment assignment) {
    return assignment.results().equals(Assignments.resultsOf(assignment.planFile()))
        ? NEW_ASSIGNMENT
        : "for a new assignment, leave out --out or choose another folder";
  }

  private static boolean isCorrectionOf(Plan stored, Plan requested, TestList testList) {
    return stored.gradedParts(testList).containsAll(requested.gradedParts(testList))
        && requested.tests().anyMatch(test -> stored.test(test.name()).isPresent());
  }

  /**
   * Prepares the folder for grading, and returns the plan to use. Changes nothing if the new grades
   * cannot go beside the others.
   */
  Plan resume(GradingSettings requested, Path requestedFile) throws IOException {
    Metadata current = new Metadata(requested.kit().hash(), requested.seedKey().hash());
    return resume(requested.plan(), requestedFile, current, requested.testList());
  }

  Plan resume(Plan requested, Path requestedFile, Metadata current, TestList testList)
      throws IOException {
    Plan plan = choosePlan(requested, requestedFile, current, testList);
    noteJdkUpdate(current);
    new ClassOutputs(resultsFolder).hideFromGit(owners.keySet());
    storePlan(plan, requested, requestedFile, current, testList);
    RosterFile.enroll(resultsFolder.path(), owners);
    return plan;
  }

  /** Instructors may edit the stored plan, so it is replaced only if no edit would be lost. */
  private void storePlan(
      Plan plan, Plan requested, Path requestedFile, Metadata current, TestList testList)
      throws IOException {
    Path file = resultsFolder.planFile();
    GraderFiles files = new GraderFiles(resultsFolder.path());
    Optional<Plan> stored = PlanFile.tryRead(file, testList);
    if (stored.isPresent() && plan.includes(stored.get())) {
      if (!plan.equals(stored.get())) {
        boolean wasEdited = files.isEdited(file);
        PlanFile.write(file, plan);
        if (!wasEdited) {
          files.record(file);
        }
      }
      if (plan.equals(requested)
          && Files.exists(requestedFile)
          && !Files.isSameFile(file, requestedFile)) {
        files.record(file); // any edits are now in the instructor's own file too
      }
      resultsFolder.writeMetadata(current);
      return;
    }
    if (files.isEdited(file)) {
      throw new UsageException(
          "cannot replace %1$s, because someone has added or edited it; copy it over %2$s to keep the changes, or copy %2$s over it to discard them"
              .formatted(file, requestedFile));
    }
    if (stored.isPresent() && !stored.get().hash().equals(plan.hash())) {
      System.err.println(
          "%s has changed since the last grading run; updating the grader's copy, %s"
              .formatted(requestedFile, file));
      PlanChanges.describe(stored.get(), plan).forEach(System.err::println);
    }
    resultsFolder.initialize(plan, current);
  }

  private void noteJdkUpdate(Metadata current) throws IOException {
    Optional<String> storedJdk =
        resultsFolder
            .tryReadMetadata()
            .filter(stored -> stored.kitHash().equals(current.kitHash()))
            .map(Metadata::jdk);
    if (storedJdk.isPresent() && !storedJdk.get().equals(current.jdk())) {
      resultsFolder.announce(
          "note: the JDK has changed from %s to %s since the last grading run; completed runs still count"
              .formatted(storedJdk.get(), current.jdk()));
    }
  }

  /**
   * Returns the stored plan if other grades depend on it, and otherwise the requested one. Tells
   * the user if the two differ. Throws if the other grades used a different kit, or are for other
   * parts.
   */
  private Plan choosePlan(Plan requested, Path requestedFile, Metadata current, TestList testList)
      throws IOException {
    if (!resultsFolder.isInitialized() || isWholeClass) {
      return requested;
    }
    Metadata stored = resultsFolder.readMetadata();
    if (!stored.kitHash().equals(current.kitHash())) {
      throw new UsageException(
          "%s already contains grades for %s that were computed with a different %s; go back to it, or first grade the whole class again"
              .formatted(
                  resultsFolder.path(), describeOthers(), describeDifference(stored, current)));
    }
    Plan plan = resultsFolder.readPlan(testList);
    if (!plan.gradedParts(testList).equals(requested.gradedParts(testList))) {
      throw new UsageException(
          "%s already contains grades for %s, for more parts than %s has; %s, or else regrade the whole class"
              .formatted(resultsFolder.path(), describeOthers(), requestedFile, NEW_ASSIGNMENT));
    }
    if (!plan.hash().equals(requested.hash())) {
      System.err.println(
          "using %1$s instead of %2$s, because it was already used to grade %3$s; to change the plan for everyone, copy %2$s over %1$s"
              .formatted(resultsFolder.planFile(), requestedFile, describeOthers()));
    }
    // Waivers may change, because each one affects only one student's grade.
    return plan.withAllowancesOf(requested);
  }

  private static String describeDifference(Metadata stored, Metadata current) {
    return stored.jdk() == null || release(stored).equals(release(current))
        ? "kit"
        : "JDK (%s, not %s)".formatted(stored.jdk(), current.jdk());
  }

  /** The JDK's feature release, such as 25. */
  private static String release(Metadata metadata) {
    return String.valueOf(metadata.jdk()).replaceFirst("\\D.*", "");
  }

  private String describeOthers() {
    return Plurals.abbreviate(otherIds, 1);
  }
}
