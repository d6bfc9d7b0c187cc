package labkit.solution;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.Lab;
import labkit.files.CacheFolder;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.files.Sha256;
import labkit.usercode.ClassList;
import labkit.usercode.SolutionSource;
import labkit.usercode.UserCode;

/**
 * Compiles a solution and a lab's tests into a cached folder. The cache key is a fingerprint of all
 * inputs. Only recently used folders are kept.
 *
 * <p>The folder is created before the classes, so that a JVM can boot with it on its class path
 * while compilation is still running.
 */
public final class SolutionBuild {

  /** Remarks for the user, printed again on reuse. */
  private static final String NOTES_FILE = "notes";

  /** Holds the last warning that grading would refuse the solution; empty if there was none. */
  private static final String LAST_WARNING_FILE = "told";

  private static final Duration MAX_AGE = Duration.ofDays(1);
  private static final int MAX_CACHE_ENTRIES = 200;
  private static final int FINGERPRINT_LENGTH = 16;

  private final Spec spec;
  private final BuildRequest request;
  private final SolutionSources solutionSources;
  private final Collection<Path> files;
  private final Path cacheFolder;
  private final Path classFolder;
  private final boolean isCached;

  /** The cache entry: a file named after the fingerprint that contains the class folder's name. */
  private final Path indexFile;

  /** The arguments of {@link #of}, kept for rebuilding. */
  private record Spec(Map<String, String> variables, Lab lab, Path cacheFolder) {}

  /** Uses the requested class folder if there is one, and otherwise a cached or new one. */
  private SolutionBuild(Spec spec, Optional<Path> requestedFolder)
      throws SolutionRejectedException, IOException {
    this.spec = spec;
    request = BuildRequest.forLab(spec.lab, spec.variables);
    solutionSources = SolutionSources.of(request);
    files = solutionSources.filesWithout(spec.lab.otherPackages());
    cacheFolder = CacheFolder.create(spec.cacheFolder);
    indexFile = cacheFolder.resolve(fingerprint());
    Optional<Path> cached = requestedFolder.isPresent() ? Optional.empty() : cachedFolder();
    isCached = cached.isPresent();
    classFolder = cached.or(() -> requestedFolder).orElseGet(this::newFolder);
  }

  /**
   * Prepares a build without compiling yet. Other labs' packages are skipped and need not compile.
   *
   * @param variables make variables; SOLUTION, RAFT and LIBS choose what is compiled
   */
  public static SolutionBuild of(Map<String, String> variables, Lab lab, Path cacheFolder)
      throws SolutionRejectedException, IOException {
    return new SolutionBuild(new Spec(variables, lab, cacheFolder), Optional.empty());
  }

  /** Prepares to rebuild the current sources into a new folder. */
  public SolutionBuild inNewFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(spec, Optional.of(newFolder()));
  }

  /** Prepares to rebuild the current sources into this build's folder. */
  public SolutionBuild inSameFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(spec, Optional.of(classFolder));
  }

  private Path newFolder() {
    try {
      Path created = Files.createTempDirectory(cacheFolder.toAbsolutePath(), "classes-");
      return cacheFolder.resolve(created.getFileName());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
    solutionSources.notes().forEach(System.err::println);
    if (isCached) {
      CacheFolder.markUsed(indexFile);
      CacheFolder.markUsed(classFolder);
    } else {
      compileFromScratch();
      CacheFolder.trim(cacheFolder, "*", MAX_AGE, MAX_CACHE_ENTRIES);
    }
    Files.readAllLines(classFolder.resolve(NOTES_FILE)).forEach(System.err::println);
  }

  private String fingerprint() throws IOException {
    return fingerprint(suppliedAdaptations().orElse(""), files);
  }

  private Optional<String> suppliedAdaptations() {
    return CacheFolder.read(GivenPackages.suppliedAdaptations(request.solution()));
  }

  /**
   * Hashes the JDK, the tests, flags and jars, plus a text such as the solution's API signatures.
   */
  private String fingerprint(String text, Collection<Path> solutionFiles) throws IOException {
    Sha256 hash = new Sha256().add(spec.lab.testClass() + text + "\0");
    hash.add(Runtime.version() + "\0");
    Compilation.FLAGS.forEach(flag -> hash.add(flag + "\0"));
    List<Path> sources = new ArrayList<>(solutionFiles);
    // All of them, because an edited test may use a helper of the student's.
    for (Path tests : request.project().testSourceRoots()) {
      SourceFolder.read(tests).files().forEach(file -> sources.add(tests.resolve(file)));
    }
    for (Path file : sources) {
      hash.addFile(file.toString(), Files.readAllBytes(file));
    }
    List<Path> jars = new ArrayList<>(request.libraries());
    jars.addAll(request.precompiledJars());
    jars.add(KitJar.path());
    for (Path jar : jars) {
      hash.add(jar + "\0" + FileChecksum.of(jar) + "\0");
    }
    return hash.hex().substring(0, FINGERPRINT_LENGTH);
  }

  private void compileFromScratch() throws SolutionRejectedException, IOException {
    boolean isDone = false;
    Files.createDirectories(classFolder);
    try {
      List<String> notes = new ArrayList<>(SolutionLibraries.check(request.libraries()));
      notes.addAll(SolutionLibraries.extractPackages(request, classFolder));
      List<String> precompiled = ClassList.namesIn(classFolder);
      compileSolution(notes);
      notes.addAll(SharedStatics.notes(classFolder, files));
      if (KitJar.isInHandout()) {
        notes.addAll(SolutionLibraries.describeUse(request.libraries(), classFolder));
      }
      printIfChanged(VerifierCommand.rejectionWarning(request.project(), classFolder).orElse(""));
      writeClassLists(precompiled);
      SolutionSource.copy(files, classFolder);
      addTests();
      // Keep executors from swallowing the exceptions of their tasks.
      TaskInstrumenter.instrumentFolder(classFolder, request.libraries());
      Optional<String> adaptations = suppliedAdaptations();
      if (adaptations.isPresent()) {
        Files.writeString(classFolder.resolve(Adaptations.RESOURCE), adaptations.get());
      }
      Optional<Path> raftJar = request.raftJar();
      if (raftJar.isPresent()) {
        Files.writeString(
            classFolder.resolve(UserCode.RAFT_JAR_RESOURCE), raftJar.get().toString());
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

  private void writeClassLists(List<String> precompiled) throws IOException {
    List<String> own = new ArrayList<>(ClassList.namesIn(classFolder));
    own.removeAll(precompiled);
    ClassList.SOLUTION.write(classFolder, own);
    ClassList.PRECOMPILED.write(classFolder, precompiled);
  }

  private void compileSolution(List<String> notes) throws SolutionRejectedException, IOException {
    StringWriter messages = new StringWriter();
    try {
      compilationOf(files).compileInto(classFolder, notes, messages);
    } catch (SolutionRejectedException e) {
      if (compilesWithoutUnusedFiles(notes)) {
        return;
      }
      if (needsOwnRaft()) {
        throw new SolutionRejectedException(
            List.of(
                "%s cannot run with RAFT=%s, because the code in %s uses additions to its own Raft; leave out RAFT"
                    .formatted(spec.lab.name(), request.raft().orElseThrow(), request.solution())));
      }
      System.err.print(messages);
      throw e;
    }
    // As notes, they are printed again when the classes are reused.
    notes.addAll(messages.toString().lines().toList());
  }

  /** The grader ignores packages that no lab uses, so an error in one must not stop a test. */
  private boolean compilesWithoutUnusedFiles(List<String> notes) throws IOException {
    Collection<Path> used = solutionSources.filesUsedBy(spec.lab.packages());
    Map<Boolean, List<Path>> byUse = files.stream().collect(partitioningBy(used::contains));
    List<Path> unused = byUse.getOrDefault(false, List.of());
    List<Path> needed = byUse.getOrDefault(true, List.of());
    if (unused.isEmpty() || needed.isEmpty()) {
      return false;
    }
    StringWriter messages = new StringWriter();
    try {
      compilationOf(needed).compileInto(classFolder, notes, messages);
    } catch (SolutionRejectedException _) {
      return false;
    }
    System.err.print(messages);
    notes.add(
        "note: your code compiles only without these files, which %s does not use, so they were left out: %s"
            .formatted(
                spec.lab.name(), unused.stream().map(Path::toString).collect(joining(", "))));
    return true;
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
      Collection<Path> own =
          SolutionSources.of(BuildRequest.forLab(spec.lab, variables))
              .filesWithout(spec.lab.otherPackages());
      List<Path> otherRaft = files.stream().filter(file -> !own.contains(file)).toList();
      for (Collection<Path> sources : List.of(otherRaft, own)) {
        Path classes = Files.createTempDirectory(scratch.toAbsolutePath(), "");
        compilationOf(sources).compileInto(classes, new ArrayList<>(), Writer.nullWriter());
      }
      return true;
    } catch (SolutionRejectedException _) {
      return false;
    } finally {
      FileTree.delete(scratch);
    }
  }

  private Compilation compilationOf(Collection<Path> sources) {
    return new Compilation(
        request.project(), sources, List.of(), request.libraries(), Compilation.FLAGS);
  }

  /**
   * Adds the tests' classes. They take longer to compile than most solutions but depend only on the
   * solution's signatures, so they are cached separately and survive most edits.
   */
  private void addTests() throws SolutionRejectedException, IOException {
    Path test = request.project().testSource(spec.lab.testClass());
    Compilation tests =
        new Compilation(
            request.project(), List.of(), List.of(test), classPath(), Compilation.FLAGS);
    Path cached =
        cacheFolder.resolve("tests-" + fingerprint(ClassSignatures.of(classFolder), List.of()));
    CacheFolder.ensureFilled(cached, temporary -> tests.compileInto(temporary, new ArrayList<>()));
    FileTree.copy(cached, classFolder, StandardCopyOption.REPLACE_EXISTING);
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
