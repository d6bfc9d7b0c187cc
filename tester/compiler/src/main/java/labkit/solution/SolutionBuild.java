package labkit.solution;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitJar;
import labkit.Lab;
import labkit.Sha256;

/**
 * The classes of a solution and of a lab's tests, in a folder of their own. The next run finds them
 * again by a fingerprint of all that they are compiled from. Folders that were not used for a day
 * are deleted.
 *
 * <p>The folder is there before the classes are, so that a JVM can start with it on its class path
 * while they are compiled.
 */
public final class SolutionBuild {

  private static final String NOTES = "notes";
  private static final String TOLD = "told";
  private static final Duration KEPT = Duration.ofDays(1);
  private static final int NAME_LENGTH = 16;

  private final Order order;
  private final BuildRequest request;
  private final SolutionSources solution;
  private final Collection<Path> files;
  private final Path home;
  private final Path folder;
  private final boolean isCompiled;

  /** The file that names the folder of these classes. */
  private final Path entry;

  /** What is to be built. */
  private record Order(
      Map<String, String> variables, String lab, String testClass, Collection<String> omitted) {}

  /** Prepares a build, in a folder that was made for an earlier one, or in its own. */
  private SolutionBuild(Order order, Optional<Path> given)
      throws SolutionRejectedException, IOException {
    this.order = order;
    request = BuildRequest.from(order.variables);
    solution = SolutionSources.of(request);
    files = solution.without(order.omitted);
    home = Files.createDirectories(Path.of("target", order.lab));
    entry = home.resolve(fingerprint());
    Optional<Path> known = given.isPresent() ? Optional.empty() : known();
    isCompiled = known.isPresent();
    folder = known.or(() -> given).orElseGet(this::newFolder);
  }

  /**
   * Prepares the build of a lab; compiles nothing yet.
   *
   * @param variables SOLUTION, RAFT and LIBS choose what is compiled
   * @param lab names the folder of the classes
   * @param omitted packages that need not compile
   */
  public static SolutionBuild of(
      Map<String, String> variables, String lab, String testClass, Collection<String> omitted)
      throws SolutionRejectedException, IOException {
    return new SolutionBuild(new Order(variables, lab, testClass, omitted), Optional.empty());
  }

  /** The same with the files as they are now; the classes come to a folder of their own. */
  public SolutionBuild inNewFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(order, Optional.of(newFolder()));
  }

  /** The same with the files as they are now; the classes come to this build's folder. */
  public SolutionBuild inSameFolder() throws SolutionRejectedException, IOException {
    return new SolutionBuild(order, Optional.of(folder));
  }

  private Path newFolder() {
    try {
      Path created = Files.createTempDirectory(home.toAbsolutePath(), "classes-");
      return home.resolve(created.getFileName());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<Path> known() throws IOException {
    if (!Files.exists(entry)) {
      return Optional.empty();
    }
    Path known = home.resolve(Files.readString(entry));
    return Files.exists(known.resolve(NOTES)) ? Optional.of(known) : Optional.empty();
  }

  /** The folder of the classes and the jars that the solution uses. */
  public List<Path> classPath() {
    return Stream.concat(Stream.of(folder), request.libraries().stream()).toList();
  }

  /** Compiles unless the same classes are there already. Prints notes and the compiler's errors. */
  public void compile() throws SolutionRejectedException, IOException {
    solution.notes().forEach(System.err::println);
    if (isCompiled) {
      FileTime now = FileTime.from(Instant.now());
      Files.setLastModifiedTime(entry, now);
      Files.setLastModifiedTime(folder, now);
    } else {
      compileAnew();
      deleteOld();
    }
    Files.readAllLines(folder.resolve(NOTES)).forEach(System.err::println);
  }

  private String fingerprint() throws IOException {
    return fingerprint("", files);
  }

  /** A name for a text, for some files of the solution, and for the tests and jars. */
  private String fingerprint(String text, Collection<Path> solutionFiles) throws IOException {
    Sha256 hash = new Sha256().add(order.testClass + text + "\0");
    Compilation.FLAGS.forEach(flag -> hash.add(flag + "\0"));
    List<Path> sources = new ArrayList<>(solutionFiles);
    sources.addAll(KitFiles.tests());
    for (Path file : sources) {
      hash.addFile(file.toString(), Files.readAllBytes(file));
    }
    List<Path> jars = new ArrayList<>(request.libraries());
    jars.addAll(request.compiledPackages());
    jars.add(KitJar.path());
    for (Path jar : jars) { // they may be large
      hash.add(jar + "\0" + Files.size(jar) + "\0" + Files.getLastModifiedTime(jar) + "\0");
    }
    return hash.hex().substring(0, NAME_LENGTH);
  }

  private void compileAnew() throws SolutionRejectedException, IOException {
    boolean isDone = false;
    Files.createDirectories(folder);
    try {
      List<String> notes = new ArrayList<>(SolutionLibraries.check(request.libraries()));
      notes.addAll(SolutionLibraries.extractPackages(request, folder));
      new Compilation(files, List.of(), request.libraries(), Compilation.FLAGS).into(folder, notes);
      notes.addAll(SharedStatics.notes(folder, files));
      tellOnce(VerifierCommand.summary(folder).orElse(""));
      addTests();
      TaskCalls.watch(folder, request.libraries());
      Files.write(folder.resolve(NOTES), notes);
      isDone = true;
    } finally {
      if (!isDone) {
        FileTree.delete(folder);
        Files.createDirectory(folder); // a JVM that starts now would not look into it later
      }
    }
    // After an edit during the build, nobody can tell which text was compiled.
    if (entry.endsWith(fingerprint())) {
      Path fresh = Files.createTempFile(home.toAbsolutePath(), "entry-", "");
      Files.writeString(fresh, folder.getFileName().toString());
      Files.move(fresh, entry, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /**
   * Adds the classes of the tests. They take longer to compile than most solutions, and do not
   * change while a solution keeps its signatures: so they are kept for the next edit.
   */
  private void addTests() throws SolutionRejectedException, IOException {
    Path test = Lab.TESTS.resolve(order.testClass.replace('.', '/') + ".java");
    Compilation tests = new Compilation(List.of(), List.of(test), classPath(), Compilation.FLAGS);
    Path kept = home.resolve("tests-" + fingerprint(ClassSignatures.of(folder), List.of()));
    FileTree.createOnce(kept, fresh -> tests.into(fresh, new ArrayList<>()));
    Files.setLastModifiedTime(kept, FileTime.from(Instant.now())); // old ones are deleted
    FileTree.copy(kept, folder, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Prints a line only if it is new: a course may allow what it is about. */
  private void tellOnce(String line) throws IOException {
    Path told = home.resolve(TOLD);
    if (!Files.exists(told) || !Files.readString(told).equals(line)) {
      Files.writeString(told, line);
      if (!line.isEmpty()) {
        System.err.println(line);
      }
    }
  }

  private void deleteOld() throws IOException {
    FileTime old = FileTime.from(Instant.now().minus(KEPT));
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(home)) {
      for (Path path : entries) {
        if (Files.getLastModifiedTime(path).compareTo(old) < 0) {
          FileTree.delete(path);
        }
      }
    }
  }
}
