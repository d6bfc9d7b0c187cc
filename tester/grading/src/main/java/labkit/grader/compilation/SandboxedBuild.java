package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.files.CacheFolder;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;
import labkit.sandbox.SandboxedProgram;
import labkit.sandbox.SandboxedProgram.Result;
import labkit.solution.Build;
import labkit.solution.CompilerErrors;
import labkit.solution.LabTestCheck;
import labkit.solution.UsedSignatures;

/** Builds a submission for one Raft. Javac and the verifier see its code only in the sandbox. */
final class SandboxedBuild extends Build {

  /** A line of {@link LabTestCheck}'s output: a test class, and why it does not compile. */
  private static final Pattern PROBLEM = Pattern.compile("(?m)^([\\w.]+) (.+)$");

  private final KitClasses kit;
  private final Sandbox sandbox;
  private final SandboxedCompiler javac;
  private final Request request;
  private final Path sources;
  private final List<String> untestedLabs = new ArrayList<>();
  private final List<String> codeNotes = new ArrayList<>();

  /**
   * What to build.
   *
   * @param folder the submission's, in the results
   * @param allowed extra classes and members that it may use
   * @param lacksRaft whether only the labs without Raft are expected to compile
   */
  record Request(
      Submission submission,
      RaftImplementation raft,
      Path folder,
      List<String> allowed,
      List<Lab> labs,
      boolean lacksRaft) {}

  /** The submission's files must have been written to {@code sources}. */
  SandboxedBuild(KitClasses kit, Sandbox sandbox, Request request, Path sources) {
    super(KitClasses.classesFolder(request.folder, request.raft), request.labs, List.of());
    this.kit = kit;
    this.sandbox = sandbox;
    this.request = request;
    this.sources = sources;
    javac = new SandboxedCompiler(sandbox);
  }

  /** Why some of the labs cannot be tested, although others can. */
  List<String> untestedLabs() {
    return untestedLabs;
  }

  /** The warnings of the compiler and the verifier. */
  List<String> codeNotes() {
    return codeNotes;
  }

  boolean wasCutShort() {
    return javac.wasCutShort();
  }

  @Override
  protected Optional<String> compile(Set<String> omitted) throws IOException {
    List<Path> givenJars =
        request.lacksRaft ? List.of() : kit.givenJars(request.submission, sources, labs);
    return javac
        .compile(sources, classes, omitted, givenJars)
        .map(errors -> CompilerErrors.summarizeForSolution(errors, Lab.allPackages(kit.project())));
  }

  @Override
  protected Set<String> optionalPackages() {
    return Lab.packagesOf(labs).stream()
        .filter(name -> Files.isDirectory(sources.resolve(name)))
        .collect(Collectors.toSet());
  }

  @Override
  protected void onOmitted(Set<String> omitted, String errors) {
    if (!request.lacksRaft) {
      untestedLabs.add(
          "a compile error prevents testing %s, so those tests fail: %s"
              .formatted(String.join(" and ", omitted), errors));
    }
  }

  @Override
  protected List<String> verify() throws IOException {
    new StoredCode(request.folder)
        .storeSupplied(request.submission, classes); // make instruments them itself
    SandboxedVerifier.Findings findings =
        new SandboxedVerifier(sandbox).verify(classes, request.allowed);
    codeNotes.addAll(javac.warnings());
    codeNotes.addAll(findings.notes());
    return findings.refusals();
  }

  /** Only checks them, because runs use the kit's own classes. They fail if a file is missing. */
  @Override
  protected List<String> compileTests() throws IOException {
    List<Lab> submitted =
        labs.isEmpty()
            ? LabTestCheck.implementedLabs(kit.project(), classes)
            : labs.stream()
                .filter(lab -> Files.isDirectory(classes.resolve(lab.testPackage())))
                .toList();
    List<String> testClasses = submitted.stream().map(Lab::testClass).toList();
    Map<String, String> problems =
        hasUsedSignatures(submitted) ? Map.of() : findCompileErrors(testClasses);
    List<String> messages = LabTestCheck.describeProblems(problems, submitted);
    if (labs.isEmpty() || problems.keySet().containsAll(testClasses)) {
      return messages;
    }
    untestedLabs.addAll(messages);
    return List.of();
  }

  /** False outside a handout, so a course's grades always rest on the compiler. */
  private boolean hasUsedSignatures(List<Lab> submitted) throws IOException {
    Path used = kit.folder().resolve(UsedSignatures.FILE);
    return Files.exists(used)
        && UsedSignatures.areDeclaredIn(
            classes, Files.readAllLines(used), Lab.packagesOf(submitted), kit.testSources());
  }

  /** Maps each test class that does not compile to the reason. */
  private Map<String, String> findCompileErrors(List<String> testClasses) throws IOException {
    Path cache = kit.folder().resolve(".compiled-against");
    Path earlierSuccess = cachedTests(cache, String.join(" ", testClasses));
    if (Files.exists(earlierSuccess)) {
      CacheFolder.markUsed(earlierSuccess);
      return Map.of();
    }
    List<String> arguments = new ArrayList<>(List.of(LabTestCheck.class.getName()));
    arguments.add(kit.testSources().toAbsolutePath().toString());
    arguments.add(classes.toAbsolutePath().toString());
    arguments.addAll(testClasses);
    Result result = SandboxedProgram.runKitClass(sandbox, arguments, kit.testSources(), classes);
    Map<String, String> problems = new LinkedHashMap<>();
    if (result.status() == 0) {
      PROBLEM
          .matcher(result.output())
          .results()
          .forEach(it -> problems.put(it.group(1), it.group(2)));
    } else {
      testClasses.forEach(
          test -> problems.put(test, "the compiler exited with status " + result.status()));
    }
    if (problems.isEmpty()) {
      CacheFolder.write(earlierSuccess, "");
      trim(cache);
    }
    return problems;
  }
}
