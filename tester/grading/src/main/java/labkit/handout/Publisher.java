package labkit.handout;

import static labkit.handout.HandoutRequest.RAFT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import labkit.handout.Course.Supply;
import labkit.handout.git.Remotes;
import labkit.handout.leaks.LeakGate;
import labkit.handout.leaks.LeakGate.Leak;
import labkit.packaging.Archive;
import labkit.solution.SolutionRejectedException;

/**
 * The steps from a request to a zip or a staged update: decide what the course is now, build its
 * handout in a scratch folder, pass that through the {@link LeakGate}, and only then let it out.
 *
 * @param note receives remarks for the instructor
 */
record Publisher(
    ProjectLayout project,
    CoursePlans plans,
    HandoutRequest request,
    Builder builder,
    Consumer<String> note) {

  private static final String RAFT_JAR = RAFT + ".jar";

  /** Writes files. It makes no decision about secrets that the gate does not check. */
  interface Builder {

    /** Writes {@code PACKAGE.jar} into the folder for each package. */
    void compile(Set<String> packages, Path folder) throws IOException, SolutionRejectedException;

    /**
     * Writes a handout with the supplied packages in the folder {@code jars}.
     *
     * @return the scripts that it has left out, because only secret tests play them
     */
    Set<Path> write(Course course, Path jars, Path folder) throws IOException;
  }

  /** A finished handout's course, which now lists its jars, and the gate that it has to pass. */
  private record Built(Course course, LeakGate gate) {}

  CourseUpdate writeZip(HandoutFolder destination) throws IOException, SolutionRejectedException {
    destination.requireNoWork();
    CourseUpdate update = new CourseUpdate(project, plans, request, memory().recall());
    try (Scratch scratch = new Scratch(project.target())) {
      HandoutFolder handout = new HandoutFolder(scratch.resolve("out"), destination.name());
      Path jars = scratch.resolve("jars");
      Built built = build(update, jars, handout.folder());
      requireNoLeak(built.gate, handout.folder());
      handout.seal(update.assignment().labs());
      destination.requireNoWork(); // someone may have saved a file in the meantime
      saveRaft(update, jars);
      destination.replaceWith(handout);
    }
    update.notes().forEach(note);
    return update;
  }

  CourseUpdate update(StudentRepository repository) throws IOException, SolutionRejectedException {
    Remotes remotes = Remotes.ask(repository.git(), note);
    remotes.requireNothingNewer();
    CourseRecord published = repository.readRecord(project, plans, request);
    UndoCheck check =
        new UndoCheck(repository, plans, request, new SeenRevisions(plans.assignments()));
    CourseRecord.Kit kit = check.requireCurrentKit(published);
    Course course =
        published.equals(CourseRecord.EMPTY)
            ? memory().recallFor(repository.folder())
            : published.course();
    CourseUpdate update = new CourseUpdate(project, plans, request, course);
    check.requireCurrentPlan(update);
    check.requireCurrentIntro(course);

    List<String> notes = new ArrayList<>(update.notes());
    try (Scratch scratch = new Scratch(project.target())) {
      Path jars = scratch.resolve("jars");
      Path handout = scratch.resolve("handout");
      keepJars(update, repository, jars);
      Built built = build(update, jars, handout);
      StudentRepository.Change change =
          repository.arrange(
              handout, published, Lab.packagesOf(built.course.labs(project)), notes::add);
      new CourseRecord(kit, built.course, change.packages(), change.kitFiles())
          .writeTo(handout, project);
      requireNoLeak(built.gate, handout);
      remotes.inspectUnpushed((name, contents) ->
          built.gate.inspect(name, contents).ifPresent(leak -> refusePush(leak, repository)));
      for (String test : built.course.withheldTests()) {
        repository
            .firstCommitWith(test)
            .map(commit ->
                "%s is withheld, but students can still read it in commit %s"
                    .formatted(test, commit))
            .ifPresent(notes::add);
      }
      check.allowLaterEdits(update, kit);
      repository.stage(handout, change);
      saveRaft(update, jars);
      memory().remember(built.course, repository.folder());
    }
    notes.forEach(note);
    return update;
  }

  private CourseMemory memory() {
    return new CourseMemory(plans.assignments(), project);
  }

  // ---- Building

  /** Another checkout may lack the sources of a supplied package, but its jar is published. */
  private void keepJars(CourseUpdate update, StudentRepository repository, Path jars)
      throws IOException {
    for (Map.Entry<String, Supply> each : update.course().supplied().entrySet()) {
      boolean isPublished = !each.getValue().jars().isEmpty();
      if (isPublished && !update.packagesToCompile().contains(each.getKey())) {
        Path jar = new ProjectLayout(repository.folder()).givenJar(each.getKey());
        if (!Files.isRegularFile(jar)
            || !each.getValue().jars().contains(LeakGate.checksum(Files.readAllBytes(jar)))) {
          throw new UsageException(
              "REPO: %s is not the jar that make handout published; revert the commit that changed it"
                  .formatted(jar));
        }
        FileTree.copy(jar, jars.resolve(jar.getFileName()));
      }
    }
  }

  private Built build(CourseUpdate update, Path jars, Path handout)
      throws IOException, SolutionRejectedException {
    builder.compile(update.packagesToCompile(), Files.createDirectories(jars));
    if (update.savedRaft().isPresent()) {
      Files.copy(update.savedRaft().get(), jars.resolve(RAFT_JAR));
    }
    Map<String, Supply> supplied = new TreeMap<>();
    for (Map.Entry<String, Supply> each : update.course().supplied().entrySet()) {
      byte[] jar = Files.readAllBytes(jars.resolve(each.getKey() + ".jar"));
      supplied.put(each.getKey(), each.getValue().with(LeakGate.checksum(jar)));
    }
    Course course = update.course().withSupplied(supplied);
    Set<Path> privateScripts = builder.write(course, jars, handout);
    return new Built(
        course,
        CourseSecrets.gateFor(project, course, request, plans.files(course), privateScripts));
  }

  /** Makes the grader supply the Raft that students test with. */
  private void saveRaft(CourseUpdate update, Path jars) throws IOException {
    Supply supply = update.course().supplied().get(RAFT);
    Optional<Path> saved =
        update
            .chosenPlan()
            .filter(plan -> plan.supplies(RAFT))
            .flatMap(ChosenPlan::file)
            .map(Assignments::raftBeside);
    if (supply == null || saved.isEmpty()) {
      return;
    }
    Path jar = jars.resolve(RAFT_JAR);
    if (supply.isReference()) {
      Files.deleteIfExists(saved.get());
    } else if (Files.notExists(saved.get()) || Files.mismatch(saved.get(), jar) >= 0) {
      AtomicFile.write(saved.get(), out -> Files.copy(jar, out));
      note.accept("the grader now supplies this Raft too, from " + saved.get());
    }
  }

  // ---- The gate

  private static void requireNoLeak(LeakGate gate, Path handout) throws IOException {
    List<String> problems = new ArrayList<>();
    for (Path file : FileTree.files(handout)) {
      gate.inspect(Archive.entryName(handout, file), Files.readAllBytes(file))
          .map(leak ->
              "the handout's %s %s; keep that file out of the handout%s"
                  .formatted(leak.file(), leak.problem(), leak.alternative()))
          .ifPresent(problems::add);
    }
    if (!problems.isEmpty()) {
      throw new UsageException(String.join("\n", problems));
    }
  }

  private static void refusePush(Leak leak, StudentRepository repository) {
    throw new UsageException(
        "REPO: a push from %s could send students %s, which %s; drop the unpushed commit, branch or tag that has it, or use a new clone"
            .formatted(repository.folder(), leak.file(), leak.problem()));
  }
}
