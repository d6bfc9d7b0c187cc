package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import org.apache.commons.lang3.StringUtils;

/**
 * Points out what file names cannot settle: whether new files under a known name are really a
 * resubmission, and whether two rows are really two students.
 */
record IdentityNotes(ResultsFolder resultsFolder) {

  private static final int MAX_NOTE_LENGTH = 1_000;

  /** A warning if grading this submission will replace the result of a different one. */
  Optional<String> replacedGrade(Submission submission, Plan plan, String kitHash)
      throws IOException {
    Path folder = resultsFolder.submissionFolder(submission.id());
    SubmissionResult earlier = SubmissionResult.tryRead(folder).orElse(null);
    if (earlier == null) {
      return Optional.empty();
    }
    // Another plan or kit may select other files from the same upload, which changes the hash.
    boolean hasNewSettings =
        !earlier.plan().hash().equals(plan.hash()) || !earlier.kitHash().equals(kitHash);
    boolean isSameSubmission =
        earlier.submissionHash().equals(submission.hash())
            || (hasNewSettings && submission.agreesWith(folder));
    if (isSameSubmission || earlier.status() == Status.INCOMPLETE) {
      return Optional.empty();
    }
    String grade = StringUtils.defaultIfEmpty(earlier.score(), "awaiting review");
    String source = IntakeFile.read(folder).map(it -> ", from " + it.source()).orElse("");
    String reason =
        submission.needsReview()
            ? "the submission now needs review"
            : FileNames.displayPath(submission.origin()) + " holds a different submission";
    return Optional.of(
        PlainText.sanitizeLine(
            "%s: replacing the earlier grade (%s%s), because %s"
                .formatted(submission.id(), grade, source, reason),
            MAX_NOTE_LENGTH));
  }

  /** A note for each set of rows that may be one student's, if it includes one of these IDs. */
  List<String> possibleDuplicates(Collection<String> ids) throws IOException {
    Map<String, Set<String>> bySpelling = new TreeMap<>();
    Map<String, Set<String>> byStudent = new TreeMap<>();
    for (String id : resultsFolder.ids()) {
      bySpelling.computeIfAbsent(id.toLowerCase(Locale.ROOT), _ -> new TreeSet<>()).add(id);
      for (Student student : StudentsFile.read(resultsFolder.submissionFolder(id)).students()) {
        if (student.isIdentified()) {
          String key = student.email().isEmpty() ? student.number() : student.email();
          byStudent.computeIfAbsent(key, _ -> new TreeSet<>()).add(id);
        }
      }
    }
    List<String> notes = new ArrayList<>();
    notes.addAll(describe(bySpelling.values(), ids, "differ only in case"));
    notes.addAll(
        describe(byStudent.values(), ids, "have the same student number or email address"));
    return notes;
  }

  private static List<String> describe(
      Collection<Set<String>> groups, Collection<String> ids, String likeness) {
    return groups.stream()
        .filter(rows -> rows.size() > 1 && !Collections.disjoint(rows, ids))
        .distinct()
        .map(rows ->
            "note: %s %s, but are graded separately; check whether they are the same student"
                .formatted(String.join(" and ", rows), likeness))
        .toList();
  }
}
