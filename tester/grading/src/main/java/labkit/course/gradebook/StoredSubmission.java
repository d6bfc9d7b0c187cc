package labkit.course.gradebook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.course.results.ClassResults;
import labkit.course.uploads.LmsFileName;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.GradedCommit;
import labkit.grader.grades.GradedCommit.Basis;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.submissions.Lms;
import org.apache.commons.lang3.StringUtils;

/**
 * A submission in the results folder, with everything that says whose it is.
 *
 * @param result empty if it is missing or damaged, or if grading was interrupted before it could be
 *     replaced
 * @param followsPlan whether the result was computed with the plan as it is now
 * @param upload empty unless an LMS identified the author by a number of its own, which means
 *     nothing in another system
 * @param authors what identifies the students if there is no such number
 * @param doubts reasons why the graded code may not be the student's last
 */
record StoredSubmission(
    String id,
    Optional<SubmissionResult> result,
    boolean followsPlan,
    Optional<LmsFileName> upload,
    List<Author> authors,
    List<String> doubts,
    boolean isFromGit) {

  /**
   * One student.
   *
   * @param name empty if the submission's name is all that is known, and "?" if an LMS left it out
   * @param ids a student number and an email address, or else the submission's ID and its name
   */
  record Author(String name, List<String> ids) {

    /** The submission's name as the student or instructor wrote it. */
    String fileName() {
      return ids.getLast();
    }
  }

  private static final Pattern NUMBERED_ID = Pattern.compile(".*_(\\d+)");

  /** Sorted by ID. */
  static List<StoredSubmission> readAll(ClassResults all, Plan plan) throws IOException {
    Map<String, Optional<SubmissionResult>> results = new TreeMap<>();
    all.results().forEach(result -> results.put(result.id(), Optional.of(result)));
    all.missing().forEach(missing -> results.put(missing.id(), Optional.empty()));
    Map<String, Owner> owners = RosterFile.read(all.resultsFolder()).rows();
    List<StoredSubmission> submissions = new ArrayList<>();
    for (var each : results.entrySet()) {
      String id = each.getKey();
      Path folder = all.resultsFolder().resolve(id);
      Owner owner = owners.getOrDefault(id, new Owner(id, ""));
      // Only a result that was not computed just now can be for other code or another plan.
      Optional<String> files = IntakeFile.read(folder).map(IntakeFile::submissionHash);
      Optional<SubmissionResult> current =
          each.getValue()
              .filter(
                  result -> all.isComputed() || files.equals(Optional.of(result.submissionHash())));
      Optional<AboutFile> about = AboutFile.read(folder);
      submissions.add(
          new StoredSubmission(
              id,
              current,
              current.isPresent() && (all.isComputed() || current.get().follows(plan, folder)),
              numberedUpload(folder, owner),
              authors(folder, owner),
              about.map(StoredSubmission::doubtsIn).orElse(List.of()),
              about.map(AboutFile::commit).isPresent()));
    }
    return submissions;
  }

  private static List<String> doubtsIn(AboutFile about) {
    GradedCommit commit = about.commit();
    return commit != null && commit.basis() == Basis.PROVISIONAL
        ? List.of("the repository has not been collected since its deadline")
        : about.earlierUploadNote().stream().toList();
  }

  private static Optional<LmsFileName> numberedUpload(Path folder, Owner owner) throws IOException {
    List<Student> students = StudentsFile.read(folder).students();
    String recorded = students.isEmpty() ? null : students.getFirst().uploadName();
    if (recorded != null) {
      return LmsFileName.parse(recorded).filter(it -> it.lms() != Lms.BLACKBOARD);
    }
    // Earlier kits stored only the ID NAME_NUMBER. Gradescope's number is not a student's, though.
    Matcher id = NUMBERED_ID.matcher(owner.id());
    String name =
        students.isEmpty()
            ? AboutFile.read(folder).map(AboutFile::name).orElse(owner.id())
            : students.getFirst().name();
    if (!id.matches()
        || name.equals(owner.id())
        || !students.stream().allMatch(it -> it.number().equals(id.group(1)))) {
      return Optional.empty();
    }
    Lms lms = owner.account().startsWith("moodle ") ? Lms.MOODLE : Lms.NONE;
    return Optional.of(LmsFileName.of(lms, owner.id(), name, id.group(1), ""));
  }

  private static List<Author> authors(Path folder, Owner owner) throws IOException {
    List<Student> students = StudentsFile.read(folder).students();
    if (students.isEmpty()) {
      // The folder's name may come from an earlier kit, and now be someone else's username.
      String name = AboutFile.read(folder).map(AboutFile::name).orElse("");
      return List.of(new Author("", ids(owner.id(), name)));
    }
    return students.stream()
        .map(it ->
            new Author(StringUtils.defaultIfEmpty(it.name(), "?"), ids(it.number(), it.email())))
        .toList();
  }

  private static List<String> ids(String... candidates) {
    return Stream.of(candidates).filter(id -> !id.isEmpty()).distinct().toList();
  }
}
