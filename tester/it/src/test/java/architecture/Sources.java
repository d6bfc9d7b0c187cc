package architecture;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.solution.KitFiles;
import raft.RaftPeer;

/** The classes of this project by source folder, which a class file does not tell. */
final class Sources {

  static final Path MAIN = Path.of("src", "main", "java");
  static final Path TESTER = Path.of("tester");
  static final Path TESTS = Path.of("src", "test", "java");

  private Sources() {}

  static JavaClasses classes() {
    // Names are enough of what the project uses: to read the JDK as well would take seconds.
    ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    return new ClassFileImporter()
        .importUrls(List.of(folder(RaftPeer.class), folder(Sources.class)));
  }

  private static URL folder(Class<?> aClass) {
    return aClass.getProtectionDomain().getCodeSource().getLocation();
  }

  static boolean isIn(Path root, JavaClass javaClass) {
    return Files.exists(root.resolve(source(javaClass)));
  }

  static boolean isOfProject(JavaClass javaClass) {
    return isIn(MAIN, javaClass) || isIn(TESTER, javaClass) || isIn(TESTS, javaClass);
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
