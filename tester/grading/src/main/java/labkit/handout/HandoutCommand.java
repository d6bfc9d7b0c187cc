package labkit.handout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.ShellWord;
import labkit.events.Plurals;
import labkit.files.HomeFolder;
import labkit.grader.Assignments;
import labkit.packaging.Archive;
import labkit.solution.AllowList;
import labkit.solution.SolutionRejectedException;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * {@code make handout}: writes what students receive, either as a folder and a zip or as an update
 * to a {@link StudentRepository}. It replaces an earlier folder only if nobody has changed it.
 *
 * <p>Its arguments are the values of {@code OUT}, {@code PARTS}, {@code PLAN}, {@code NAME}, {@code
 * INTRO}, {@code REPO} and {@code OVERRIDE}, each of which may be blank or left out.
 */
public final class HandoutCommand {

  private static final int EXIT_USAGE = 2;

  private final ProjectLayout project = ProjectLayout.CURRENT;
  private final Assignments assignments = new Assignments(Path.of(""));
  private final HandoutBuilder builder;
  private final Publisher publisher;

  public static void main(String[] arguments) {
    Optional<Path> out = optionalPath(arguments, 0);
    Optional<String> name = optional(arguments, 3);
    Optional<Path> clone = optionalPath(arguments, 5);
    Path destination =
        clone.or(() -> out).orElse(ProjectLayout.CURRENT.target().resolve("handout"));
    try {
      if (clone.isPresent() && (out.isPresent() || name.isPresent())) {
        throw new UsageException("REPO writes no zip, so leave out OUT and NAME");
      }
      HandoutRequest request =
          new HandoutRequest(
              optional(arguments, 2),
              optionalWords(arguments, 1),
              optionalPath(arguments, 4).map(CourseIntro::read),
              new TreeSet<>(optionalWords(arguments, 6).orElse(List.of())),
              System.getenv());
      if (clone.isPresent()) {
        new HandoutCommand(request).update(destination);
      } else {
        HandoutFolder folder =
            new HandoutFolder(destination, name.orElse(ProjectLayout.HANDOUT_NAME));
        new HandoutCommand(request).writeZip(folder);
      }
    } catch (UsageException | SolutionRejectedException e) {
      exitWithError(String.valueOf(e.getMessage()).replace("--plan", "PLAN"));
    } catch (IOException e) {
      exitWithError("Cannot write the handout to %s: %s".formatted(destination, describe(e)));
    } catch (UncheckedIOException e) {
      exitWithError(
          "Cannot write the handout to %s: %s".formatted(destination, describe(e.getCause())));
    }
  }

  private HandoutCommand(HandoutRequest request) throws IOException {
    AllowList.read(project); // validate it now, because students get a copy
    new DoubtfulFiles(project).requireNone();
    builder = new HandoutBuilder(project, request.environment());
    CoursePlans plans = new CoursePlans(project, assignments);
    publisher = new Publisher(project, plans, request, builder, HandoutWriter::printNote);
  }

  private static Optional<Path> optionalPath(String[] arguments, int index) {
    return optional(arguments, index).map(HomeFolder::expand).map(Path::of);
  }

  private static Optional<List<String>> optionalWords(String[] arguments, int index) {
    return optional(arguments, index).map(words -> List.of(StringUtils.split(words)));
  }

  private static Optional<String> optional(String[] arguments, int index) {
    return Stream.of(arguments).skip(index).findFirst().filter(value -> !value.isBlank());
  }

  private void writeZip(HandoutFolder handout) throws IOException, SolutionRejectedException {
    CourseUpdate update = publisher.writeZip(handout);
    finish(update);
    Path zip = handout.zip();
    int files = Archive.read(zip, _ -> true).size();
    System.out.printf("%s: %d files, %d KB%n", zip, files, Files.size(zip) / 1024);
    System.out.println("To start, run the first test, which fails until you write the code:");
    System.out.println("  cd " + ShellWord.quote(handout.folder().toString()));
    System.out.println("  " + FirstTest.of(update.course().labs(project).getFirst()).command());
  }

  private void update(Path clone) throws IOException, SolutionRejectedException {
    try (StudentRepository repository = new StudentRepository(clone)) {
      CourseUpdate update = publisher.update(repository);
      finish(update);
      System.out.println(summarize(update.course()));
      String change = repository.summarizeChange();
      if (change.isEmpty()) {
        System.out.println(clone + " is already up to date.");
        return;
      }
      System.out.printf("Staged in %s: %s%n", clone, change);
      System.out.println("Review the change, and then publish it:");
      System.out.println("  cd " + ShellWord.quote(clone.toString()));
      System.out.println("  git diff --cached");
      System.out.println("  git commit && git push");
    }
  }

  private void finish(CourseUpdate update) throws IOException {
    Optional<ChosenPlan> plan = update.chosenPlan();
    Optional<Path> file = plan.flatMap(ChosenPlan::file);
    if (file.isPresent()) {
      assignments.registerSecrets(file.get());
      System.out.println("The handout follows " + file.get() + ".");
    } else if (plan.isPresent()) {
      System.out.println("The handout follows " + plan.get().name() + ", as it was published.");
    } else if (builder.canGrade()) {
      List<String> graded = update.assignment().graded();
      Set<String> earlier = Lab.precompiledPackages(Course.targetsOf(graded, project));
      earlier.retainAll(update.course().supplied().keySet());
      System.out.printf(
          "Students' make grade uses the plan that `build/grade plan --labs %s%s` writes; PLAN= gives them yours.%n",
          String.join(",", graded), earlier.isEmpty() ? "" : " --given");
    }
  }

  /** What a push would give away, which the staged files make hard to see. */
  private String summarize(Course course) throws IOException {
    Set<String> supplied = new TreeSet<>();
    for (String name : course.supplied().keySet()) {
      supplied.add(Lab.numberOwning(name, Lab.all(project)));
    }
    int withheld = course.withheldTests().size();
    return "Students write %s, and get %s compiled.%s"
        .formatted(
            listLabs(course.labNumbers()),
            supplied.isEmpty() ? "no lab" : listLabs(supplied),
            withheld == 0
                ? ""
                : " The course withholds %s.".formatted(Plurals.of(withheld, "test", "tests")));
  }

  private static String listLabs(Set<String> labs) {
    return Plurals.list(labs.stream().map(LabTexts::displayName).toList());
  }

  private static String describe(@Nullable IOException problem) {
    return switch (problem) {
      case AccessDeniedException e -> "permission denied for " + e.getFile();
      case FileAlreadyExistsException e -> e.getFile() + " is in the way";
      case FileSystemException e when e.getReason() != null -> e.getReason();
      case null, default -> String.valueOf(problem);
    };
  }

  private static void exitWithError(String message) {
    System.err.println(message);
    System.exit(EXIT_USAGE);
  }
}
