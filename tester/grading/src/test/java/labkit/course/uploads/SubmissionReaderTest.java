package labkit.course.uploads;

import static labkit.ProjectLayout.CURRENT;
import static labkit.grader.submissions.TestArchives.files;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import labkit.Lab;
import labkit.course.intake.Batch;
import labkit.grader.GoldenEntries;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads valid submissions, and refuses others with a reason. */
class SubmissionReaderTest {

  private static final GoldenEntries WORDING = new GoldenEntries("refusals");

  private static final String RAFT = "raft/Raft.java";

  @TempDir private Path folder;

  // ---- Accepted submissions

  @Test
  void readsFoldersZipsAndTars() throws IOException {
    for (String name : List.of("ada", "bob.zip", "dan.tar.gz", "eve.tgz")) {
      put(name, files(RAFT));
    }
    put("cyd.tar", files("./" + RAFT));
    List<Submission> all = SampleUploads.readAll(folder);
    assertThat(all).extracting(Submission::id).containsExactly("ada", "bob", "cyd", "dan", "eve");
    assertThat(all).allSatisfy(one -> assertThat(one.files()).containsOnlyKeys(RAFT));
    assertThat(all.stream().map(Submission::hash).distinct()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "src/main/java/", "lab/", "my lab/src/main/java/", "a/b/c/", "raft/"})
  void findsThePackagesBelowOtherFolders(String prefix) throws IOException {
    assertThat(selectedFiles(files(prefix + RAFT, prefix + "kvraft/Clerk.java")))
        .containsOnlyKeys(RAFT, "kvraft/Clerk.java");
  }

  @Test
  void selectsOnlyMentionedPackages() throws IOException {
    Map<String, byte[]> files =
        files(
            "raft/Raft.java = package raft; import loops.EventLoop;",
            "loops/EventLoop.java = package loops; import raft.parts.Part;",
            "raft/parts/Part.java = package raft.parts;",
            "games/Snake.java = package games;",
            "README.md = hello",
            "raft/.Raft.java");
    assertThat(selectedFiles(files))
        .containsOnlyKeys(RAFT, "loops/EventLoop.java", "raft/parts/Part.java");
  }

  @ParameterizedTest
  @CsvSource({"größe, UTF-8", "loops, UTF-16"})
  void findsAMentionInAnyAlphabetAndEncoding(String name, Charset encoding) throws IOException {
    Map<String, byte[]> files = files(name + "/Part.java");
    files.put(RAFT, "package raft; import %s.Part;".formatted(name).getBytes(encoding));
    assertThat(selectedFiles(files)).containsOnlyKeys(RAFT, name + "/Part.java");
  }

  @Test
  void ignoresKitFilesAndTestFolders() throws IOException {
    String persister = Files.readString(CURRENT.mainSources().resolve("raft/Persister.java"));
    String codec = Files.readString(CURRENT.mainSources().resolve("codec/Codec.java"));
    Map<String, byte[]> files =
        files(
            "lab/src/main/java/raft/Raft.java",
            "lab/src/main/java/raft/Persister.java = " + persister.replace("\n", "\r\n"),
            "lab/src/main/java/codec/Codec.java = " + codec,
            "lab/src/test/java/raft/RaftTest.java",
            "lab/tester/harness/Cluster.java");
    assertThat(selectedFiles(files)).containsOnlyKeys(RAFT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"raft/Persister", "raft/RaftTest", "labrpc/Shapes", "labkit/cluster/Mine"})
  void ignoresFilesWithReservedNames(String name) throws IOException {
    assertThat(
            selectedFiles(
                files(RAFT + " = package raft; import labkit.cluster.Mine;", name + ".java")))
        .containsOnlyKeys(RAFT);
  }

  @ParameterizedTest(name = "{0} to {1}")
  @CsvSource({
    "ada, raft1, kvsrv/Tools.java raft/Raft.java",
    "bob, raft1, raft/Raft.java",
    "bob, kvsrv1, kvsrv/Clerk.java",
    "bob, kvsrv1 raft1, kvsrv/Clerk.java raft/Raft.java",
    // Copies of contracts and tests are dropped.
    "cyd, lock1, kvsrv/Clerk.java",
  })
  void readsThePackagesOfTheGradedLabsAndWhatTheyUse(String id, String labs, String expected)
      throws IOException {
    put("ada", files(RAFT + " = kvsrv.Tools tools;", "kvsrv/Tools.java", "rsm/Rsm.java"));
    put("bob", files(RAFT, "kvsrv/Clerk.java = import kvraft.rpc.Err;", "kvraft/Clerk.java"));
    put("cyd", files("kvsrv/Clerk.java", "kvsrv/VersionedStore.java", "kvsrv/LockTest.java"));
    List<Lab> graded =
        Lab.all(CURRENT).stream()
            .filter(lab -> List.of(labs.split(" ")).contains(lab.name()))
            .toList();
    assertThat(Batch.readAll(CURRENT, folder, graded))
        .filteredOn(one -> one.id().equals(id))
        .extracting(one -> String.join(" ", one.files().keySet()))
        .containsExactly(expected);
  }

  @Test
  void opensAnArchiveInsideAFolder() throws IOException {
    put("Ada Lovelace_17_file/lab.zip", files(RAFT));
    List<Submission> all = SampleUploads.readAll(folder);
    assertThat(all).hasSize(1);
    assertThat(all.getFirst().id()).matches("Ada_Lovelace_17_file-[0-9a-f]{8}");
    assertThat(all.getFirst().files()).containsOnlyKeys(RAFT);
  }

  @Test
  void derivesSafeIdsFromAnyFolderName() throws IOException {
    String names = "-rf $(reboot) a;b ä 日本 .hidden a\nb x. ~ plan.json GRADES.csv";
    for (String name : List.of(names.split(" "))) {
      put(name, files(RAFT));
    }
    assertThat(SampleUploads.readAll(folder))
        .extracting(Submission::id)
        .hasSize(10)
        .allMatch(id -> id.matches("[A-Za-z0-9_]*-[0-9a-f]{8}"))
        .doesNotHaveDuplicates();
  }

  @Test
  void aClassKeepsNoSourcesInMemory() throws IOException {
    put("ada", files(RAFT));
    Submission ada = SampleUploads.readAll(folder).getFirst();

    WeakReference<byte[]> source = new WeakReference<>(ada.files().get(RAFT));
    System.gc();

    assertThat(source.get()).isNull();
    assertThat(ada.files()).containsEntry(RAFT, TestArchives.RAFT);
  }

  @Test
  void writesItsFilesToAFolder() throws IOException {
    Submission ada = SubmissionReader.readOne(put("ada.zip", files("x/" + RAFT)), Lab.all(CURRENT));
    Submission.write(ada.files(), folder.resolve("out"));
    assertThat(folder.resolve("out", RAFT)).hasBinaryContent(TestArchives.RAFT);
  }

  @Test
  void replacesUnreadableCharacters() throws IOException {
    String text = "package raft; // für";
    assertThat(selectedFiles(Map.of(RAFT, text.getBytes(StandardCharsets.ISO_8859_1))).get(RAFT))
        .isEqualTo(TestArchives.bytes("package raft; // f\u0294r"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"main/java", "skeleton/java", "test/fixtures/monitors", "test/fixtures/executors"})
  void acceptsTheKitsSolutions(String solution) throws IOException {
    assertThat(selectedFiles(Path.of("src", solution))).containsKey(RAFT);
  }

  // ---- Refused submissions

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../raft/Raft.java",
        "raft/../../Raft.java",
        "/etc/raft/Raft.java",
        "C:/raft/Raft.java",
        "raft\\Raft.java",
        "raft/a\u0007.java",
        "raft/Raft.class",
        "notes.txt",
      })
  @Tag("golden")
  void refusesUnsafePathsAndNonSources(String name) throws IOException {
    String key = "a file named " + FileNames.quoted(name);
    assertRefusal(put("b.tgz", files(name))).satisfies(wording(key));
    if (!name.contains("\\")) { // in a Windows zip it is a separator
      assertRefusal(files(name)).satisfies(wording(key));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft/a b.java", "raft/$(reboot).java", "raft/@args.java"})
  @Tag("golden")
  void refusesUnsafeFileNames(String name) throws IOException {
    assertRefusal(files(RAFT, name)).contains(name).satisfies(wording("a file named " + name));
  }

  @ParameterizedTest
  @ValueSource(
      bytes = {
        TarConstants.LF_SYMLINK,
        TarConstants.LF_LINK,
        TarConstants.LF_CHR,
        TarConstants.LF_BLK,
        TarConstants.LF_FIFO,
      })
  @Tag("golden")
  void refusesSpecialFilesInATar(byte type) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(RAFT, type);
    entry.setLinkName("elsewhere");
    byte[] tar = new byte[TarConstants.DEFAULT_BLKSIZE];
    entry.writeEntryHeader(tar);
    assertRefusal(TestArchives.put(folder, "a.tar", tar))
        .satisfies(wording("tar entry of type " + (char) type));
  }

  @ParameterizedTest
  @ValueSource(ints = {0120777, 0020666, 0060666, 0010666, 0140777})
  @Tag("golden")
  void refusesSpecialFilesInAZip(int mode) throws IOException {
    assertRefusal(TestArchives.put(folder, "a.zip", TestArchives.zip(files(RAFT), mode)))
        .satisfies(wording("zip entry of mode " + Integer.toOctalString(mode)));
  }

  @Test
  @Tag("golden")
  void refusesLinksInAFolder() throws IOException {
    Path ada = put("ada", files(RAFT));
    Path bob = put("bob", files(RAFT));
    Files.createSymbolicLink(ada.resolve("raft/Other.java"), bob.resolve(RAFT));
    Files.createSymbolicLink(bob.resolve("kvraft"), ada.resolve("raft"));
    assertThat(SampleUploads.readAll(folder))
        .hasSize(2)
        .allSatisfy(one ->
            assertThat(one.refusals())
                .singleElement()
                .satisfies(wording("a link in the folder of " + one.id())));
  }

  @Test
  @Tag("long")
  void refusesTooManyOrTooLargeFiles() throws IOException {
    assertRefusal(numbered(201, 10)).contains(" 200 ");
    assertRefusal(numbered(9, 512 << 10)).contains(" 4 MB");
    assertRefusal(numbered(20_001, 1)).contains(" 20,000 Java files");
    assertThat(selectedFiles(numbered(200, 20 << 10))).hasSize(200);
  }

  private static Map<String, byte[]> numbered(int count, int size) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      files.put("raft/File" + i + ".java", TestArchives.bytes(" ".repeat(size)));
    }
    return files;
  }

  @Test
  void refusesOverlongPaths() throws IOException {
    assertRefusal(files(RAFT, "raft/" + "x".repeat(300) + ".java")).contains(" 200 bytes");
    assertRefusal(files(RAFT, "raft/" + "a/".repeat(20_000) + "X.java")).contains(" 1000 ");
  }

  /** Each package mentions the next one, which a naive search would handle in quadratic time. */
  @Test
  @Timeout(20)
  @Tag("long")
  void followsAPackageChainInLinearTime() throws IOException {
    Map<String, byte[]> files = files(RAFT + " = package raft; import p0.X;");
    for (int i = 0; i < 4_000; i++) {
      files.putAll(files("p%d/X.java = import p%d.X;".formatted(i, i + 1) + " ".repeat(500)));
    }
    assertRefusal(files).contains(" 200 ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.zip", "a.tgz"})
  @Tag("long")
  void refusesADecompressionBomb(String name) throws IOException {
    Path file = put(name, Map.of(RAFT, new byte[100 << 20]));
    assertThat(Files.size(file)).isLessThan(1 << 20);
    long before = System.nanoTime();
    assertRefusal(file).contains("512 KB");
    assertThat(System.nanoTime() - before).isLessThan(10_000_000_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.zip", "a.tar", "a.tar.gz", "a.txt"})
  void refusesAnInvalidArchive(String name) throws IOException {
    for (int length : new int[] {0, 1, 100, 5_000}) {
      assertRefusal(TestArchives.put(folder, name, TestArchives.bytes("PK?".repeat(length))));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.zip", "a.tgz"})
  void refusesATruncatedArchive(String name) throws IOException {
    byte[] text = new byte[20_000];
    new Random(1).nextBytes(text);
    byte[] whole = Files.readAllBytes(put(name, Map.of(RAFT, text)));
    assertRefusal(TestArchives.put(folder, name, Arrays.copyOf(whole, whole.length / 2)))
        .contains(name.endsWith("zip") ? "zip" : "tar");
  }

  @Test
  void refusesAnEmptySubmissionAndContinues() throws IOException {
    Files.createDirectory(folder.resolve("ada"));
    put("bob", files(RAFT));
    assertThat(SampleUploads.readAll(folder))
        .map(Submission::isRefused)
        .containsExactly(true, false);
  }

  @Test
  @Tag("golden")
  void refusesTwoFoldersWithPackages() throws IOException {
    assertRefusal(files("old/" + RAFT, "new/" + RAFT + " = package raft;"))
        .satisfies(wording("two source folders"));
  }

  @Test
  @Tag("golden")
  void refusesADuplicateEntry() throws IOException {
    assertRefusal(put("a.tar", files(RAFT, "./" + RAFT))).satisfies(wording("a duplicate entry"));
  }

  @Test
  @Tag("golden")
  void namesTheFilesThatMustBeRenamedOrRemoved() throws IOException {
    assertRefusal(put("ada", files("Log.java.txt", "Raft.java.txt", "._Raft.java.txt")))
        .satisfies(wording("sources that end in .txt"));
    assertRefusal(put("bob", files("Raft.java", "Raft (2).java = package raft;")))
        .satisfies(wording("two copies of a class"));
  }

  @Test
  void throwsForAMissingFolder() {
    assertThatThrownBy(() -> SampleUploads.readAll(folder.resolve("none")))
        .isInstanceOf(NotDirectoryException.class);
  }

  // ---- Helpers

  private static Consumer<String> wording(String key) {
    return refusal -> WORDING.assertMatches(key, refusal);
  }

  private Path put(String name, Map<String, byte[]> files) throws IOException {
    return TestArchives.put(folder, name, files);
  }

  /** The files selected from a zip with these contents. */
  private Map<String, byte[]> selectedFiles(Map<String, byte[]> files) throws IOException {
    return selectedFiles(put("a.zip", files));
  }

  private static Map<String, byte[]> selectedFiles(Path source) throws IOException {
    Submission one = SubmissionReader.readOne(source, Lab.all(CURRENT));
    assertThat(one.refusals()).isEmpty();
    return one.files();
  }

  private AbstractStringAssert<?> assertRefusal(Map<String, byte[]> files) throws IOException {
    return assertRefusal(put("a.zip", files));
  }

  /** Asserts that there is a single one-line refusal, and returns an assertion on it. */
  private static AbstractStringAssert<?> assertRefusal(Path source) throws IOException {
    List<String> refusals = SubmissionReader.readOne(source, Lab.all(CURRENT)).refusals();
    assertThat(refusals).hasSize(1);
    return assertThat(refusals.getFirst()).doesNotContain("\n");
  }
}
