package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import labkit.ClassList;
import labkit.ProjectLayout;
import labkit.SolutionSource;
import labkit.UserCode;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.Submission;

/**
 * Records which classes came precompiled, as the build for a replay does. A failure's report can
 * then quote lines that the student has written.
 */
final class ClassOrigins {

  private static final String RAFT = "raft";

  private ClassOrigins() {}

  static void write(
      ProjectLayout handout, Submission submission, Path folder, RaftImplementation raft)
      throws IOException {
    Predicate<String> isGiven =
        name ->
            Files.exists(handout.givenJar(name))
                && (!submission.hasPackage(name)
                    || (name.equals(RAFT) && raft == RaftImplementation.GIVEN));
    Path classes = KitClasses.classesFolder(folder, raft);
    List<String> all = ClassList.namesIn(classes);
    List<String> given =
        all.stream().filter(name -> isGiven.test(Path.of(name).getName(0).toString())).toList();
    ClassList.PRECOMPILED.write(classes, given);
    ClassList.SOLUTION.write(classes, all.stream().filter(name -> !given.contains(name)).toList());
    for (Map.Entry<String, byte[]> file : submission.files().entrySet()) {
      SolutionSource.copy(Path.of(file.getKey()), file.getValue(), classes);
    }
    if (isGiven.test(RAFT)) {
      Files.writeString(
          classes.resolve(UserCode.RAFT_JAR_RESOURCE), handout.givenJar(RAFT).toString());
    }
  }
}
