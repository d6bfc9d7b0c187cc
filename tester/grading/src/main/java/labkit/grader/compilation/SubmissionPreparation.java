package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.files.FileTree;
import labkit.grader.compilation.SandboxedBuild.Request;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;
import labkit.solution.Build;
import labkit.solution.Build.Rejection;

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
   * Compiles and verifies a submission, and writes its sources and classes to a folder.
   *
   * @param allowed extra classes and members that this submission may use
   * @param labs the labs to test; a lab can be tested as long as its own packages compile
   * @throws InconclusiveException if the machine prevents an outcome
   */
  public Prepared build(Submission submission, Path folder, List<String> allowed, List<Lab> labs)
      throws IOException {
    Set<String> notes = new LinkedHashSet<>(submission.notes());
    Set<String> codeNotes = new LinkedHashSet<>();
    List<String> errors = new ArrayList<>();
    IntakeFile intake;
    if (submission.isRefused()) {
      intake = submission.intake(kit.hash());
    } else {
      List<SandboxedBuild> builds = new ArrayList<>();
      try {
        intake = buildForEachRaft(submission, folder, allowed, labs, builds);
      } finally { // a change to the kit voids the outcome, and explains any exception
        kit.snapshot().requireUnchanged();
      }
      errors.addAll(missingPackages(submission, labs));
      notes.addAll(errors);
      if (lacksRaft(submission)) {
        notes.add(
            "the submission has no raft package, so only its results on the kit's Raft count");
      }
      for (SandboxedBuild build : builds) {
        notes.addAll(build.untestedLabs());
        notes.addAll(build.codeNotes());
        codeNotes.addAll(build.codeNotes());
      }
      if (builds.stream().noneMatch(build -> build.untestedLabs().isEmpty())) {
        errors.addAll(builds.getFirst().untestedLabs());
      }
    }
    AboutFile about = new AboutFile(submission.id(), submission.name(), allowed, truncated(notes));
    return new Prepared(intake, about, errors, truncated(codeNotes));
  }

  /** Stops at the first rejection. Adds each build that it begins to {@code builds}. */
  private IntakeFile buildForEachRaft(
      Submission submission,
      Path folder,
      List<String> allowed,
      List<Lab> labs,
      List<SandboxedBuild> builds)
      throws IOException {
    Files.deleteIfExists(folder.resolve(STAMP));
    new StoredCode(folder).reset(submission);
    for (RaftImplementation raft : rafts) {
      boolean lacksRaft = raft == RaftImplementation.OWN && lacksRaft(submission);
      Request request =
          new Request(kit.onRaft(submission, raft), raft, folder, allowed, labs, lacksRaft);
      Rejection rejection = build(request, builds).orElse(null);
      if (rejection != null) {
        FileTree.delete(folder.resolve("classes"));
        List<String> why = rejection.reasons();
        return switch (rejection.step()) {
          case COMPILE ->
              submission.intake(
                  kit.hash(),
                  Status.NOT_COMPILED,
                  List.of(IntakeFile.COMPILE_ERROR_PREFIX + why.getFirst()));
          case VERIFY -> submission.intake(kit.hash(), Status.REFUSED, truncated(why));
          case COMPILE_TESTS -> submission.intake(kit.hash(), Status.NOT_COMPILED, why);
        };
      }
    }
    if (builds.stream().noneMatch(SandboxedBuild::wasCutShort)) {
      Files.writeString(FileTree.withParents(folder.resolve(STAMP)), "");
    }
    return submission.intake(kit.hash(), Status.GRADED, List.of()); // here, GRADED means runnable
  }

  private Optional<Rejection> build(Request request, List<SandboxedBuild> builds)
      throws IOException {
    Path classes = KitClasses.classesFolder(request.folder(), request.raft());
    FileTree.delete(classes);
    Path scratch = sandbox.newFolder(); // not in the results, because it may hold supplied code
    try {
      Path sources = scratch.resolve("src");
      Submission.write(request.submission().filesToCompile(), sources);
      builds.add(new SandboxedBuild(kit, sandbox, request, Files.createDirectories(sources)));
      if (!request.lacksRaft()) {
        return builds.getLast().run();
      }
      boolean isWorthTrying =
          request.labs().stream().anyMatch(lab -> !lab.packages().contains(RAFT));
      Optional<Rejection> rejection = isWorthTrying ? builds.getLast().run() : Optional.empty();
      Files.createDirectories(classes); // if it is empty, every run on the missing Raft fails
      return rejection.filter(it -> it.step() != Build.Step.COMPILE);
    } finally {
      FileTree.delete(scratch);
    }
  }

  /** Whether the submission can do without a Raft of its own, and does. */
  private boolean lacksRaft(Submission submission) {
    return rafts.containsAll(Set.of(RaftImplementation.OWN, RaftImplementation.GIVEN))
        && !hasPackage(submission, RAFT);
  }

  private static boolean hasPackage(Submission submission, String name) {
    return submission.hasPackage(name) || submission.isSupplied(name);
  }

  /** False if the compiler has crashed or reached a limit, so that it should be tried again. */
  public static boolean isComplete(Path folder) {
    return Files.exists(folder.resolve(STAMP));
  }

  private static List<String> missingPackages(Submission submission, List<Lab> labs) {
    Map<String, List<String>> missing = new LinkedHashMap<>();
    for (Lab lab : labs) {
      if (!hasPackage(submission, lab.testPackage())) {
        missing.computeIfAbsent(lab.testPackage(), _ -> new ArrayList<>()).add(lab.name());
      }
    }
    return missing.entrySet().stream()
        .map(it ->
            "the submission has no %s package, which the tests of %s need"
                .formatted(it.getKey(), String.join(", ", it.getValue())))
        .toList();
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
}
