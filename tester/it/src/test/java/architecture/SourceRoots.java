package architecture;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.files.TesterSources;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.function.Failable;

/** Imports the project's classes for ArchUnit, and tells which source root each came from. */
final class SourceRoots {

  static final List<Path> MAIN = List.of(ProjectLayout.CURRENT.mainSources());
  static final List<Path> TESTER = testerRoots();
  static final List<Path> TESTS = List.of(ProjectLayout.CURRENT.testSources());

  private static final List<Path> INTEGRATION_TESTS =
      List.of(Path.of("tester/it/src/test/java"), Path.of("tester/mutation/src/main/java"));

  /** Each root's files. The rules ask about every dependency of every class. */
  private static final Map<Path, Set<Path>> FILES = new HashMap<>();

  private SourceRoots() {}

  private static List<Path> testerRoots() {
    try {
      return TesterSources.roots();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether this is one of the kit's modules: a folder in {@code mvn test}, later a jar. */
  static boolean isModule(Path classPathEntry) {
    return classPathEntry.toString().contains("labkit-");
  }

  static JavaClasses classes() {
    // The names of JDK and library classes are enough, and reading them would take seconds.
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .importUrls(
            KitJar.classPath().stream()
                .filter(SourceRoots::isModule)
                // The skeletons have the same names as the reference solutions.
                .filter(entry -> !entry.toString().contains("labkit-skeletons"))
                // No rule is about the kit's own tests.
                .filter(entry ->
                    !entry
                        .toString()
                        .matches(".*labkit-(?!labs)[a-z]+/(test-classes|.*-tests\\.jar)"))
                .map(SourceRoots::url)
                .toList());
  }

  private static URL url(Path classPathEntry) {
    try {
      return classPathEntry.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  static boolean isIn(List<Path> roots, JavaClass javaClass) {
    Path file = sourceFile(javaClass);
    return roots.stream().anyMatch(root -> filesIn(root).contains(file));
  }

  private static Set<Path> filesIn(Path root) {
    return FILES.computeIfAbsent(
        root,
        _ ->
            Failable.get(() -> FileTree.files(root)).stream()
                .map(root::relativize)
                .collect(Collectors.toSet()));
  }

  static boolean isProjectClass(JavaClass javaClass) {
    return isIn(MAIN, javaClass)
        || isIn(TESTER, javaClass)
        || isIn(TESTS, javaClass)
        || isIn(INTEGRATION_TESTS, javaClass);
  }

  /** Whether the class belongs to the part of src/main/java that students write. */
  static boolean isStudentCode(JavaClass javaClass) {
    return isIn(MAIN, javaClass) && !KitFiles.isContract(sourceFile(javaClass));
  }

  // Relative to its source root. A nested class has the file of its top-level class.
  private static Path sourceFile(JavaClass javaClass) {
    String file = javaClass.getSource().flatMap(source -> source.getFileName()).orElse("none");
    return Path.of(javaClass.getPackageName().replace('.', '/'), file);
  }
}
