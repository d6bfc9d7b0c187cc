package labkit.solution;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.CacheFolder;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.files.Sha256;
import labkit.usercode.ClassList;

/**
 * Runs a {@link Build} of a solution and a lab's tests in this JVM, into a cached folder. The key
 * is a fingerprint of all inputs. Only recently used folders are kept.
 *
 * <p>The folder is created before the classes, so that a JVM can boot with it on its class path
 * while compilation is still running.
 */
public final class SolutionBuild {

  /** Remarks for the user, printed again on reuse. */
  private static final String NOTES_FILE = "notes";

  /** Holds the last warning that grading would refuse the solution; empty if there was none. */
  private static final String LAST_WARNING_FILE = "told";

  private final Spec spec;
  private final BuildRequest request;
  private final SolutionSources sources;
  private final Path cacheFolder;
  private final Path classFolder;
  private final boolean isCached;

  /** The cache entry: a file named after the fingerprint that contains the class folder's name. */
  private final Path indexFile;

  /**
   * What to build, kept for rebuilding.
   *
   * @param lab decides which of the solution's packages are compiled
   * @param tested the labs whose tests are compiled
   */
  private record Spec(Map<String, String> variables, Lab lab, List<Lab> tested, Path cacheFolder) {}

  /** Uses the requested class folder if there is one, and otherwise a cached or new one. */
  private SolutionBuild(Spec spec, Optional<Path> requestedFolder)
      throws SolutionRejectedException, IOException {
    this.spec = spec;
    request = BuildRequest.forLab(spec.lab, spec.variables);
    sources = SolutionSources.of(request).withoutOtherLabs(spec.lab.otherPackages());
    cacheFolder = CacheFolder.create(spec.cacheFolder);
    indexFile = cacheFolder.resolve(fingerprint());
    Optional<Path> cached = requestedFolder.isPresent() ? Optional.empty() : cachedFolder();
    isCached = cached.isPresent();
    Optional<Path> known = cached.or(() -> requestedFolder);
    classFolder = known.isPresent() ? known.get() : newFolder();
  }

  /**
   * Prepares a build without compiling yet. Other labs' packages are skipped and need not compile.
   *
   * @param variables make variables; SOLUTION, RAFT and LIBS choose what is compiled
   */
  public static SolutionBuild of(Map<String, String> variables, Lab lab, Path cacheFolder)
      throws SolutionRejectedException, IOException {
    return new SolutionBuild(new Spec(variables, lab, List.of(lab), cacheFolder), Optional.empty());
  }

  /** The same for all labs at once, since an editor may run any of their tests in one JVM. */
  public static SolutionBuild ofAllLabs(Map<String, String> variables, ProjectLayout project)
      throws SolutionRejectedException, IOException {
    List<Lab> labs = Lab.all(project);
    Lab all =
        new Lab(
            project, "all", "", labs.getFirst().testClass(), Lab.packagesOf(labs), Set.of(), "");
    List<Lab> tested = new ArrayList<>(labs);
    labs.forEach(lab -> lab.withScriptTestClass().ifPresent(tested::add));
    Path folder = project.target().resolve("editor");
    return new SolutionBuild(new Spec(variables, all, tested, folder), Optional.empty());
  }

  /** Prepares to rebuild the current sources into a new folder. */
  public SolutionBuild inNewFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(spec, Optional.of(newFolder()));
  }

  /** Prepares to rebuild the current sources into this build's folder. */
  public SolutionBuild inSameFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(spec, Optional.of(classFolder));
  }

  private Path newFolder() throws IOException {
    Path created = Files.createTempDirectory(cacheFolder.toAbsolutePath(), "classes-");
    return cacheFolder.resolve(created.getFileName());
  }

  private Optional<Path> cachedFolder() {
    return CacheFolder.read(indexFile)
        .filter(name -> name.matches("classes-\\d+"))
        .map(cacheFolder::resolve)
        .filter(CacheFolder::isIntact);
  }

  /** The class folder, followed by the solution's libraries. */
  public List<Path> classPath() {
    return Stream.concat(Stream.of(classFolder), request.libraries().stream()).toList();
  }

  /** Compiles unless the classes are cached. Prints notes and compile errors. */
  public void compile() throws SolutionRejectedException, IOException {
    sources.notes().forEach(System.err::println);
    if (isCached) {
      CacheFolder.markUsed(indexFile);
      CacheFolder.markUsed(classFolder);
    } else {
      compileFromScratch();
      Build.trim(cacheFolder);
    }
    Files.readAllLines(classFolder.resolve(NOTES_FILE)).forEach(System.err::println);
  }

  private String fingerprint() throws IOException {
    return fingerprint(suppliedAdaptations().orElse(""), sources.paths());
  }

  private Optional<String> suppliedAdaptations() {
    return CacheFolder.read(GivenPackages.suppliedAdaptations(request.solution()))
        .or(() ->
            Adaptations.ofEarlierPlans(request.project(), spec.tested)
                .map(Adaptations::toResource));
  }

  /** Hashes the JDK, the tests, flags and jars, besides the arguments. */
  private String fingerprint(String text, Collection<Path> solutionFiles) throws IOException {
    Sha256 hash = new Sha256().add(spec.lab.testClass() + text + "\0");
    hash.add(Runtime.version() + "\0");
    Compilation.FLAGS.forEach(flag -> hash.add(flag + "\0"));
    List<Path> files = new ArrayList<>(solutionFiles);
    // All of them, because an edited test may use a helper of the student's.
    for (Path tests : request.project().testSourceRoots()) {
      SourceFolder.read(tests).files().forEach(file -> files.add(tests.resolve(file)));
    }
    for (Path file : files) {
      hash.addFile(file.toString(), Files.readAllBytes(file));
    }
    List<Path> jars = new ArrayList<>(request.libraries());
    jars.addAll(request.precompiledJars());
    jars.add(KitJar.path());
    for (Path jar : jars) {
      hash.add(jar + "\0" + FileChecksum.of(jar) + "\0");
    }
    return Build.cacheKey(hash);
  }

  private void compileFromScratch() throws SolutionRejectedException, IOException {
    boolean isDone = false;
    Files.createDirectories(classFolder);
    try {
      List<String> notes = new ArrayList<>(SolutionLibraries.check(request.libraries()));
      notes.addAll(SolutionLibraries.extractPackages(request, classFolder));
      Optional<Build.Rejection> rejection = new LocalBuild(notes).run();
      if (rejection.isPresent()) {
        throw explain(rejection.get(), notes);
      }
      Optional<String> adaptations = suppliedAdaptations();
      if (adaptations.isPresent()) {
        Files.writeString(classFolder.resolve(Adaptations.RESOURCE), adaptations.get());
      }
      Files.write(classFolder.resolve(NOTES_FILE), notes);
      CacheFolder.seal(classFolder);
      isDone = true;
    } finally {
      if (!isDone) {
        FileTree.delete(classFolder);
        // Leave it empty for the next attempt: a JVM ignores class path entries missing at startup.
        Files.createDirectory(classFolder);
      }
    }
    // If a file was edited during the build, we can't tell which version was compiled: don't cache.
    if (indexFile.endsWith(fingerprint())) {
      CacheFolder.write(indexFile, classFolder.getFileName().toString());
    }
  }

  /**
   * Runs javac in this JVM, only warns of what the grader would refuse, and keeps the tests'
   * classes.
   */
  private final class LocalBuild extends Build {

    private final List<String> notes;
    private final List<String> precompiled = ClassList.namesIn(classFolder);

    LocalBuild(List<String> notes) throws IOException {
      super(classFolder, List.of(spec.lab), request.libraries());
      this.notes = notes;
    }

    @Override
    protected Optional<String> compile(Set<String> omitted) throws IOException {
      return compilationOf(sources.without(omitted).paths()).compileInto(classes, notes);
    }

    /** The grader ignores packages that no lab uses, so an error in one must not stop a test. */
    @Override
    protected Set<String> optionalPackages() {
      Set<String> optional = sources.packagesUnusedBy(spec.lab.packages());
      optional.add(spec.lab.testPackage());
      return optional;
    }

    @Override
    protected void onOmitted(Set<String> omitted, String errors) {
      List<Path> unused = new ArrayList<>(sources.paths());
      unused.removeAll(sources.without(omitted).paths());
      notes.add(
          "note: your code compiles only without these files, which %s does not use, so they were left out: %s"
              .formatted(
                  spec.lab.name(), unused.stream().map(Path::toString).collect(joining(", "))));
    }

    @Override
    protected List<String> verify() throws IOException {
      notes.addAll(SharedStatics.notes(classes, sources.paths()));
      if (KitJar.isInHandout()) {
        notes.addAll(SolutionLibraries.describeUse(request.libraries(), classes));
      }
      printIfChanged(VerifierCommand.rejectionWarning(request.project(), classes).orElse(""));
      writeOrigins(
          classes,
          name -> !precompiled.contains(name),
          sources.paths(),
          request.raftJar(),
          classes);
      return List.of();
    }

    @Override
    protected List<String> compileTests() throws IOException {
      Path cached = cachedTests(cacheFolder, fingerprint("", List.of()));
      try {
        CacheFolder.ensureFilled(cached, this::compileTestsInto);
      } catch (SolutionRejectedException e) {
        return List.of(String.valueOf(e.getMessage()));
      }
      FileTree.copy(cached, classes, StandardCopyOption.REPLACE_EXISTING);
      return List.of();
    }

    private void compileTestsInto(Path folder) throws SolutionRejectedException, IOException {
      Set<Path> tests = new LinkedHashSet<>();
      for (Lab lab : spec.tested) {
        tests.add(request.project().testSource(lab.testClass()));
        tests.addAll(OwnTests.sources(lab));
      }
      new Compilation(
              request.project(), List.of(), List.copyOf(tests), classPath(), Compilation.FLAGS)
          .compileOrThrow(folder);
      for (Lab lab : spec.tested) {
        OwnTests.writeList(lab, folder);
      }
      // A student may have added tests and helpers.
      TaskInstrumenter.instrumentFolder(folder, classPath());
    }
  }

  private SolutionRejectedException explain(Build.Rejection rejection, List<String> notes)
      throws IOException {
    List<String> reasons = new ArrayList<>(rejection.reasons());
    if (rejection.step() == Build.Step.COMPILE) {
      if (needsOwnRaft()) {
        return new SolutionRejectedException(
            List.of(
                "%s cannot run with RAFT=%s, because the code in %s uses additions to its own Raft; leave out RAFT"
                    .formatted(spec.lab.name(), request.raft().orElseThrow(), request.solution())));
      }
      reasons.addAll(notes); // a library may be the cause
    }
    return new SolutionRejectedException(reasons);
  }

  /**
   * Whether the solution and the Raft that replaces its own each compile separately. If so, javac's
   * errors about the combination would point at code that has nothing wrong with it.
   */
  private boolean needsOwnRaft() throws IOException {
    if (spec.variables.getOrDefault("RAFT", "").isBlank()) {
      return false;
    }
    Map<String, String> variables = new HashMap<>(spec.variables);
    variables.put("RAFT", "");
    Path scratch = newFolder();
    try {
      List<Path> own =
          SolutionSources.of(BuildRequest.forLab(spec.lab, variables))
              .withoutOtherLabs(spec.lab.otherPackages())
              .paths();
      List<Path> otherRaft = sources.paths().stream().filter(file -> !own.contains(file)).toList();
      for (List<Path> files : List.of(otherRaft, own)) {
        Path classes = Files.createTempDirectory(scratch.toAbsolutePath(), "");
        if (compilationOf(files).compileInto(classes, new ArrayList<>()).isPresent()) {
          return false;
        }
      }
      return true;
    } catch (SolutionRejectedException _) {
      return false;
    } finally {
      FileTree.delete(scratch);
    }
  }

  private Compilation compilationOf(Collection<Path> files) {
    return new Compilation(
        request.project(), files, List.of(), request.libraries(), Compilation.FLAGS);
  }

  /** Warns only once, since the instructor may allow the code that the warning is about. */
  private void printIfChanged(String warning) {
    Path lastWarning = cacheFolder.resolve(LAST_WARNING_FILE);
    if (!CacheFolder.read(lastWarning).equals(Optional.of(warning))) {
      CacheFolder.write(lastWarning, warning);
      if (!warning.isEmpty()) {
        System.err.println(warning);
      }
    }
  }
}
