package handout;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import labkit.Sampled;
import labkit.files.FileTree;
import labkit.files.TesterSources;
import labkit.handout.leaks.UnpackedFiles;
import labkit.packaging.Archive;
import labkit.solution.KitFiles;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The handout has what students need, and nothing that they must not see. */
@Tag("long")
@Tag("concurrent")
class HandoutTest {

  /** The number of path elements in src/main/java. */
  private static final int SOURCE_ROOT_DEPTH = 3;

  private static final ReferenceLines REFERENCE = Failable.get(HandoutTest::referenceLines);

  // ---- Contents

  @Test
  void copiesContractsSkeletonsAndTestsUnchanged() throws IOException {
    HandoutCopy handout = HandoutCopy.shared();
    List<Path> unchanged = new ArrayList<>();
    contracts().stream().filter(HandoutTest::isInDefaultLabs).forEach(unchanged::add);
    KitFiles.labTestSources(CURRENT).stream()
        .filter(HandoutTest::isInDefaultLabs)
        .forEach(unchanged::add);
    for (Path file : unchanged) {
      assertThat(handout.folder().resolve(file)).hasSameBinaryContentAs(file);
    }
    List<Path> skeletons =
        FileTree.files(CURRENT.skeletons()).stream().filter(HandoutTest::isInDefaultLabs).toList();
    for (Path skeleton : skeletons) {
      Path file = CURRENT.mainSources().resolve(CURRENT.skeletons().relativize(skeleton));
      assertThat(handout.folder().resolve(file)).hasSameBinaryContentAs(skeleton);
    }
    assertThat(handout.files().stream().filter(file -> file.startsWith("src")))
        .filteredOn(file -> !file.endsWith("ExampleTest.java"))
        .hasSize(unchanged.size() + skeletons.size());
  }

  /** Whether a file belongs to the default labs, 3 and 4, or is imported by them. */
  private static boolean isInDefaultLabs(Path file) {
    String packageName =
        KitFiles.labPackageOf(file.subpath(SOURCE_ROOT_DEPTH, file.getNameCount()));
    return List.of("raft", "rsm", "kvraft").contains(packageName)
        || file.endsWith("kvsrv/VersionedStore.java");
  }

  @Test
  void hasTheCompiledKitWithItsSourcesAndWithoutTheInstructorsTools() throws IOException {
    List<String> sources = entriesOf("lib/kit-sources.jar");
    assertThat(sources).contains("labkit/runner/Main.java", "labrpc/ClientEnd.java");
    List<String> classes = entriesOf("lib/kit.jar");
    assertThat(classes).contains("labkit/runner/Main.class", "raft/ApplyMsg.class");
    List<String> api =
        entriesOf(
            HandoutCopy.shared().files().stream()
                .map(Path::toString)
                .filter(file -> file.matches("build/repository/.*/api-.*jar"))
                .findFirst()
                .orElseThrow());
    assertThat(api)
        .as("what an editor shows for the API")
        .contains(
            "api-sources/labrpc/ClientEnd.java",
            "api-sources/codec/Codec.java",
            "api-sources/trace/Trace.java",
            "api-sources/labkit/cluster/LabTest.java");
    for (String entry : Stream.of(sources, classes, api).flatMap(List::stream).toList()) {
      assertThat(entry)
          .doesNotStartWith("labkit/course/")
          .doesNotStartWith("labkit/handout/")
          .doesNotMatch("(api-sources/)?(raft/Raft|rsm/Rsm|kvraft/(KvServer|Clerk))\\W.*");
    }
  }

  @Test
  void jarsHaveFixedTimestamps() throws IOException {
    for (String jar : List.of("kit.jar", "kit-sources.jar", "hooks.jar")) {
      try (JarFile file = new JarFile(HandoutCopy.shared().folder().resolve("lib", jar).toFile())) {
        assertThat(file.stream().map(entry -> entry.getTimeLocal().getYear())).containsOnly(2025);
      }
    }
  }

  private static List<String> entriesOf(String jar) throws IOException {
    try (JarFile file = new JarFile(HandoutCopy.shared().folder().resolve(jar).toFile())) {
      return file.stream().map(ZipEntry::getName).toList();
    }
  }

  @Test
  void hasFewFiles() {
    assertThat(HandoutCopy.shared().files())
        .filteredOn(file -> !file.startsWith("scripts"))
        .hasSizeLessThanOrEqualTo(170);
  }

  @Test
  void zipPreservesExecutableBits() throws IOException {
    Path folder = HandoutCopy.shared().folder();
    try (ZipFile zip = ZipFile.builder().setPath(HandoutCopy.shared().zip()).get()) {
      assertThat(Collections.list(zip.getEntries()))
          .allSatisfy(entry ->
              assertThat(entry.getUnixMode())
                  .as(entry.getName())
                  .isEqualTo(
                      Files.isExecutable(
                              folder.resolve(StringUtils.substringAfter(entry.getName(), "/")))
                          ? 0100755
                          : 0100644));
      assertThat(folder.resolve("lab")).isExecutable();
    }
  }

  @Test
  void hasTheScriptsOfItsLabs() {
    assertThat(HandoutCopy.shared().files())
        .filteredOn(file -> file.startsWith("scripts"))
        .hasSizeGreaterThan(10)
        .allMatch(file -> List.of("raft", "rsm", "kvraft").contains(file.getName(1).toString()));
  }

  @Test
  void everyHandoutHasTheSamePomAndAnExampleForEachOfItsLabs() {
    assertThat(HandoutCopy.shared().folder().resolve("pom.xml"))
        .hasSameBinaryContentAs(HandoutCopy.shared("4").folder().resolve("pom.xml"));
    assertThat(HandoutCopy.shared("4").files())
        .filteredOn(file -> file.endsWith("ExampleTest.java"))
        .containsExactly(Path.of("src/test/java/kvraft/ExampleTest.java"));
  }

  @Test
  void hasNoUnexpectedFiles() {
    String expected =
        """
        README.md LICENSE THIRD-PARTY-NOTICES.md Makefile pom.xml lab lab.cmd
        mvnw .mvn/maven.config .mvn/wrapper/maven-wrapper.properties build/editor.args build/pom.xml
        .checksums .gitattributes .gitignore .github/workflows/ci.yml
        .devcontainer/devcontainer.json
        .run/attach-to-make.run.xml
        .vscode/launch.json .vscode/settings.json .vscode/tasks.json
        build/allowed build/jdk build/jvm.args build/kit-files build/lab-tests build/labs build/maven
        build/repository/raftlab/api/api.jar build/repository/raftlab/api/api.pom
        build/plan.json build/sim.args build/usage
        docs/lab3.md docs/lab4.md docs/authors/models.md docs/authors/simulated-test.md
        lib/kit.jar lib/kit-sources.jar lib/hooks.jar lib/tests.zip
        lib/commons-compress.jar lib/commons-io.jar lib/jackson-core.jar
        lib/apiguardian-api.jar lib/commons-lang3.jar lib/commons-text.jar lib/gson.jar
        lib/jspecify.jar lib/opentest4j.jar lib/picocli.jar
        lib/junit-jupiter.jar lib/junit-jupiter-api.jar lib/junit-jupiter-engine.jar
        lib/junit-jupiter-params.jar lib/junit-platform-commons.jar lib/junit-platform-engine.jar
        lib/junit-platform-launcher.jar
        lib/asm.jar lib/asm-commons.jar lib/asm-tree.jar lib/org.jacoco.core.jar lib/org.jacoco.report.jar
        """;
    assertThat(HandoutCopy.shared().files())
        .filteredOn(file -> !file.startsWith("src") && !file.startsWith("scripts"))
        .filteredOn(file -> !file.startsWith("docs/pictures") && !file.startsWith("docs/students"))
        .map(file -> file.toString().replaceFirst("-[0-9.]+jar$", ".jar"))
        .map(file -> file.replaceAll("[-/]\\p{XDigit}{12}", ""))
        .containsExactlyInAnyOrder(expected.split("\\s+"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"3 4", "2", "5"})
  @Sampled("3 4")
  void leaksNoLineOfTheReference(String parts) throws IOException {
    HandoutCopy handout = HandoutCopy.shared(parts);

    UnpackedFiles files = UnpackedFiles.below(handout.folder());

    assertThat(files.unreadable()).isEmpty();
    for (UnpackedFiles.Entry file : files.entries()) {
      assertThat(REFERENCE.leakedIn(file.bytes())).as(file.name()).isEmpty();
    }
  }

  @Test
  void lab6ComesWithSkeletonsAndNoPartOfItsSolution() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("6");
    for (String file : List.of("raft/Raft.java", "rsm/Rsm.java", "production/Node.java")) {
      assertThat(handout.folder().resolve(CURRENT.mainSources()).resolve(file))
          .hasSameBinaryContentAs(CURRENT.skeletons().resolve(file));
    }
    List<String> shipped = new ArrayList<>();
    for (Path file : handout.files()) {
      shipped.add(file.toString());
      if (file.toString().endsWith(".jar")) {
        shipped.addAll(Archive.read(handout.folder().resolve(file), _ -> true).keySet());
      }
    }
    assertThat(shipped)
        .contains("docs/lab6.md", "production/rpc/ProductionRsm.class")
        .doesNotContain("raft/Raft.class", "rsm/Rsm.class", "production/Node.class")
        .noneMatch(name -> name.contains("raft/Core.") || name.contains("raft/Leadership."));
  }

  @Test
  void leakCheckDetectsReferenceLines() throws IOException {

    assertThat(REFERENCE.size()).isGreaterThan(400);
    for (String file : List.of("raft/Raft.java", "rsm/Rsm.java", "kvraft/Clerk.java")) {
      assertThat(REFERENCE.leakedIn(CURRENT.mainSources().resolve(file))).hasSizeGreaterThan(10);
    }
  }

  @Test
  void hasOnlyThePicturesThatItsPagesShow() throws IOException {
    HandoutCopy handout = HandoutCopy.shared();
    StringBuilder pages = new StringBuilder();
    for (Path file : handout.files()) {
      if (file.toString().endsWith(".md")) {
        pages.append(Files.readString(handout.folder().resolve(file)));
      }
    }
    assertThat(handout.files())
        .filteredOn(file -> file.startsWith("docs/pictures"))
        .isNotEmpty()
        .allMatch(file -> pages.indexOf("pictures/" + file.getFileName()) >= 0);
  }

  @Test
  void noticesListExactlyTheShippedLibraries() throws IOException {
    HandoutCopy handout = HandoutCopy.shared();
    List<String> shipped =
        handout.files().stream()
            .filter(file -> file.startsWith("lib") && file.toString().endsWith(".jar"))
            .map(file -> file.getFileName().toString())
            .filter(name -> !List.of("kit.jar", "kit-sources.jar", "hooks.jar").contains(name))
            .toList();
    assertThat(Files.readAllLines(handout.folder().resolve("THIRD-PARTY-NOTICES.md")))
        .filteredOn(line -> line.startsWith("| `"))
        .noneMatch(row -> row.contains("unknown"))
        .map(row -> row.split("`", -1)[1])
        .containsExactlyInAnyOrderElementsOf(shipped);
  }

  @Test
  void aHandoutWithAGivenRaftHasOnlyItsOwnLabPage() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("4");
    assertThat(handout.files())
        .map(Path::toString)
        .filteredOn(file -> file.startsWith("docs/lab"))
        .containsExactly("docs/lab4.md");
    assertThat(handout.folder().resolve("README.md"))
        .content()
        .contains("`raft` (Lab 3)")
        .doesNotContainPattern("lab[1235]\\.md");
    assertThat(handout.folder().resolve("docs/students/faq.md"))
        .content()
        .contains("### Lab 4")
        .doesNotContain("votedFor", "leaderCommit");
    assertThat(handout.folder().resolve("docs/students/submission-rules.md"))
        .content()
        .contains("| 4 | `raft`, `rsm`, `kvraft` |")
        .doesNotContain("`shardkv`");
    assertThat(handout.folder().resolve("src/test/java/raft")).doesNotExist();
    assertThat(handout.folder().resolve("lib/given-tests/raft/RaftTest.java")).exists();
    assertLinksResolve(handout);
  }

  @Test
  void allLinksResolve() throws IOException {
    assertLinksResolve(HandoutCopy.shared());
  }

  private static void assertLinksResolve(HandoutCopy handout) throws IOException {
    for (Path file : handout.files()) {
      if (file.toString().endsWith(".md")) {
        assertThat(DocLinks.brokenLinks(handout.folder().resolve(file))).isEmpty();
      }
    }
  }

  @Test
  void hasEveryPageThatItsFilesName() throws IOException {
    HandoutCopy handout = HandoutCopy.shared();
    assertThat(handout.files()).containsAll(FileTree.files(Path.of("docs", "students")));
    for (Path file : handout.files()) {
      if (!file.startsWith("lib") && !file.startsWith("build/repository")) {
        assertThat(DocLinks.missingPages(handout.folder(), file))
            .allMatch(line -> line.contains("in the kit's repository"));
      }
    }
  }

  @Test
  void documentedUpgradeCommandsKeepTheStudentsWork() throws IOException {
    HandoutCopy old = HandoutCopy.shared().copy("old").withReference();
    HandoutCopy newer = HandoutCopy.shared().copy("new");
    Path bundled = Path.of("scripts", "raft", "figure-8.play");
    Files.writeString(old.folder().resolve(bundled), "# an outdated version");
    Files.writeString(old.folder().resolve("scripts/mine.play"), "elect S0");
    for (String line :
        Files.readAllLines(newer.folder().resolve("docs/students/getting-started.md"))) {
      if (line.startsWith("cp ")) {
        // Some versions of cp -n report a skipped file in their exit status.
        newer.run(
            line.replace("OLD", old.folder().toAbsolutePath().toString())
                .replace("NEW", newer.folder().toAbsolutePath().toString()));
      }
    }
    assertThat(newer.folder().resolve("scripts/mine.play")).hasContent("elect S0");
    assertThat(newer.folder().resolve(bundled)).hasSameBinaryContentAs(bundled);
    assertThat(newer.folder().resolve("src/main/java/raft/Raft.java"))
        .hasSameBinaryContentAs(CURRENT.mainSources().resolve("raft/Raft.java"));
  }

  // ---- Instructor's options

  @Test
  void shipsACompiledRaftWithoutLab3() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("4");
    assertThat(handout.folder().resolve("src/main/java/raft/Raft.java")).doesNotExist();
    try (JarFile jar = new JarFile(handout.folder().resolve("lib/raft.jar").toFile())) {
      assertThat(jar.getEntry("raft/Raft.class")).isNotNull();
    }
  }

  @Test
  void helpOffersRaftsTestsOnlyToAStudentWhoWritesRaft() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("4").copy("help");
    assertThat(String.join("\n", handout.run("make").out()))
        .contains(" rsm1 ", " kvraft1 ", " torture4 ")
        .doesNotContain("Lab 3");

    Files.copy(
        CURRENT.skeletons().resolve("raft/Raft.java"),
        handout.folder().resolve("src/main/java/raft/Raft.java"));
    assertThat(String.join("\n", handout.run("make").out())).contains(" raft1 ", " torture ");
  }

  @Test
  void aStudentsOwnRaftOverridesTheCompiledOne() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("4").copy("own-raft").withJvmCaches();
    assertThat(handout.run("make SIM=1 SEED=1 RUN='-run TestBasicAgree3B' raft1").out())
        .contains("PASS");

    // The skeleton never elects a leader.
    Files.copy(
        CURRENT.skeletons().resolve("raft/Raft.java"),
        handout.folder().resolve("src/main/java/raft/Raft.java"));
    assertThat(handout.run("make SIM=1 SEED=1 RUN='-run TestInitialElection3A' raft1").text())
        .contains("Fatal: expected one leader, got none", "no line of your code has a known role")
        .doesNotContain("suspect lines");
  }

  @Test
  void omitsLab4TargetsWithoutLab4AndShipsTheInstructorsOwnRaft() throws IOException {
    HandoutCopy handout =
        HandoutCopy.build("lab3", "PARTS=3", "RAFT=src/skeleton/java").withJvmCaches();
    assertThat(handout.run("make").out()).noneMatch(line -> line.contains("rsm1"));
    assertThat(handout.run("make rsm1").status()).isNotZero();
    for (String raft : List.of("", "RAFT=lib/raft.jar")) {
      assertThat(handout.run("make SEEDS=1-1 RUN='-run InitialElection' raft1 " + raft).out())
          .as(raft)
          .anyMatch(line -> line.endsWith("Fatal: expected one leader, got none"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PARTS=9, PARTS: unknown lab 9;",
    "RAFT=docs, RAFT=docs",
    "PARTS=4 RAFT=none.jar, RAFT=none.jar",
  })
  @Sampled("PARTS=9")
  void rejectsInvalidVariables(String variables, String message) {
    HandoutCopy.Output refusal = HandoutCopy.tryToBuild("refused", variables);
    assertThat(refusal.status()).isEqualTo(2);
    assertThat(refusal.err()).contains(message);
  }

  @Test
  void neverReplacesAHandoutInWhichSomeoneHasWorked() throws IOException {
    HandoutCopy handout = HandoutCopy.shared().copy("worked-in").withSource("rsm/Rsm.java", "mine");

    HandoutCopy.Output refusal = HandoutCopy.tryToBuild("worked-in");

    assertThat(refusal.err()).contains("Rsm.java, which may be your work");
    assertThat(refusal.status()).isEqualTo(2);
    assertThat(handout.folder().resolve("src/main/java/rsm/Rsm.java")).hasContent("mine");
  }

  // ---- Helpers

  private static ReferenceLines referenceLines() throws IOException {
    List<Path> kit = new ArrayList<>();
    for (Path root : TesterSources.roots()) {
      kit.addAll(FileTree.files(root));
    }
    kit.addAll(contracts());
    kit.addAll(KitFiles.labTestSources(CURRENT));
    return new ReferenceLines(kit);
  }

  private static List<Path> contracts() throws IOException {
    return FileTree.files(CURRENT.mainSources()).stream()
        .filter(file -> KitFiles.isContract(CURRENT.mainSources().relativize(file)))
        .toList();
  }
}
