package labkit.handout;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.ShellWord;
import labkit.files.FileTree;
import labkit.files.HomeFolder;
import labkit.grader.Assignments;
import labkit.packaging.Archive;
import labkit.solution.AllowList;
import labkit.solution.PrivateTests;
import labkit.solution.SolutionRejectedException;

/**
 * {@code make handout}: writes what students receive, as a folder and as a zip. It replaces an
 * earlier handout only if nobody has changed it.
 *
 * <p>Arguments: the output folder, and then the labs to include (such as {@code "3 4"}), the
 * assignment or its plan, the handout's name and its introduction, each of which may be blank or
 * left out. Packages that the labs need from other labs are included precompiled, and so is the
 * Raft implementation in the folder that the variable {@code RAFT} names, if it is set.
 */
public final class HandoutCommand {

  private static final int EXIT_USAGE = 2;

  private HandoutCommand() {}

  public static void main(String[] arguments) {
    ProjectLayout project = ProjectLayout.CURRENT;
    Path out = Path.of(HomeFolder.expand(arguments[0]));
    try {
      Assignments assignments = new Assignments(Path.of(""));
      CoursePlans plans =
          CoursePlans.find(project, assignments, optional(arguments, 2), optional(arguments, 1));
      String name = optional(arguments, 3).orElse(ProjectLayout.HANDOUT_NAME);
      Optional<CourseIntro> intro =
          optional(arguments, 4).map(HomeFolder::expand).map(Path::of).map(CourseIntro::read);
      List<Lab> labs = selectLabs(project, plans.parts());
      run(project, labs, plans, intro, new HandoutFolder(out, name));
      if (plans.chosen().isPresent()) {
        assignments.registerSecrets(plans.chosen().get());
      }
    } catch (UsageException | SolutionRejectedException e) {
      exitWithError(String.valueOf(e.getMessage()).replace("--plan", "PLAN"));
    } catch (IOException e) {
      exitWithError("Cannot write the handout to %s: %s".formatted(out, describe(e)));
    }
  }

  private static Optional<String> optional(String[] arguments, int index) {
    return Stream.of(arguments).skip(index).findFirst().filter(value -> !value.isBlank());
  }

  // Here a part is a lab number, such as 3. A Lab is one test target, such as raft1.
  private static List<Lab> selectLabs(ProjectLayout project, List<String> parts)
      throws IOException {
    List<Lab> all = Lab.all(project);
    String choicesHint =
        all.stream()
            .map(Lab::part)
            .distinct()
            .collect(Collectors.joining(", ", "choose from ", " (put several in quotes)"));
    for (String part : parts) {
      if (all.stream().noneMatch(lab -> lab.part().equals(part))) {
        throw new UsageException("PARTS: unknown lab " + part + "; " + choicesHint);
      }
    }

    return all.stream().filter(lab -> parts.contains(lab.part())).toList();
  }

  private static void run(
      ProjectLayout project,
      List<Lab> chosen,
      CoursePlans plans,
      Optional<CourseIntro> intro,
      HandoutFolder destination)
      throws IOException, SolutionRejectedException {
    requireNoWork(destination);
    try {
      AllowList.read(project); // validate it now, because students get a copy
    } catch (IllegalArgumentException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    SolutionLeaks leaks = new SolutionLeaks(project);
    if (!leaks.errors().isEmpty()) {
      throw new UsageException(String.join("\n", leaks.errors()));
    }
    List<Lab> labs = new PrivateTests(project).publicLabs(chosen);
    if (labs.isEmpty()) {
      throw new UsageException(
          "the handout would have no tests; add %s to build/lab-tests"
              .formatted(chosen.getFirst().testClass().replace('.', '/') + ".java"));
    }
    Optional<HandoutGrading> grading = prepareGrading(project, labs, plans);

    // Build it elsewhere first, so that a failure leaves the previous handout intact.
    HandoutFolder staging =
        new HandoutFolder(
            Files.createTempDirectory(project.target(), "staging-"), destination.name());
    try {
      new HandoutWriter(project, staging.folder(), labs, System.getenv()).write(grading, intro);
      leaks
          .requireNoCopiesIn(staging.folder(), List.copyOf(plans.withheld().keySet()))
          .forEach(HandoutWriter::printNote);
      staging.seal(plans.parts());
      requireNoWork(destination); // someone may have saved a file in the meantime
      destination.replaceWith(staging);
    } finally {
      FileTree.delete(staging.out());
    }
    plans.notes().forEach(HandoutWriter::printNote);
    DeadLinks.find(destination.folder()).forEach(System.err::println);
    if (plans.chosen().isPresent()) {
      System.out.println("The handout follows " + plans.chosen().get() + ".");
    } else if (grading.isPresent()) {
      System.out.println(
          "Students' make grade uses the plan that `%s` writes; PLAN= gives them yours."
              .formatted(grading.get().planCommand()));
    }
    printNextSteps(destination, labs.getFirst());
  }

  /** A lab that cannot be graded yet, for example for lack of a solution, still gets a handout. */
  private static Optional<HandoutGrading> prepareGrading(
      ProjectLayout project, List<Lab> labs, CoursePlans plans) throws IOException {
    try {
      return Optional.of(
          new HandoutGrading(project, labs, plans.chosen(), plans.withheld().keySet()));
    } catch (UsageException | IOException e) {
      if (plans.chosen().isPresent()) {
        throw new UsageException(String.valueOf(e.getMessage()));
      }
      HandoutWriter.printNote("make grade will not work in this handout: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static void requireNoWork(HandoutFolder destination) throws IOException {
    Optional<Path> work = destination.findWork();
    if (work.isPresent()) {
      Path replaced = work.filter(destination.zip()::equals).orElse(destination.folder());
      throw new UsageException(
          "A new handout would delete %s, which may be your work; choose another OUT, or move %s away"
              .formatted(work.get(), work.get().equals(replaced) ? "it" : replaced));
    }
  }

  private static void printNextSteps(HandoutFolder handout, Lab firstLab) throws IOException {
    Path zip = handout.zip();
    int files = Archive.read(zip, _ -> true).size();
    System.out.printf("%s: %d files, %d KB%n", zip, files, Files.size(zip) / 1024);
    System.out.println("To start, run the first test, which fails until you write the code:");
    System.out.println("  cd " + ShellWord.quote(handout.folder().toString()));
    System.out.println("  " + FirstTest.of(firstLab).command());
  }

  private static String describe(IOException problem) {
    return switch (problem) {
      case AccessDeniedException e -> "permission denied for " + e.getFile();
      case FileAlreadyExistsException e -> e.getFile() + " is in the way";
      case FileSystemException e when e.getReason() != null -> e.getReason();
      default -> problem.toString();
    };
  }

  private static void exitWithError(String message) {
    System.err.println(message);
    System.exit(EXIT_USAGE);
  }
}
