package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.Lab;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whose code each class is, written down a second time: a class of the kit that {@link CodeOrigin}
 * takes for the user's would be simulated and shown as if a student had written it.
 */
class OriginTest {

  private static final JavaClasses CLASSES = Sources.classes();

  /** The kit's code that takes part in a simulation. All else below labkit only observes it. */
  private static final Set<String> SIMULATED_PACKAGES =
      Set.of(
          "labkit.cluster",
          "labkit.cluster.environment",
          "labkit.cluster.raft",
          "labkit.processes.remote",
          "labrpc",
          "labrpc.json");

  private static final Set<String> SIMULATED_CLASSES =
      Set.of(
          "codec.Codec",
          "trace.Probe",
          "trace.Trace",
          "raft.Persister",
          "raft.ApplyChannel",
          "shardkv.ShardConfig");

  /**
   * The first asks the garbage collector, which a simulation does not have. The second keeps what
   * is true in all runs.
   */
  private static final Set<String> OBSERVERS =
      Set.of("labkit.cluster.raft.RetainedObjects", "labrpc.json.MemberHandles");

  /** All else is the users': the contracts, and what students write in the same packages. */
  private static final List<String> KITS = List.of("labkit.", "labrpc.", "runner.");

  /** What the tests of labs share counts as theirs. */
  private static final String SHARED_BY_TESTS = "labkit.cluster.clients";

  @Test
  void eachClassOfTheKitAndTheSolutionIsWhatItsPackageIs() {
    List<String> classes = classesBelow(Sources.MAIN);
    classes.addAll(classesBelow(Sources.TESTER));
    assertThat(classes)
        .hasSizeGreaterThan(300)
        .containsAll(SIMULATED_CLASSES)
        .containsAll(OBSERVERS)
        .allSatisfy(name -> assertThat(CodeOrigin.of(name)).as(name).isEqualTo(expected(name)));
    assertThat(classes.stream().map(OriginTest::packageOf))
        .containsAll(SIMULATED_PACKAGES)
        .contains(SHARED_BY_TESTS);
  }

  private static CodeOrigin expected(String className) {
    String outermost = className.replaceFirst("\\$.*", "");
    if (OBSERVERS.contains(outermost)) {
      return CodeOrigin.KIT;
    }
    if (SIMULATED_CLASSES.contains(outermost)
        || SIMULATED_PACKAGES.contains(packageOf(className))) {
      return CodeOrigin.SIMULATED_KIT;
    }
    return packageOf(className).equals(SHARED_BY_TESTS)
            || KITS.stream().noneMatch(className::startsWith)
        ? CodeOrigin.USER
        : CodeOrigin.KIT;
  }

  @Test
  void testsOfTheLabsAreTheUsers() throws IOException {
    Set<String> labs = Lab.packagesOf(Lab.all());
    assertThat(classesBelow(Sources.TESTS))
        .filteredOn(name -> labs.contains(packageOf(name)))
        .hasSizeGreaterThan(50)
        .allSatisfy(name -> assertThat(CodeOrigin.of(name)).isEqualTo(CodeOrigin.USER));
  }

  @Test
  void aSolutionsOwnPackageIsTheUsers() {
    assertThat(CodeOrigin.of("raft.log.Segment")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("storage.Disk")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("raft.PersisterOfMine")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("checkers.Board")).isEqualTo(CodeOrigin.USER);
  }

  @Test
  void nestedClassesAndNamesInClassFilesAreTheSame() {
    assertThat(CodeOrigin.of("raft.ApplyChannel$Waiting")).isEqualTo(CodeOrigin.SIMULATED_KIT);
    assertThat(CodeOrigin.ofInternal("raft/ApplyChannel")).isEqualTo(CodeOrigin.SIMULATED_KIT);
    assertThat(CodeOrigin.ofInternal("labkit/simulator/hooks/Hooks")).isEqualTo(CodeOrigin.KIT);
  }

  @Test
  void eachPackageOfTheJdkIsTheJdks() {
    assertThat(
            ModuleFinder.ofSystem().findAll().stream()
                .flatMap(module -> module.descriptor().exports().stream())
                .map(ModuleDescriptor.Exports::source)
                .filter(name -> CodeOrigin.of(name + ".Any") != CodeOrigin.JDK))
        .isEmpty();
  }

  static Stream<Path> libraries() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.endsWith(".jar"))
        .map(Path::of)
        .filter(jar -> !Sources.isModule(jar));
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void eachClassOfALibraryIsALibrarys(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      assertThat(
              file.stream()
                  .map(JarEntry::getName)
                  .filter(name -> name.endsWith(".class") && name.contains("/"))
                  .filter(name -> !name.startsWith("META-INF/"))
                  .filter(name -> CodeOrigin.ofInternal(name) != CodeOrigin.LIBRARY))
          .isEmpty();
    }
  }

  /** The names of all classes whose sources are below these roots, including nested ones. */
  private static List<String> classesBelow(List<Path> roots) {
    return CLASSES.stream()
        .filter(type -> Sources.isIn(roots, type))
        .map(JavaClass::getName)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }
}
