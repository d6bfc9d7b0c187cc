package labkit.grader.compilation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.engine.InconclusiveException;
import labkit.files.FileTree;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;
import labkit.solution.TaskInstrumenter;

/**
 * Compiles submissions and checks that they use only allowed classes. Not thread-safe, and needs
 * exclusive use of its sandbox.
 *
 * @param rafts each submission is built once for each
 */
public record SubmissionPreparation(
    KitClasses kit, Sandbox sandbox, Set<RaftImplementation> rafts) {

  private static final int MAX_MESSAGES = 20;
  private static final String RAFT = "raft";

  /** An empty file that is written last. */
  private static final Path STAMP = Path.of("classes", "stamp");

  private record Job(
      Submission submission,
      Path folder,
      List<String> allowed,
      List<Lab> labs,
      Set<String> notes,
      Set<String> codeNotes,
      Map<RaftImplementation, List<String>> compileErrors,
      SandboxedCompiler javac) {

    boolean hasPackage(String name) {
      return submission.hasPackage(name) || submission.isSupplied(name);
    }
  }

  /**
   * The outcome of compiling and verifying a submission.
   *
   * @param compileErrors why some labs cannot be tested; empty if every lab compiles with at least
   *     one of the Rafts. The notes in {@code about} include these.
   * @param codeNotes the warnings of the compiler and the verifier, which they also include
   */
  public record Prepared(
      IntakeFile intake, AboutFile about, List<String> compileErrors, List<String> codeNotes) {}

  /**
   * Compiles and verifies a submission in its folder, and writes its notes there. The result says
   * whether the submission can be run.
   *
   * @param allowed extra classes and members that this submission may use
   * @param labs the labs to test; a lab can be tested as long as its own packages compile
   */
  public IntakeFile prepare(
      Submission submission, Path folder, List<String> allowed, List<Lab> labs) throws IOException {
    try {
      Prepared prepared = build(submission, folder, allowed, labs);
      prepared.about.write(folder);
      return prepared.intake;
    } catch (InconclusiveException e) {
      return submission.intake(
          kit.hash(), Status.INCOMPLETE, List.of(String.valueOf(e.getMessage())));
    }
  }

  /** The same, but writes only the sources and their classes. */
  public Prepared build(Submission submission, Path folder, List<String> allowed, List<Lab> labs)
      throws IOException {
    Job job =
        new Job(
            submission,
            folder,
            allowed,
            labs,
            new LinkedHashSet<>(submission.notes()),
            new LinkedHashSet<>(),
            new EnumMap<>(RaftImplementation.class),
            new SandboxedCompiler(sandbox));
    IntakeFile intake =
        submission.isRefused()
            ? submission.intake(
                kit.hash(),
                submission.needsReview() ? Status.REVIEW : Status.REFUSED,
                submission.refusals())
            : compileWithUnchangedKit(job);
    Collection<List<String>> errors = job.compileErrors.values();
    return new Prepared(
        intake,
        new AboutFile(submission.id(), submission.name(), allowed, truncated(job.notes)),
        errors.isEmpty() || errors.contains(List.of()) ? List.of() : errors.iterator().next(),
        truncated(job.codeNotes));
  }

  /** A change to the kit voids the outcome, and explains any exception. */
  private IntakeFile compileWithUnchangedKit(Job job) throws IOException {
    try {
      return compileAndVerify(job);
    } finally {
      kit.snapshot().requireUnchanged();
    }
  }

  private IntakeFile compileAndVerify(Job job) throws IOException {
    job.notes.addAll(missingPackages(job));
    Files.deleteIfExists(job.folder.resolve(IntakeFile.NAME)); // stale until this method completes
    Files.deleteIfExists(job.folder.resolve(STAMP));
    new StoredCode(job.folder).reset(job.submission);
    for (RaftImplementation raft : rafts) {
      Optional<IntakeFile> rejection = compileAndVerify(job, raft);
      if (rejection.isPresent()) {
        FileTree.delete(job.folder.resolve("classes"));
        return rejection.get();
      }
    }
    if (!job.javac.wasCutShort()) {
      Files.writeString(FileTree.withParents(job.folder.resolve(STAMP)), "");
    }
    return job.submission.intake(
        kit.hash(), Status.GRADED, List.of()); // here, GRADED means runnable
  }

  /** False if the compiler has crashed or reached a limit, so that it should be tried again. */
  public static boolean isComplete(Path folder) {
    return Files.exists(folder.resolve(STAMP));
  }

  /** Builds against the OWN (student's) or GIVEN (kit's) Raft. Returns the rejection, if any. */
  private Optional<IntakeFile> compileAndVerify(Job job, RaftImplementation raft)
      throws IOException {
    Submission built = kit.onRaft(job.submission, raft);
    Path scratch = sandbox.newFolder(); // not in the results, because it may hold supplied code
    try {
      Path sources = scratch.resolve("src");
      Submission.write(built.filesToCompile(), sources);
      return compileAndVerify(job, raft, Files.createDirectories(sources));
    } finally {
      FileTree.delete(scratch);
    }
  }

  private Optional<IntakeFile> compileAndVerify(Job job, RaftImplementation raft, Path sources)
      throws IOException {
    Path classes = KitClasses.classesFolder(job.folder, raft);
    FileTree.delete(classes);
    List<Path> givenJars = kit.givenJars(sources, job.labs);
    List<String> errors = new ArrayList<>(missingPackages(job));
    job.compileErrors.put(raft, errors);
    LabCompiler compiler =
        new LabCompiler(kit.project(), sandbox, job.javac, job.labs, errors, givenJars);
    if (raft == RaftImplementation.OWN
        && !job.hasPackage(RAFT)
        && rafts.contains(RaftImplementation.GIVEN)) {
      job.notes.add(
          "the submission has no raft package, so only its results on the kit's Raft count");
      if (!compileWithoutRaft(job, sources, classes)) {
        Files.createDirectories(classes); // left empty, so every run on the missing Raft fails
        return Optional.empty();
      }
    } else {
      Optional<String> error = compiler.compile(sources, classes);
      if (error.isPresent()) {
        return rejectIfAny(
            job, Status.NOT_COMPILED, List.of(IntakeFile.COMPILE_ERROR_PREFIX + error.get()));
      }
    }
    job.notes.addAll(errors);
    new StoredCode(job.folder).storeSupplied(kit.onRaft(job.submission, raft), classes);
    SandboxedVerifier.Findings verified =
        new SandboxedVerifier(sandbox).verify(classes, job.allowed);
    job.codeNotes.addAll(job.javac.warnings());
    job.codeNotes.addAll(verified.notes());
    job.notes.addAll(job.codeNotes);
    List<String> problems =
        verified.refusals().isEmpty() ? instrumentExecutorTasks(classes) : verified.refusals();
    if (!problems.isEmpty()) {
      return rejectIfAny(job, Status.REFUSED, truncated(problems));
    }
    List<String> testErrors = compiler.compileTests(kit.testSources(), classes);
    job.notes.addAll(errors);
    return rejectIfAny(job, Status.NOT_COMPILED, testErrors);
  }

  private static List<String> missingPackages(Job job) {
    Map<String, List<String>> missing = new LinkedHashMap<>();
    for (Lab lab : job.labs) {
      if (!job.hasPackage(lab.testPackage())) {
        missing.computeIfAbsent(lab.testPackage(), _ -> new ArrayList<>()).add(lab.name());
      }
    }
    return missing.entrySet().stream()
        .map(it ->
            "the submission has no %s package, which the tests of %s need"
                .formatted(it.getKey(), String.join(", ", it.getValue())))
        .toList();
  }

  /** Compiles the labs that don't use Raft. Returns false if there are none or none compiles. */
  private boolean compileWithoutRaft(Job job, Path sources, Path classes) throws IOException {
    return job.labs.stream().anyMatch(lab -> !lab.packages().contains(RAFT))
        && new LabCompiler(
                kit.project(), sandbox, job.javac, job.labs, new ArrayList<>(), List.of())
            .compile(sources, classes)
            .isEmpty();
  }

  private Optional<IntakeFile> rejectIfAny(Job job, Status status, List<String> why) {
    return why.isEmpty()
        ? Optional.empty()
        : Optional.of(job.submission.intake(kit.hash(), status, why));
  }

  private static List<String> truncated(Collection<String> messages) {
    List<String> all = new ArrayList<>(messages);
    int more = all.size() - MAX_MESSAGES;
    if (more > 0) {
      all.subList(MAX_MESSAGES, all.size()).clear();
      all.add("and %d more".formatted(more));
    }
    return all;
  }

  /**
   * Makes the tasks' exceptions reach the test. Returns an error if a class cannot be rewritten, as
   * when a method is too large for the added calls.
   */
  private static List<String> instrumentExecutorTasks(Path classes) throws IOException {
    try {
      TaskInstrumenter.instrumentFolder(classes, List.of());
      return List.of();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } catch (IllegalArgumentException | IllegalStateException e) {
      return List.of(
          "the submission's classes cannot be instrumented for simulation: " + e.getMessage());
    }
  }
}
