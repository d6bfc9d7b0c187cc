package labkit.course;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.Assignment;
import labkit.grader.GradingSettings;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import org.apache.commons.io.function.IOSupplier;

/** Prepares an assignment's results folder for new facts about some students. */
record Enrollment(Assignment assignment, GradingSettings requested) {

  /**
   * Holds the folder's lock during an action. Refuses a person's own folder before adding to it.
   */
  <T> T withLock(IOSupplier<List<String>> ids, IOSupplier<T> action) throws IOException {
    ResultsFolder results = assignment.results();
    if (!FileTree.entries(results.path()).isEmpty() && !results.locks().haveBeenUsed()) {
      new EditGuard(results).requireUsable(ids.get());
    }
    MakeVariables.assignments().hideFromGit(results.path());
    return results.locks().call(action);
  }

  /**
   * Records the plan, the kit and the students, and returns the settings with the seeds that apply
   * in the folder. Changes nothing if it throws a {@link UsageException}.
   *
   * @param ids the rows that the command may change
   * @param writesReports false for a job that leaves the tables and pages to a later command
   */
  GradingSettings enroll(Map<String, Owner> owners, List<String> ids, boolean writesReports)
      throws IOException {
    ResultsFolder results = assignment.results();
    Plan plan = requested.plan();
    AssignmentPlan planFiles = new AssignmentPlan(assignment, requested.testList());
    // Another command may have begun to use the folder since the settings were read.
    planFiles.requireSameAssignment(plan);
    assignment.openKey();
    // Only these submissions' journals, because a batch system runs many graders at once.
    for (String id : ids) {
      results.requireSupportedRuns(id);
    }
    if (writesReports) {
      new EditGuard(results).checkReportsAnd(ids);
    } else {
      new EditGuard(results).checkRows(ids);
    }
    KitRecord kit = requested.calculator().kit();
    noteJdkUpdate(kit);
    new ClassOutputs(results).hideFromGit(ids);
    kit.addTo(results.path());
    planFiles.updateCopy(plan);
    results.writeMetadata(new Metadata(kit.kitHash(), kit.keyHash()));
    RosterFile.enroll(results.path(), owners);
    return requested.withKey(assignment.attach(MakeVariables.assignments()));
  }

  private void noteJdkUpdate(KitRecord kit) throws IOException {
    Optional<String> earlier =
        assignment
            .results()
            .tryReadMetadata()
            .filter(stored -> stored.kitHash().equals(kit.kitHash()))
            .map(Metadata::jdk)
            .filter(jdk -> !jdk.equals(Runtime.version().toString()));
    if (earlier.isPresent()) {
      assignment
          .results()
          .announce(
              "note: the JDK has changed from %s to %s since the last grading run; completed runs still count"
                  .formatted(earlier.get(), Runtime.version()));
    }
  }
}
