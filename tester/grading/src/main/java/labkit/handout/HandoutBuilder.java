package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.packaging.Archive;
import labkit.solution.SolutionCompiler;
import labkit.solution.SolutionRejectedException;

/** Builds real handouts for the {@link Publisher}. */
final class HandoutBuilder implements Publisher.Builder {

  private final ProjectLayout project;
  private final Map<String, String> environment;
  private boolean canGrade;

  /** The variables {@code RAFT} and {@code SOLUTION} choose the code that is supplied. */
  HandoutBuilder(ProjectLayout project, Map<String, String> environment) {
    this.project = project;
    this.environment = environment;
  }

  @Override
  public void compile(Set<String> packages, Path folder)
      throws IOException, SolutionRejectedException {
    Path classes = Files.createDirectory(folder.resolve("classes"));
    SolutionCompiler.compilePackages(project, environment, packages, classes);
    for (String name : packages) {
      Archive.write(folder.resolve(name + ".jar"), classes.resolve(name), classes.resolve(name));
    }
  }

  @Override
  public Set<Path> write(Course course, Path jars, Path folder) throws IOException {
    Optional<HandoutGrading> grading = prepareGrading(course);
    canGrade = grading.isPresent();
    Set<Path> privateScripts = new HandoutWriter(project, folder, course).write(jars, grading);
    LabPages.deadLinks(folder).forEach(System.err::println);
    return privateScripts;
  }

  /** Whether the last handout has a working {@code make grade}. */
  boolean canGrade() {
    return canGrade;
  }

  /** A lab that cannot be graded yet, for example for lack of a solution, still gets a handout. */
  private Optional<HandoutGrading> prepareGrading(Course course) {
    try {
      return Optional.of(new HandoutGrading(project, course));
    } catch (UsageException | IOException e) {
      if (course.assignments().size() > 1 || course.newest().plan() != null) {
        throw new UsageException(String.valueOf(e.getMessage()));
      }
      HandoutWriter.printNote("make grade will not work in this handout: " + e.getMessage());
      return Optional.empty();
    }
  }
}
