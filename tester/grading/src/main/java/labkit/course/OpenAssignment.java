package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.results.ClassResults;
import labkit.course.results.StoredGrades;
import labkit.grader.Assignment;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.TestList;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * An assignment that has been graded, as the commands that take its name or its results see it.
 *
 * @param doubt says why the grades may not follow the instructor's plan
 */
record OpenAssignment(Assignment assignment, StoredGrades grades, Optional<String> doubt) {

  static <T> T call(String typed, ProjectLayout project, IOFunction<OpenAssignment, T> action)
      throws IOException {
    return call(typed, /* key= */ null, project, action);
  }

  /** Holds the folder's lock during an action. {@code key} is null unless the user has named it. */
  static <T> T call(
      String typed, @Nullable Path key, ProjectLayout project, IOFunction<OpenAssignment, T> action)
      throws IOException {
    Assignment assignment = MakeVariables.assignments().findGraded(typed, key);
    AssignmentPlan plan = new AssignmentPlan(assignment, TestList.read(project));
    return assignment
        .results()
        .locks()
        .call(() -> {
          StoredGrades grades = plan.openGrades();
          Optional<String> doubt = plan.findDoubt(grades.plan());
          doubt.ifPresent(System.err::println);
          return action.apply(new OpenAssignment(assignment, grades, doubt));
        });
  }

  ResultsFolder results() {
    return assignment.results();
  }

  /** Throws unless the results have this row. */
  void requireRow(String id) throws IOException {
    if (!results().ids().contains(id)) {
      throw new UsageException(
          "submission %s not found in %s; check its ID in grades.csv, or grade it first"
              .formatted(id, results().path()));
    }
  }

  /** Rewrites the tables and pages once a command has recorded its facts. */
  ClassResults showNewFacts() throws IOException {
    try {
      ClassResults all = grades.current();
      new ClassOutputs(results()).writeReports(all, grades.testList());
      return all;
    } catch (IOException e) {
      throw new IOException(
          e.getMessage() + "; your change counts, and build/grade merge adds it to the tables", e);
    }
  }
}
