package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.UsageException;
import labkit.course.intake.BatchReader;
import labkit.course.intake.Roster.Batch;
import labkit.events.Plurals;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.TestList;

/**
 * The earlier grades in a results folder. All grades in a folder must share one plan, kit and seed
 * key (the secret from which seeds are derived), so these stay fixed when only some submissions are
 * regraded, for example after an appeal.
 *
 * @param owners the students who are about to be graded, by ID
 * @param otherIds the submissions in the folder that are not being regraded and keep their grades
 * @param droppedIds the students who no longer have a submission
 * @param otherBatchIds the students of other batches, who stay unless the plan, kit or key changes
 * @param isLateBatch whether the other submissions were missing, rather than left out on request
 */
record EarlierGrading(
    ResultsFolder resultsFolder,
    Map<String, Owner> owners,
    List<String> otherIds,
    List<String> droppedIds,
    List<String> otherBatchIds,
    boolean isLateBatch) {

  /** For grading some of a batch's submissions, which leaves all other rows alone. */
  static EarlierGrading forSome(ResultsFolder resultsFolder, Batch batch, Collection<String> ids)
      throws IOException {
    Map<String, Owner> owners = new TreeMap<>(batch.owners());
    owners.keySet().retainAll(ids);
    List<String> others = resultsFolder.ids().stream().filter(id -> !ids.contains(id)).toList();
    return new EarlierGrading(
        resultsFolder, owners, others, List.of(), List.of(), /* isLateBatch= */ false);
  }

  /**
   * For grading a whole batch. Students who are missing from it have dropped the course, unless
   * they belong to another batch, or most are missing, as in a batch of late submissions.
   */
  static EarlierGrading forAll(ResultsFolder resultsFolder, Batch batch, Path source)
      throws IOException {
    List<String> before = resultsFolder.ids();
    List<String> missing = before.stream().filter(id -> !batch.owners().containsKey(id)).toList();
    // Students who left and are back count as present.
    Set<String> stored = new Enrollment(resultsFolder).roster().folders().keySet();
    long present = batch.rows().stream().filter(stored::contains).count();
    if (missing.size() <= present) {
      List<String> elsewhere =
          BatchReader.rowsOfOtherBatches(source, resultsFolder.path(), batch, missing);
      List<String> dropped = missing.stream().filter(id -> !elsewhere.contains(id)).toList();
      return new EarlierGrading(
          resultsFolder, batch.owners(), List.of(), dropped, elsewhere, /* isLateBatch= */ false);
    }
    return new EarlierGrading(
        resultsFolder, batch.owners(), missing, List.of(), List.of(), /* isLateBatch= */ true);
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
    boolean keepsOtherBatches = hasSameSettings(plan, current, testList);
    noteJdkUpdate(current);
    DefaultFiles.hideFromGit(resultsFolder.path());
    new ClassOutputs(resultsFolder).hideFromGit(owners.keySet());
    storePlan(plan, requested, requestedFile, current, testList);
    if (isLateBatch) {
      System.err.printf(
          "most students in %s have no submission this time, so their earlier grades stay in the tables: %s%n",
          resultsFolder.path(), String.join(", ", otherIds));
    }
    new Enrollment(resultsFolder).enroll(owners);
    setAside(droppedIds, "they have no submission");

    if (!keepsOtherBatches) {
      setAside(otherBatchIds, "their batch has yet to be graded with the new plan, kit or key");
    }
    return plan;
  }

  private boolean hasSameSettings(Plan plan, Metadata current, TestList testList)
      throws IOException {
    return resultsFolder.tryReadMetadata().filter(current::hasSameKitAndKey).isPresent()
        && PlanFile.tryRead(resultsFolder.planFile(), testList)
            .filter(stored -> stored.hash().equals(plan.hash()))
            .isPresent();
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

  private void setAside(List<String> ids, String reason) throws IOException {
    if (!ids.isEmpty()) {
      Path folder = new Enrollment(resultsFolder).setAside(ids);
      resultsFolder.announce(
          "removed from the tables because %s: %s; their grades are kept in %s"
              .formatted(reason, String.join(", ", ids), folder));
    }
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
   * the user if the two differ. Throws if the other grades used a different kit or key, or are for
   * another assignment.
   */
  private Plan choosePlan(Plan requested, Path requestedFile, Metadata current, TestList testList)
      throws IOException {
    if (!resultsFolder.isInitialized() || otherIds.isEmpty()) {
      return requested;
    }
    Metadata stored = resultsFolder.readMetadata();
    if (!stored.hasSameKitAndKey(current)) {
      throw new UsageException(
          "%s already contains grades for %s that were computed with a different %s; choose another folder with --out"
              .formatted(
                  resultsFolder.path(), describeOthers(), describeDifference(stored, current)));
    }
    Plan plan = resultsFolder.readPlan(testList);
    if (!isSameAssignment(plan, requested, testList)) {
      throw new UsageException(
          "%s already contains grades for %s, from a plan with another name or other tests than %s; for a new assignment, choose another folder with --out, or else regrade the whole class"
              .formatted(resultsFolder.path(), describeOthers(), requestedFile));
    }
    if (!plan.hash().equals(requested.hash())) {
      System.err.println(
          "using %1$s instead of %2$s, because it was already used to grade %3$s; to change the plan for everyone, copy %2$s over %1$s"
              .formatted(resultsFolder.planFile(), requestedFile, describeOthers()));
    }
    // Waivers may change, because each one affects only one student's grade.
    return plan.withAllowancesOf(requested);
  }

  /** A name alone does not tell, because people start the next plan from a copy of the last. */
  private static boolean isSameAssignment(Plan stored, Plan requested, TestList testList) {
    return stored.name().equals(requested.name())
        && stored.gradedParts(testList).equals(requested.gradedParts(testList))
        && requested.tests().anyMatch(test -> stored.test(test.name()).isPresent());
  }

  private static String describeDifference(Metadata stored, Metadata current) {
    if (stored.kitHash().equals(current.kitHash())) {
      return "key";
    }
    return stored.jdk() == null || release(stored).equals(release(current))
        ? "kit"
        : "JDK (%s, not %s)".formatted(stored.jdk(), current.jdk());
  }

  /** The JDK's feature release, such as 25. */
  private static String release(Metadata metadata) {
    return String.valueOf(metadata.jdk()).replaceFirst("\\D.*", "");
  }

  private String describeOthers() {
    int more = otherIds.size() - 1;
    return otherIds.getFirst() + (more == 0 ? "" : " and " + Plurals.of(more, "other", "others"));
  }
}
