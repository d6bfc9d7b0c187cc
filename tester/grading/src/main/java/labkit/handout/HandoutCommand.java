package labkit.handout;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
import org.apache.commons.lang3.StringUtils;

/**
 * {@code make handout}: writes what students receive, either as a folder and a zip or as an update
 * to a {@link StudentRepository}. It replaces an earlier folder only if nobody has changed it.
 *
 * <p>Arguments: the output folder, the labs to include (such as {@code "3 4"}), the assignment or
 * its plan, the handout's name, its introduction and the repository, each of which may be blank or
 * left out. Packages that the labs need from other labs are included precompiled, and so is the
 * Raft implementation in the folder that the variable {@code RAFT} names, if it is set.
 */
public final class HandoutCommand {

  private static final int EXIT_USAGE = 2;

  private final ProjectLayout project = ProjectLayout.CURRENT;
  private final Assignments assignments = new Assignments(Path.of(""));
  private final CoursePlans plans;
  private final Optional<CourseIntro> intro;
  private final SolutionLeaks leaks;
  private final List<Lab> labs;
  private final Optional<HandoutGrading> grading;

  public static void main(String[] arguments) {
    Optional<Path> out = optionalPath(arguments, 0);
    Optional<String> parts = optional(arguments, 1);
    Optional<String> plan = optional(arguments, 2);
    Optional<String> name = optional(arguments, 3);
    Optional<Path> intro = optionalPath(arguments, 4);
    Optional<Path> clone = optionalPath(arguments, 5);
    Path destination =
        clone.or(() -> out).orElse(ProjectLayout.CURRENT.target().resolve("handout"));
    try {
      if (clone.isEmpty()) {
        HandoutFolder folder =
            new HandoutFolder(destination, name.orElse(ProjectLayout.HANDOUT_NAME));
        requireNoWork(folder);
        new HandoutCommand(plan, parts, intro, List.of()).writeTo(folder);
      } else if (out.isPresent() || name.isPresent()) {
        throw new UsageException("REPO writes no zip, so leave out OUT and NAME");
      } else {
        StudentRepository repository = new StudentRepository(destination);
        HandoutManifest previous = repository.previous();
        // Otherwise, publishing a fix could release the next lab.
        if (plan.isEmpty() && parts.isEmpty() && !previous.parts().isEmpty()) {
          plan = Optional.ofNullable(previous.plan());
          parts = Optional.of(String.join(" ", previous.parts()));
        }
        new HandoutCommand(plan, parts, intro, previous.labs()).update(repository);
      }
    } catch (UsageException | SolutionRejectedException e) {
      exitWithError(String.valueOf(e.getMessage()).replace("--plan", "PLAN"));
    } catch (IOException e) {
      exitWithError("Cannot write the handout to %s: %s".formatted(destination, describe(e)));
    }
  }

  /** The handout keeps the {@code earlierParts}, because students have code and tests for them. */
  private HandoutCommand(
      Optional<String> plan,
      Optional<String> parts,
      Optional<Path> introFile,
      List<String> earlierParts)
      throws IOException {
    plans = CoursePlans.find(project, assignments, plan, parts);
    intro = introFile.map(CourseIntro::read);
    List<Lab> chosen = selectLabs(project, plans.parts());
    AllowList.read(project); // validate it now, because students get a copy
    leaks = new SolutionLeaks(project);
    if (!leaks.errors().isEmpty()) {
      throw new UsageException(String.join("\n", leaks.errors()));
    }
    labs =
        new PrivateTests(project)
            .publicLabs(
                Lab.all(project).stream()
                    .filter(lab ->
                        plans.parts().contains(lab.part()) || earlierParts.contains(lab.part()))
                    .toList());
    if (labs.stream().noneMatch(lab -> plans.parts().contains(lab.part()))) {
      throw new UsageException(
          "the handout would have no tests; add %s to build/lab-tests"
              .formatted(chosen.getFirst().testClass().replace('.', '/') + ".java"));
    }
    grading = prepareGrading(project, labs, plans);
  }

  private static Optional<Path> optionalPath(String[] arguments, int index) {
    return optional(arguments, index).map(HomeFolder::expand).map(Path::of);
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

  private void writeTo(HandoutFolder destination) throws IOException, SolutionRejectedException {
    HandoutFolder staging = newStagingFolder(destination.name());
    try {
      build(staging.folder(), Set.of());
      staging.seal(plans.parts());
      requireNoWork(destination); // someone may have saved a file in the meantime
      destination.replaceWith(staging);
    } finally {
      FileTree.delete(staging.out());
    }
    finish();
    printNextSteps(destination, labs.getFirst());
  }

  private void update(StudentRepository repository) throws IOException, SolutionRejectedException {
    List<String> notes = new ArrayList<>(repository.checkHistory(leaks, withheldTests()));
    Set<String> alsoPrecompiled = new TreeSet<>(); // although students write them
    List<Path> unchanged = new ArrayList<>();
    for (String name : Lab.packagesOf(labs)) {
      if (Lab.precompiledPackages(labs).contains(name)) {
        continue;
      }
      Path jar = project.givenJar(name);
      if (repository.hasPublished(jar)) { // some students may still depend on it
        alsoPrecompiled.add(name);
        if (!isSupplied(name)) {
          unchanged.add(jar);
        }
      } else if (isSupplied(name)) {
        alsoPrecompiled.add(name);
        notes.add(
            "%s is a compiled solution, so push only after the students' own is due"
                .formatted(jar));
      }
    }
    // An earlier assignment's page has the points and deadlines of its own plan.
    grading.ifPresent(
        it -> it.ungradedLabNumbers().forEach(lab -> unchanged.add(LabPages.pageOf(lab))));

    HandoutFolder staging = newStagingFolder(ProjectLayout.HANDOUT_NAME);
    try {
      build(staging.folder(), alsoPrecompiled);
      for (Path file : unchanged) {
        repository.keepPublishedVersion(staging.folder(), file);
      }
      notes.addAll(repository.stage(staging.folder(), plans, Lab.packagesOf(labs)));
    } finally {
      FileTree.delete(staging.out());
    }
    notes.forEach(HandoutWriter::printNote);
    finish();
    printNextSteps(repository);
  }

  /** Whether the instructor has asked for a package of an earlier lab to be given precompiled. */
  private boolean isSupplied(String packageName) {
    List<Lab> chosen = labs.stream().filter(lab -> plans.parts().contains(lab.part())).toList();
    return (packageName.equals("raft") && StringUtils.isNotBlank(System.getenv("RAFT")))
        || (Lab.precompiledPackages(chosen).contains(packageName)
            && grading.filter(it -> it.isGiven(packageName)).isPresent());
  }

  /** A handout is built elsewhere first, so that a failure leaves the previous one intact. */
  private HandoutFolder newStagingFolder(String name) throws IOException {
    return new HandoutFolder(Files.createTempDirectory(project.target(), "staging-"), name);
  }

  private void build(Path folder, Set<String> alsoPrecompiled)
      throws IOException, SolutionRejectedException {
    new HandoutWriter(project, folder, labs, alsoPrecompiled, System.getenv())
        .write(grading, intro);
    leaks.requireNoCopiesIn(folder, withheldTests()).forEach(HandoutWriter::printNote);
    plans.notes().forEach(HandoutWriter::printNote);
    LabPages.deadLinks(folder).forEach(System.err::println);
  }

  private List<String> withheldTests() {
    return List.copyOf(plans.withheld().keySet());
  }

  private void finish() throws IOException {
    if (plans.chosen().isPresent()) {
      assignments.registerSecrets(plans.chosen().get());
      System.out.println("The handout follows " + plans.chosen().get() + ".");
    } else if (grading.isPresent()) {
      System.out.println(
          "Students' make grade uses the plan that `%s` writes; PLAN= gives them yours."
              .formatted(grading.get().planCommand()));
    }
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
    for (Path folder : List.of(destination.out(), destination.folder())) {
      if (Files.exists(folder.resolve(HandoutManifest.PATH))) {
        throw new UsageException(
            "%s is a clone of the students' repository; update it with REPO instead of OUT"
                .formatted(folder));
      }
    }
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

  private static void printNextSteps(StudentRepository repository) throws IOException {
    String change = repository.summarizeChange();
    if (change.isEmpty()) {
      System.out.println(repository.folder() + " is already up to date.");
      return;
    }
    System.out.printf("Staged in %s: %s%n", repository.folder(), change);
    System.out.println("Review the change, and then publish it:");
    System.out.println("  cd " + ShellWord.quote(repository.folder().toString()));
    System.out.println("  git diff --cached");
    System.out.println("  git commit && git push");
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
