package architecture;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.KitJar;
import labkit.Lab;
import labkit.TesterSources;
import labkit.solution.KitFiles;

/** The classes of this project by source folder, which a class file does not tell. */
final class Sources {

  static final List<Path> MAIN = List.of(Lab.MAIN);
  static final List<Path> TESTER = testerRoots();
  static final List<Path> TESTS = List.of(Lab.TESTS);

  private static final List<Path> OWN_TESTS = List.of(Path.of("tester/it/src/test/java"));

  private Sources() {}

  private static List<Path> testerRoots() {
    try {
      return TesterSources.roots();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The modules on the class path: folders in {@code mvn test}, and jars in later phases. */
  static boolean isModule(Path classPathEntry) {
    return classPathEntry.toString().contains("labkit-");
  }

  static JavaClasses classes() {
    // The names of JDK and library classes are enough, and reading them would take seconds.
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .importUrls(
            KitJar.classPath().stream().filter(Sources::isModule).map(Sources::url).toList());
  }

  private static URL url(Path classPathEntry) {
    try {
      return classPathEntry.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  static boolean isIn(List<Path> roots, JavaClass javaClass) {
    return roots.stream().anyMatch(root -> Files.exists(root.resolve(source(javaClass))));
  }

  static boolean isOfProject(JavaClass javaClass) {
    return isIn(MAIN, javaClass)
        || isIn(TESTER, javaClass)
        || isIn(TESTS, javaClass)
        || isIn(OWN_TESTS, javaClass);
  }

  /** Whether its source is a file of src/main/java that students write. */
  static boolean isStudents(JavaClass javaClass) {
    return isIn(MAIN, javaClass) && !KitFiles.isContract(source(javaClass));
  }

  // Below its source root. Nested classes have the source file of the outermost one.
  private static Path source(JavaClass javaClass) {
    String file = javaClass.getSource().flatMap(source -> source.getFileName()).orElse("none");
    return Path.of(javaClass.getPackageName().replace('.', '/'), file);
  }
}
