package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.GoldenFile;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A solution cannot replace the kit's files, and its file names are never interpreted. */
class SolutionSourcesTest {

  @TempDir private Path folder;

  @BeforeEach
  void writeRaft() throws IOException {
    write("raft/Raft.java", "package raft; class Raft {}");
  }

  @Test
  void acceptsOrdinaryStudentFiles() throws Exception {
    write("raft/wal/Größe.java", "package raft.wal; class Größe {}");
    write("clocks/package-info.java", "package clocks;");
    write(".idea/Odd name.java", "");
    write("raft/notes (1).txt", "");
    Files.createSymbolicLink(folder.resolve("raft/.#Raft.java"), Path.of("me@host.123"));
    SolutionSources solution = sources(folder);
    assertThat(solution.files().keySet().stream().map(Path::toString))
        .containsExactly("clocks/package-info.java", "raft/Raft.java", "raft/wal/Größe.java");
    assertThat(solution.notes()).isEmpty();
  }

  static String[] hostileNames() {
    return "a b|a\"b|a'b|`touch x`|$(touch x)|$(shell touch x)|a\nb|a;b|a\\b|a#b|@a|a%|a:b|a\tb|a\u200bb"
        .split("\\|");
  }

  @ParameterizedTest
  @MethodSource("hostileNames")
  void rejectsHostileFileAndFolderNames(String name) throws IOException {
    write("raft/" + name + ".java", "");
    write("raft/" + name + "/Deep.java", "");
    assertThat(rejections(() -> sources(folder)))
        .hasSize(2)
        .allMatch(line -> line.startsWith("\"" + folder + "/raft/"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/main/java/raft/RaftState.java",
        "src/test/java/raft/RaftTest.java",
        "src/test/java/labkit/labs/kvraft/KvCluster.java",
        "src/main/java/labrpc/ClientEnd.java",
        "tester/harness/src/main/java/labkit/cluster/LabTest.java"
      })
  void ignoresCopiesOfKitFilesAndNotesEditedOnes(String kitFile) throws Exception {
    String file = kitFile.replaceFirst("^.*src/\\w+/java/", "");
    String original = Files.readString(Path.of(kitFile));
    for (String text : List.of(original, original.replace("\n", "\r\n"), "package mine;")) {
      write(file, text);
      SolutionSources solution = sources(folder);
      assertThat(solution.files()).containsOnlyKeys(Path.of("raft/Raft.java"));
      assertThat(solution.notes())
          .hasSize(text.equals("package mine;") ? 1 : 0)
          .allMatch(note -> note.startsWith("note: ") && note.contains(folder + "/" + file));
    }
  }

  @ParameterizedTest
  @CsvSource({"production.rpc.ProductionRsm.Outcome, 1", "production.Config, 3"})
  void aRaftMayUseTypesFromLab6(String imported, int expectedFiles, @TempDir Path root)
      throws IOException {
    Map<Path, Path> files = new TreeMap<>();
    for (Map.Entry<String, String> source :
        Map.of(
                "raft/Raft.java",
                "import " + imported + ";",
                "production/Node.java",
                "import rsm.Rsm;",
                "rsm/Rsm.java",
                "",
                "kvraft/Clerk.java",
                "")
            .entrySet()) {
      Path file = Path.of(source.getKey());
      files.put(
          file, Files.writeString(FileTree.withParents(root.resolve(file)), source.getValue()));
    }
    assertThat(
            new SolutionSources(files, List.of())
                .withoutOtherLabs(List.of("rsm", "kvraft", "production"))
                .paths())
        .hasSize(expectedFiles);
  }

  @Test
  void listsAllEditedCopiesInOneNote() throws Exception {
    for (String file : List.of("Adapters", "ClientEnd", "Gone", "Network", "Shapes")) {
      write("labrpc/" + file + ".java", "package labrpc;");
    }
    assertThat(sources(folder).notes())
        .singleElement()
        .asString()
        .endsWith("/labrpc/Gone.java and 2 more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"codec/Codec.java", "trace/Trace.java"})
  void keepsASolutionsOwnFilesBesideAContract(String contract) throws Exception {
    Path file = Path.of(contract).resolveSibling("Shapes.java");
    write(file.toString(), "package mine; class Shapes {}");
    assertThat(sources(folder).files()).containsKey(file);

    write(contract, Files.readString(Path.of("src/main/java").resolve(contract)));
    assertThat(sources(folder).files()).doesNotContainKey(Path.of(contract));

    Path mine = Path.of(contract).resolveSibling("Mine.java");
    write(mine.toString(), "package mine; class Mine {}");
    assertThat(sources(folder).files()).containsKey(mine);
  }

  /** Package names that a solution may use, although the kit has packages like them. */
  static String[] freeNames() {
    return """
    checker codec events execution grader harness intake machines monitors origin pictures
    runner simulator story sweep timeline trace verifier why workers
    """
        .split("\\s+");
  }

  @ParameterizedTest
  @MethodSource("freeNames")
  void acceptsAnyUnreservedPackageName(String name) throws Exception {
    write(name + "/Mine.java", "");
    SolutionSources solution = sources(folder);
    assertThat(solution.files()).containsKey(Path.of(name, "Mine.java"));
    assertThat(solution.notes()).isEmpty();
  }

  @Test
  void rejectsLinksThatLeaveTheFolder(@TempDir Path elsewhere) throws IOException {
    Path file = Files.writeString(elsewhere.resolve("Other.java"), "");
    Files.createSymbolicLink(folder.resolve("raft/Link.java"), file);
    Files.createSymbolicLink(folder.resolve("other"), elsewhere);
    Files.createSymbolicLink(folder.resolve("raft/Gone.java"), Path.of("nowhere"));
    Files.createSymbolicLink(folder.resolve("raft/circle"), Path.of("."));
    assertThat(rejections(() -> sources(folder)))
        .hasSize(4)
        .allMatch(line -> line.contains("link"));
  }

  @Test
  void rejectsABrokenLinkOnlyInPlaceOfASourceOrALabsPackage() throws Exception {
    Files.createSymbolicLink(folder.resolve("notes"), Path.of("nowhere"));
    Files.createSymbolicLink(folder.resolve("rsm"), Path.of("nowhere"));
    Files.createSymbolicLink(folder.resolve("kvraft"), Path.of("kvraft"));
    assertThat(rejections(() -> sources(folder))).hasSize(2).noneMatch(it -> it.contains("notes"));
  }

  @Test
  void acceptsASymlinkedSolutionFolder(@TempDir Path elsewhere) throws Exception {
    Path link = Files.createSymbolicLink(elsewhere.resolve("solution"), folder);
    assertThat(sources(link).files()).hasSize(1);
  }

  @Test
  void tellsTheFilesThatALabUsesFromScratchWork() throws Exception {
    write("raft/Raft.java", "package raft; class Raft { wal.Wal wal; }");
    write("wal/Wal.java", "package wal; public class Wal {}");
    write("scratch/Try.java", "package scratch; class Try { int x }");
    BuildRequest request =
        new BuildRequest(ProjectLayout.CURRENT, folder, Optional.empty(), List.of(), List.of());

    SolutionSources sources = SolutionSources.of(request);
    assertThat(sources.without(sources.packagesUnusedBy(Set.of("raft"))).paths())
        .containsExactly(folder.resolve("raft/Raft.java"), folder.resolve("wal/Wal.java"));
  }

  @Test
  void includesThePackagesThatAnotherRaftNeeds(@TempDir Path other) throws Exception {
    write(other, "raft/Raft.java", "package raft; import wal.Wal; class Raft {}");
    write(other, "wal/Wal.java", "package wal; public class Wal { disk.Disk disk; }");
    write(other, "disk/Disk.java", "package disk; public class Disk {}");
    write(other, "shell/Unneeded.java", "package shell; class Unneeded {}");
    write(other, "rsm/Rsm.java", "package rsm; class Rsm {}");
    write("rsm/Rsm.java", "package rsm; class Rsm { int mine; }");
    BuildRequest request =
        new BuildRequest(ProjectLayout.CURRENT, folder, Optional.of(other), List.of(), List.of());
    assertThat(SolutionSources.of(request).files())
        .containsOnlyKeys(
            Path.of("raft/Raft.java"),
            Path.of("wal/Wal.java"),
            Path.of("disk/Disk.java"),
            Path.of("rsm/Rsm.java"))
        .containsEntry(Path.of("raft/Raft.java"), other.resolve("raft/Raft.java"))
        .containsEntry(Path.of("rsm/Rsm.java"), folder.resolve("rsm/Rsm.java"));

    write("wal/Wal.java", "package wal; public class Wal { int mine; }");
    assertThat(rejections(() -> SolutionSources.of(request)))
        .singleElement()
        .asString()
        .contains(folder + "/wal/Wal.java", other + "/wal/Wal.java");
  }

  // ---- Variables

  @ParameterizedTest
  @MethodSource("hostileNames")
  @ValueSource(strings = {"a*", ""})
  void rejectsHostilePaths(String value) {
    assertThat(rejections(() -> request(Map.of("SOLUTION", value)))).hasSize(1);
    if (!value.isEmpty()) { // an empty value means none
      assertThat(rejections(() -> request(Map.of("RAFT", value)))).hasSize(1);
      assertThat(rejections(() -> request(Map.of("LIBS", value)))).hasSize(1);
    }
  }

  @Test
  void suggestsTheSourceRootWhenGivenAProjectFolder(@TempDir Path elsewhere) throws IOException {
    Map<String, String> value = Map.of("SOLUTION", elsewhere.toString());
    String packages =
        String.join(", ", new TreeSet<>(Lab.packagesOf(Lab.all(ProjectLayout.CURRENT))));
    assertThat(rejections(() -> request(value)))
        .singleElement()
        .asString()
        .contains("SOLUTION=" + elsewhere, packages)
        .doesNotContain("?");

    write(elsewhere, "src/skeleton/java/raft/Raft.java", "");
    write(elsewhere, "src/main/java/rsm/Rsm.java", "");
    assertThat(rejections(() -> request(value)))
        .singleElement()
        .asString()
        .endsWith("SOLUTION=" + elsewhere + "/src/main/java?");
  }

  /** Otherwise a handout would leak part of the instructor's solution. */
  @Test
  void treatsAnRpcPackageAsAContractOnlyIfALabUsesIt() {
    assertThat(KitFiles.isContract(Path.of("raft", "rpc", "Beat.java"))).isFalse();
    assertThat(KitFiles.isContract(Path.of("kvraft", "rpc", "Err.java"))).isTrue();
    assertThat(KitFiles.isContract(Path.of("backup", "rpc", "RegisterService.java"))).isTrue();
  }

  @Test
  void rejectsMissingPaths() {
    assertThat(rejections(() -> request(Map.of("SOLUTION", folder + "/none"))))
        .singleElement()
        .asString()
        .contains("SOLUTION", folder + "/none");
    assertThat(rejections(() -> request(Map.of("LIBS", folder + "/none.jar")))).hasSize(1);
  }

  // ---- Libraries

  @Tag("golden")
  @Test
  void notesIgnoredAndUnsimulatedPartsOfALibrary() throws Exception {
    Path jar =
        jar(
            "codec/Codec.class",
            "com/google/gson/Gson.class",
            "native/libdisk.so",
            "META-INF/services/javax.annotation.processing.Processor",
            "mine/Own.class");
    List<String> notes = SolutionLibraries.check(List.of(jar));

    assertThat(notes).hasSize(4).allMatch(line -> line.startsWith("note: " + jar));
    GoldenFile.assertMatches(
        "library-notes", String.join("\n", notes).replace(jar.toString(), "library.jar"));
    assertThatCode(() -> SolutionLibraries.check(List.of(jar("mine/Own.class"))))
        .doesNotThrowAnyException();
  }

  @Test
  void ignoresOldKitClassesInARaftJar() throws Exception {
    Path jar = jar("raft/Mine.class", "raft/Persister.class", "labrpc/Gone.class");
    BuildRequest request =
        new BuildRequest(ProjectLayout.CURRENT, folder, Optional.of(jar), List.of(), List.of());
    Path classes = folder.resolve("classes").toAbsolutePath();
    assertThat(SolutionLibraries.extractPackages(request, classes))
        .singleElement()
        .asString()
        .contains("labrpc.Gone (and 1 more)");
    assertThat(folder.resolve("classes/raft")).isDirectoryContaining("glob:**/Mine.class");
    assertThat(folder.resolve("classes/raft/Persister.class")).doesNotExist();
    assertThat(folder.resolve("classes/labrpc")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"labkit/checker/Mine.class", "META-INF/versions/21/labkit/cluster/Mine.class"})
  void rejectsALibraryWithClassesInKitPackages(String entry) throws IOException {
    Path jar = jar(entry);
    assertThat(rejections(() -> SolutionLibraries.check(List.of(jar))))
        .singleElement()
        .asString()
        .contains("Mine");
  }

  // ---- Wording

  @Tag("golden")
  @Test
  void messagesMatchGoldenFile() throws Exception {
    write("labrpc/ClientEnd.java", "package labrpc;");
    List<String> lines = new ArrayList<>(sources(folder).notes());
    write("raft/a b.java", "");
    write("raft/Log.java", "package raft;");
    write("raft/Log 2.java", "package raft;");
    write("module-info.java", "");
    Files.createSymbolicLink(folder.resolve("raft/Gone.java"), Path.of("nowhere"));
    Files.createSymbolicLink(folder.resolve("raft/circle"), Path.of("."));
    lines.addAll(rejections(() -> sources(folder)));
    for (String variable : List.of("SOLUTION", "RAFT", "LIBS")) {
      lines.addAll(rejections(() -> request(Map.of(variable, "none"))));
    }
    for (String solution : List.of("", "a$b", "docs")) {
      lines.addAll(rejections(() -> request(Map.of("SOLUTION", solution))));
    }
    Path jar = jar("labkit/checker/Mine.class");
    lines.addAll(rejections(() -> SolutionLibraries.check(List.of(jar))));

    GoldenFile.assertMatches(
        "solution-messages",
        String.join("\n", lines)
            .replace(jar.toString(), "library.jar")
            .replace(folder.toString(), "mine"));
  }

  // ---- Helpers

  private static SolutionSources sources(Path solution) throws SolutionRejectedException {
    return SolutionSources.of(
        new BuildRequest(ProjectLayout.CURRENT, solution, Optional.empty(), List.of(), List.of()));
  }

  private void write(String file, String text) throws IOException {
    write(folder, file, text);
  }

  private static void write(Path root, String file, String text) throws IOException {
    Files.writeString(FileTree.withParents(root.resolve(file)), text);
  }

  private Path jar(String... entries) throws IOException {
    Path jar = Files.createTempFile(folder, "library", ".jar");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (String entry : entries) {
        zip.putNextEntry(new ZipEntry(entry));
      }
    }
    return jar;
  }

  private static List<String> rejections(ThrowingCallable code) {
    Throwable rejection = org.assertj.core.api.Assertions.catchThrowable(code);
    assertThat(rejection).isInstanceOf(SolutionRejectedException.class);
    return String.valueOf(rejection.getMessage()).lines().toList();
  }

  private static BuildRequest request(Map<String, String> variables)
      throws SolutionRejectedException {
    return BuildRequest.from(ProjectLayout.CURRENT, variables);
  }
}
