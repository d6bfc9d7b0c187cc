package architecture;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.usercode.CodeOrigin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks {@link CodeOrigin} against an independent list. A kit class that it mistook for user code
 * would be simulated and reported as if a student had written it.
 */
class CodeOriginTest {

  /** Kit code that runs inside a simulation. The rest of labkit only observes one. */
  private static final Set<String> SIMULATED_PACKAGES =
      Set.of(
          "labkit.cluster",
          "labkit.cluster.environment",
          "labkit.cluster.guarantees",
          "labkit.cluster.internal",
          "labkit.cluster.raft",
          "labkit.cluster.scripts",
          "labkit.processes.remote",
          "labrpc",
          "labrpc.hooks",
          "codec.json");

  private static final Set<String> SIMULATED_CLASSES =
      Set.of(
          "codec.Codec",
          "trace.Probe",
          "trace.Trace",
          "raft.Persister",
          "raft.ApplyChannel",
          "shardkv.ShardConfig");

  /**
   * Exceptions within the simulated packages. The first relies on the garbage collector, which is
   * not simulated. The others are the encoder's caches and buffers, which never block.
   */
  private static final Set<String> OBSERVERS =
      Set.of(
          "labkit.cluster.raft.RetainedObjects",
          "codec.json.EncodedElements",
          "codec.json.Immutability",
          "codec.json.MemberHandles",
          "codec.json.QuickWriter");

  /** Everything else is user code: the contracts, and what students write in the same packages. */
  private static final List<String> KIT_PREFIXES = List.of("labkit.", "labrpc.", "codec.json.");

  /** Helpers that the labs' tests share. Like those tests, they count as user code. */
  private static final String SHARED_TEST_PACKAGE = "labkit.cluster.clients";

  @Test
  void classifiesEveryKitAndSolutionClass() throws IOException {
    List<String> classes = classesUnder(SourceRoots.MAIN);
    classes.addAll(classesUnder(SourceRoots.TESTER));
    assertThat(classes)
        .hasSizeGreaterThan(300)
        .containsAll(SIMULATED_CLASSES)
        .containsAll(OBSERVERS)
        .allSatisfy(
            name -> assertThat(CodeOrigin.of(name)).as(name).isEqualTo(expectedOrigin(name)));
    assertThat(classes.stream().map(CodeOriginTest::packageOf))
        .containsAll(SIMULATED_PACKAGES)
        .contains(SHARED_TEST_PACKAGE);
  }

  private static CodeOrigin expectedOrigin(String className) {
    if (OBSERVERS.contains(className)) {
      return CodeOrigin.KIT;
    }
    if (SIMULATED_CLASSES.contains(className)
        || SIMULATED_PACKAGES.contains(packageOf(className))) {
      return CodeOrigin.SIMULATED_KIT;
    }
    return packageOf(className).equals(SHARED_TEST_PACKAGE)
            || KIT_PREFIXES.stream().noneMatch(className::startsWith)
        ? CodeOrigin.USER
        : CodeOrigin.KIT;
  }

  @Test
  void classifiesLabTestsAsUserCode() throws IOException {
    Set<String> labs = Lab.packagesOf(Lab.all(ProjectLayout.CURRENT));
    assertThat(classesUnder(SourceRoots.TESTS))
        .filteredOn(name -> labs.contains(packageOf(name)) || name.startsWith("labkit.labs."))
        .hasSizeGreaterThan(50)
        .allSatisfy(name -> assertThat(CodeOrigin.of(name)).isEqualTo(CodeOrigin.USER));
  }

  @Test
  void classifiesExtraSolutionPackagesAsUserCode() {
    assertThat(CodeOrigin.of("raft.log.Segment")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("storage.Disk")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("raft.PersisterOfMine")).isEqualTo(CodeOrigin.USER);
    assertThat(CodeOrigin.of("checkers.Board")).isEqualTo(CodeOrigin.USER);
  }

  @Test
  void classifiesNestedClassesAndInternalNames() {
    assertThat(CodeOrigin.of("raft.ApplyChannel$Waiting")).isEqualTo(CodeOrigin.SIMULATED_KIT);
    assertThat(CodeOrigin.ofInternalName("raft/ApplyChannel")).isEqualTo(CodeOrigin.SIMULATED_KIT);
    assertThat(CodeOrigin.ofInternalName("labkit/simulator/hooks/Hooks")).isEqualTo(CodeOrigin.KIT);
  }

  @Test
  void classifiesEveryJdkPackage() {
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
        .filter(entry -> !entry.matches(".*(japicmp|javassist)-.*")) // never loaded during a run
        .map(Path::of)
        .filter(jar -> !SourceRoots.isModule(jar));
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void classifiesEveryLibraryClass(Path jar) throws IOException {
    try (JarFile file = new JarFile(jar.toFile())) {
      assertThat(
              file.stream()
                  .map(JarEntry::getName)
                  .filter(name -> name.endsWith(".class") && name.contains("/"))
                  .filter(name -> !name.startsWith("META-INF/"))
                  .filter(name -> CodeOrigin.ofInternalName(name) != CodeOrigin.LIBRARY))
          .isEmpty();
    }
  }

  /** The names of the top-level classes under these source roots. */
  private static List<String> classesUnder(List<Path> roots) throws IOException {
    List<String> names = new ArrayList<>();
    for (Path root : roots) {
      FileTree.files(root).stream()
          .map(file -> root.relativize(file).toString())
          .filter(file -> file.endsWith(".java"))
          .forEach(file -> names.add(file.replace(".java", "").replace(File.separatorChar, '.')));
    }
    return names;
  }

  private static String packageOf(String className) {
    return className.substring(0, className.lastIndexOf('.'));
  }
}
