package labkit.handout;

import static labkit.handout.HandoutRequest.RAFT;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import labkit.KitVersion;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.handout.Course.Supply;
import labkit.handout.git.KitCheckout;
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
    SeenRevisions seen = new SeenRevisions(plans.assignments());
    CourseRecord.Kit kit = describeKit(published, seen, repository);
    Course course = published.equals(CourseRecord.EMPTY) ? memory().recall() : published.course();
    CourseUpdate update = new CourseUpdate(project, plans, request, course);
    requireCurrentPlans(update, seen, repository);
    requireCurrentIntro(course, repository);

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
      seen.addAll(revisionsHere(update, kit));
      repository.stage(handout, change);
      saveRaft(update, jars);
      memory().remember(built.course);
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

  // ---- Whether this checkout is up to date

  /** Throws if this kit would undo a change that the last update has published. */
  private CourseRecord.Kit describeKit(
      CourseRecord published, SeenRevisions seen, StudentRepository repository) throws IOException {
    KitCheckout checkout = SourceFiles.ofKit(plans.assignments().workingFolder());
    KitCheckout.State state = checkout.state();
    CourseRecord.Kit last = published.kit();
    if (last == null) {
      return new CourseRecord.Kit(KitVersion.number(), Revision.after(null, state.hash()), state);
    }
    Optional<String> missing =
        Version.parse(last.version()).compareTo(Version.parse(KitVersion.number())) > 0
            ? Optional.of("version %s of the kit".formatted(last.version()))
            : checkout.findMissing(last.state(), seen.contains(last.revision()));
    boolean hasGoneBack = // by git stash, say, whereas git revert makes a new commit
        !state.hash().equals(last.state().hash())
            && Objects.equals(state.commit(), last.state().commit())
            && repository.hasEverHad(state.hash());
    if (hasGoneBack) {
      missing = missing.or(() -> Optional.of("the latest change to the kit"));
    }
    if (missing.isPresent() && !request.isOverriding(HandoutRequest.KIT)) {
      throw new UsageException(
          "REPO: this checkout lacks %s, which students already have; get it from %s, or add OVERRIDE=kit to replace it"
              .formatted(missing.get(), repository.lastPublisher()));
    }
    // The same files need no new record, unless they have been committed since.
    boolean isSame =
        state.hash().equals(last.state().hash())
            && state.edits().size() >= last.state().edits().size();
    return isSame
        ? last
        : new CourseRecord.Kit(
            KitVersion.number(), Revision.after(last.revision(), state.hash()), state);
  }

  private void requireCurrentPlans(
      CourseUpdate update, SeenRevisions seen, StudentRepository repository) throws IOException {
    PublishedPlan next = update.assignment().plan();
    if (next == null || request.isOverriding(HandoutRequest.PLAN)) {
      return;
    }
    for (PublishedPlan old : update.replacedPlans()) {
      boolean hasHadIt = seen.contains(old.revision()) || plans.has(old.revision());
      if (!hasHadIt || repository.hasEverHad(next.revision().hash())) {
        throw new UsageException(
            "REPO: %s may be older than the plan that students have; copy %s from %s, or add OVERRIDE=plan to replace it"
                .formatted(next.file(), old.file(), repository.publisherOf(old.revision())));
      }
    }
  }

  private void requireCurrentIntro(Course published, StudentRepository repository)
      throws IOException {
    Optional<String> intro = request.intro().map(CourseIntro::markdown);
    if (intro.isPresent()
        && published.intro() != null
        && !intro.get().equals(published.intro())
        && !request.isOverriding(HandoutRequest.INTRO)
        && repository.hasEverHad(CourseRecord.quote(intro.get()))) {
      throw new UsageException(
          "INTRO: students have had this introduction, and then got a newer one; leave out INTRO to keep that, or add OVERRIDE=intro to go back");
    }
  }

  /** A plan that came from the repository does not count, because no file here descends from it. */
  private List<Revision> revisionsHere(CourseUpdate update, CourseRecord.Kit kit) {
    List<Revision> revisions = new ArrayList<>(List.of(kit.revision()));
    boolean isPlanHere = update.chosenPlan().flatMap(ChosenPlan::file).isPresent();
    for (Assignment assignment : update.course().assignments()) {
      PublishedPlan plan = assignment.plan();
      if (plan != null
          && (plans.has(plan.revision())
              || (isPlanHere && assignment.equals(update.assignment())))) {
        revisions.add(plan.revision());
      }
    }
    return revisions;
  }
}
