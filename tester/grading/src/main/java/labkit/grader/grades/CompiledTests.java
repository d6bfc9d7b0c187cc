package labkit.grader.grades;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.execution.SimulationLimits;
import labkit.execution.TestFinder;
import labkit.files.CacheFolder;
import labkit.files.FileChecksum;
import labkit.files.FileTree;
import labkit.files.SourceText;
import labkit.solution.Compilation;
import labkit.solution.KitFiles;
import labkit.solution.Verifier;

/**
 * The labs' tests as make finds them: compiled, and read by the {@link TestFinder} that workers
 * use. They are compiled against the reference solution, once per version of the sources, and none
 * of their code runs.
 *
 * @param sources the files in {@code src/test/java} that the tests need
 */
record CompiledTests(Map<Lab, LabTests> byLab, SortedSet<Path> sources) {

  private static final String USED_SOURCES = "sources.txt";

  record LabTests(List<TestFinder.Found> tests, Optional<String> whyNotSimulated) {}

  static CompiledTests of(ProjectLayout project, List<Lab> labs) throws IOException {
    Path folder = compileOnce(project, labs);
    Map<Lab, LabTests> byLab = new LinkedHashMap<>();
    try (URLClassLoader loader =
        new URLClassLoader(
            new URL[] {folder.toUri().toURL()}, CompiledTests.class.getClassLoader())) {
      for (Lab lab : labs) {
        Class<?> type = Class.forName(lab.testClass(), /* initialize= */ false, loader);
        byLab.put(
            lab, new LabTests(TestFinder.withOrigins(type), SimulationLimits.firstObstacle(type)));
      }
    } catch (ClassNotFoundException e) {
      throw new UsageException(
          "%s does not declare the class %s; check its package line and class name"
              .formatted(project.testSource(String.valueOf(e.getMessage())), e.getMessage()));
    }
    SortedSet<Path> sources = new TreeSet<>();
    Files.readAllLines(folder.resolve(USED_SOURCES))
        .forEach(file -> sources.add(project.testSources().resolve(file)));
    return new CompiledTests(byLab, sources);
  }

  /** Returns the folder that caches the classes. */
  static Path compileOnce(ProjectLayout project, List<Lab> labs) throws IOException {
    SortedMap<Path, String> reference =
        read(project.mainSources(), file -> !KitFiles.isKitFile(file));
    for (Lab lab : labs) {
      if (lab.isSolvedSeparately()) { // that solution's Raft would clash with the reference's
        reference.putAll(read(project.skeletons(), file -> file.startsWith(lab.testPackage())));
      }
    }
    SortedMap<Path, String> tests = read(project.testSources(), _ -> true);
    ShortHash hash = new ShortHash().add("Java " + Runtime.version().feature());
    if (Files.exists(KitJar.path())) { // Maven tests this module before it assembles the jar
      hash.add(FileChecksum.of(KitJar.path()));
    }
    labs.forEach(lab -> hash.add(lab.testClass()).add(String.join(",", lab.packages())));
    for (SortedMap<Path, String> files : List.of(reference, tests)) {
      files.forEach((file, text) -> hash.add(file.toString()).add(text));
    }
    Path folder = project.graderTarget().resolve("test-list-" + hash);
    CacheFolder.ensureFilled(folder, into -> compile(labs, reference, tests, into));
    return folder;
  }

  /** The Java files below a root, by relative path, except editors' and macOS's hidden files. */
  private static SortedMap<Path, String> read(Path root, Predicate<Path> isWanted)
      throws IOException {
    SortedMap<Path, String> files = new TreeMap<>();
    for (Path file : Files.isDirectory(root) ? FileTree.files(root) : List.<Path>of()) {
      Path relative = root.relativize(file);
      if (file.getFileName().toString().matches("[^.# -]+\\.java") && isWanted.test(relative)) {
        files.put(relative, SourceText.of(file).text());
      }
    }
    return files;
  }

  /** Compiles copies of the sources, because javac cannot read every encoding that make accepts. */
  private static void compile(
      List<Lab> labs, Map<Path, String> reference, Map<Path, String> tests, Path into)
      throws IOException {
    Path copies = into.resolve(".src");
    for (Map<Path, String> files : List.of(reference, tests)) {
      for (Map.Entry<Path, String> file : files.entrySet()) {
        Files.writeString(FileTree.withParents(copies.resolve(file.getKey())), file.getValue());
      }
    }
    Set<String> packages = Lab.packagesOf(labs);
    Set<Path> roots = new TreeSet<>();
    labs.forEach(lab -> roots.add(copies.resolve(lab.testClass().replace('.', '/') + ".java")));
    reference.keySet().stream()
        .filter(file -> packages.contains(file.getName(0).toString()))
        .forEach(file -> roots.add(copies.resolve(file)));
    List<String> options = new ArrayList<>(List.of("-nowarn", "-Xmaxerrs", "3", "-Xprefer:source"));
    options.addAll(List.of("-sourcepath", copies.toString(), "-d", into.toString()));
    Optional<String> errors = Compilation.compileSilently(List.copyOf(roots), List.of(), options);
    if (errors.isPresent()) {
      throw new UsageException(
          "the labs' tests do not compile against the solution in src/main/java:\n"
              + errors.get().replace(copies + File.separator, "").strip());
    }
    FileTree.delete(copies);
    Files.write(into.resolve(USED_SOURCES), sourcesOfClasses(into, tests.keySet()));
  }

  private static SortedSet<String> sourcesOfClasses(Path classes, Set<Path> candidates)
      throws IOException {
    SortedSet<String> used = new TreeSet<>();
    for (Path file : FileTree.files(classes)) {
      String source = Verifier.fileOf(ClassFile.of().parse(file));
      if (candidates.contains(Path.of(source))) {
        used.add(source);
      }
    }
    return used;
  }
}
