package labkit.grader.compilation;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.KitJar;
import labkit.KitVersion;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.CacheFolder;
import labkit.files.FileTree;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.PublishedTests;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.StarterCode;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.WorkingCopy;
import labkit.packaging.Archive;
import labkit.solution.AllowList;
import labkit.solution.Compilation;
import labkit.solution.TaskInstrumenter;
import labkit.solution.UsedSignatures;
import org.apache.commons.io.function.Uncheck;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;

/**
 * The labs' compiled tests, which every submission runs against. They are compiled once per version
 * of the kit ({@link #hash}), against the reference solution.
 *
 * @param adaptationsFolder holds the {@link Adaptations#RESOURCE}, if the plan changes how tests
 *     run
 */
public record KitClasses(
    ProjectLayout project,
    String hash,
    Submission reference,
    Path folder,
    Optional<Path> adaptationsFolder,
    KitSnapshot snapshot) {

  /** The subfolders of {@link #folder} that hold the tests' classes and sources. */
  public static final String TESTS = "tests";

  public static final String TEST_SOURCES = "test-sources";

  /** The subfolder that holds the skeletons, in a handout only. */
  public static final String STARTER_CODE = "starter-code";

  private static final String TEST_HASHES = "test-hashes.txt";

  /** Takes the place of Raft's sources among the supplied files, if the course has its own. */
  private static final String SUPPLIED_RAFT = "raft/compiled.jar";

  public KitClasses {
    requireUsableOnClassPath(project.root());
  }

  /** Otherwise the JVM would split the path, and a correct solution would seem to lack files. */
  public static void requireUsableOnClassPath(Path folder) {
    Path absolute = folder.toAbsolutePath().normalize();
    if (absolute.toString().contains(File.pathSeparator)) {
      throw new UsageException(
          "Java cannot load classes from below a folder whose name contains '%s'%s; rename or move %s"
              .formatted(
                  File.pathSeparator,
                  SystemUtils.IS_OS_MAC ? ", which Finder shows as '/'" : "",
                  absolute));
    }
  }

  /** Opens the kit in a project, compiling the tests if necessary. */
  public static KitClasses open(ProjectLayout project) throws IOException {
    // Validate the list of allowed classes now. Otherwise an error in it fails every submission.
    AllowList.read(project);
    KitSnapshot running = KitSnapshot.ofRunningKit();
    Submission reference = readKitSources(project, project.mainSources());
    String hash = KitHash.of(project).compute(reference.hash());
    Path folder = project.graderTarget().resolve("tests-" + hash);
    KitClasses kit = new KitClasses(project, hash, reference, folder, Optional.empty(), running);
    CacheFolder.ensureFilled(folder, kit::compileInto);
    return new KitClasses(
        project, hash, reference, folder, Optional.empty(), running.withSubfoldersOf(folder));
  }

  /** Unpacks the tests that came with a handout, which has no reference solution. */
  public static KitClasses ofHandout(ProjectLayout handout, Path parent) throws IOException {
    KitSnapshot running = KitSnapshot.ofRunningKit();
    String hash = KitHash.ofHandout(handout);
    Path folder = parent.resolve("tests-" + hash);
    CacheFolder.ensureFilled(
        folder, into -> Archive.extract(PublishedTests.archive(handout), into));
    Submission none = new Submission("", "", folder, new TreeMap<>(), List.of(), List.of());
    return new KitClasses(
        handout, hash, none, folder, Optional.empty(), running.withSubfoldersOf(folder));
  }

  /** The same kit, whose class paths make the tests follow these adaptations. */
  public KitClasses adaptedBy(Adaptations adaptations) {
    // In a handout, tests that are told nothing follow the newest plan, which may be another.
    if (adaptations.withoutWithheld().equals(Adaptations.NONE) && hasReference()) {
      return new KitClasses(project, hash, reference, folder, Optional.empty(), snapshot);
    }
    String text = adaptations.withoutWithheld().toResource();
    Path home = folder.resolve(".adaptations").resolve(ShortHash.of(text));
    Uncheck.run(() ->
        CacheFolder.ensureFilled(
            home, into -> Files.writeString(into.resolve(Adaptations.RESOURCE), text)));
    KitSnapshot adapted = snapshot.with(List.of(home.resolve(Adaptations.RESOURCE)));
    return new KitClasses(project, hash, reference, folder, Optional.of(home), adapted);
  }

  /** The same kit, which supplies the Raft in this jar instead of its own if the jar exists. */
  public KitClasses supplyingRaft(Path jar) throws IOException {
    if (Files.notExists(jar)) {
      return this;
    }
    byte[] bytes = Files.readAllBytes(jar);
    SortedMap<String, byte[]> files = reference.files();
    FileNames.filesUnder("raft", files).clear();
    files.put(SUPPLIED_RAFT, bytes);
    return new KitClasses(
        project,
        new ShortHash().add(hash).add(bytes).toString(),
        new Submission("", "", jar, files, List.of(), List.of()),
        folder,
        adaptationsFolder,
        snapshot);
  }

  private static Submission readKitSources(ProjectLayout project, Path sources) throws IOException {
    Submission submission = WorkingCopy.read(sources, Lab.all(project));
    if (submission.isRefused()) {
      throw new IOException(String.join("; ", submission.refusals()));
    }
    return submission;
  }

  /** In a handout, whether one of a submission's packages is still exactly as it was handed out. */
  public boolean isStarterCode(Submission submission, String packageName) {
    return StarterCode.isUntouched(
        folder.resolve(STARTER_CODE), FileNames.filesUnder(packageName, submission.files()));
  }

  /** The starter code, as a submission. */
  public Submission skeleton() throws IOException {
    return readKitSources(project, project.skeletons());
  }

  private void compileInto(Path newFolder) throws IOException {
    SortedMap<String, byte[]> sources = new TreeMap<>(reference.files());
    for (Lab lab : Lab.all(project)) {
      if (lab.isSolvedSeparately()) { // its tests need only the skeleton's signatures
        sources.putAll(FileNames.filesUnder(lab.testPackage(), skeleton().files()));
      }
    }
    Submission.write(sources, newFolder.resolve("src"));
    Path referenceClasses = Files.createDirectories(newFolder.resolve("solution"));
    compile(FileTree.files(newFolder.resolve("src")), List.of(), referenceClasses);
    List<Path> tests = TestList.read(project).sources();
    compile(tests, List.of(referenceClasses), Files.createDirectories(newFolder.resolve(TESTS)));
    for (Path test : tests) {
      Path relative = project.testSources().relativize(test);
      FileTree.copy(test, newFolder.resolve(TEST_SOURCES).resolve(relative));
    }
    // Instrument the reference like a submission, so tests see what its executor tasks throw.
    TaskInstrumenter.instrumentFolder(referenceClasses, List.of());
    Files.write(
        newFolder.resolve(TEST_HASHES),
        KitHash.of(project)
            .byTest(TestList.read(project), newFolder.resolve(TESTS))
            .entrySet()
            .stream()
            .map(test -> test.getValue() + " " + test.getKey())
            .toList());
  }

  /** Describes this kit for an assignment's results. */
  public KitRecord describe(Plan plan, String keyHash) throws IOException {
    Map<String, String> tests = new TreeMap<>();
    for (String line : Files.readAllLines(folder.resolve(TEST_HASHES))) {
      tests.put(StringUtils.substringAfter(line, ' '), StringUtils.substringBefore(line, ' '));
    }
    Map<String, ShortHash> code = new TreeMap<>();
    reference
        .files()
        .forEach((path, bytes) ->
            code.computeIfAbsent(StringUtils.substringBefore(path, '/'), _ -> new ShortHash())
                .add(path)
                .add(bytes));
    Map<String, String> packages = new TreeMap<>();
    code.forEach((name, packageHash) -> packages.put(name, packageHash.toString()));
    String allowList =
        new ShortHash().add(Files.readAllBytes(KitJar.HOME.buildFile("allowed"))).toString();
    return new KitRecord(
        plan.name(), keyHash, hash, KitVersion.number(), allowList, tests, packages);
  }

  private void compile(List<Path> sources, List<Path> libraries, Path classes) throws IOException {
    // A custom lab's tests may use helpers from any package.
    String sourcePath = Compilation.classPath(project.testSourceRoots());
    List<String> options = List.of("-nowarn", "-d", classes.toString(), "-sourcepath", sourcePath);
    Optional<String> errors = Compilation.compileSilently(sources, libraries, options);
    if (errors.isPresent()) {
      throw new IOException("the kit's own tests do not compile: " + errors.get());
    }
  }

  /** The contents of a handout's {@link UsedSignatures#FILE}. */
  public List<String> usedSignatures() throws IOException {
    return UsedSignatures.of(testClasses(), testSources(), folder.resolve("solution"));
  }

  public String classPath(Path submissionFolder, RaftImplementation raft) {
    return classPath(classesFolder(submissionFolder, raft));
  }

  private String classPath(Path classes) {
    return Compilation.classPath(
        Stream.concat(adaptationsFolder.stream(), Stream.of(testClasses(), classes))
            .map(Path::toAbsolutePath)
            .toList());
  }

  /** The folder of the tests' classes. */
  public Path testClasses() {
    return folder.resolve(TESTS);
  }

  /** A worker's class path for each Raft (the student's or the kit's); empty if not compiled. */
  public Map<RaftImplementation, String> classPaths(
      Path submissionFolder, Set<RaftImplementation> rafts) {
    Map<RaftImplementation, String> classPaths = new EnumMap<>(RaftImplementation.class);
    for (RaftImplementation raft : rafts) {
      Path classes = classesFolder(submissionFolder, raft);
      if (!Files.isDirectory(classes)) {
        return Map.of();
      }
      classPaths.put(raft, classPath(classes));
    }
    return classPaths;
  }

  /** Whether a submission has classes for all the packages that a lab's tests need. */
  public static boolean isCompiled(Path submissionFolder, RaftImplementation raft, Lab lab) {
    Path classes = classesFolder(submissionFolder, raft);
    return lab.packages().stream().allMatch(name -> Files.isDirectory(classes.resolve(name)));
  }

  /** The jars of the labs' packages that a submission gets compiled, once it is in this folder. */
  List<Path> givenJars(Submission submission, Path sources, List<Lab> labs) {
    Stream<Path> ofHandout =
        Lab.packagesOf(labs).stream()
            .filter(name -> !Files.isDirectory(sources.resolve(name)))
            .map(project::givenJar);
    Stream<Path> ofCourse =
        Stream.of(sources.resolve(SUPPLIED_RAFT)).filter(_ -> submission.isSupplied("raft"));
    return Stream.concat(ofHandout, ofCourse).filter(Files::exists).toList();
  }

  public static Path classesFolder(Path submissionFolder, RaftImplementation raft) {
    return submissionFolder.resolve("classes").resolve(raft.name().toLowerCase(Locale.ROOT));
  }

  /** False in a handout. */
  public boolean hasReference() {
    return !reference.files().isEmpty();
  }

  /** A worker's class path for the reference solution, which is known to start. */
  public String referenceClassPath() {
    return classPath(folder.resolve("solution"));
  }

  /** A source root that contains only the labs' tests. */
  Path testSources() {
    return folder.resolve(TEST_SOURCES);
  }

  /** Fills in the missing given packages (those students need not write) from the reference. */
  public Submission addGivenPackages(Submission submission, Collection<String> given) {
    List<String> missing = given.stream().filter(name -> !submission.hasPackage(name)).toList();
    return submission.isRefused() ? submission : submission.withSupplied(reference, missing);
  }

  /** The submission as it is built for one Raft. A handout supplies its Raft as a jar instead. */
  Submission onRaft(Submission submission, RaftImplementation raft) {
    return raft == RaftImplementation.OWN
        ? submission
        : submission.withSupplied(reference, List.of("raft"));
  }
}
