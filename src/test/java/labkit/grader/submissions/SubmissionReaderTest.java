package labkit.grader.submissions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.Lab;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads valid submissions, and refuses others with a reason. */
class SubmissionReaderTest {

  private static final byte[] RAFT = Packed.bytes("package raft; class Raft {}");
  private static final Path KIT = Path.of("src", "main", "java");

  @TempDir private Path folder;

  // ---- What is taken

  @Test
  void readsFoldersZipsAndTars() throws IOException {
    write("ada/raft/Raft.java", RAFT);
    Packed.zip(folder.resolve("bob.zip"), Map.of("raft/Raft.java", RAFT));
    Packed.tar(folder.resolve("cyd.tar"), Map.of("./raft/Raft.java", RAFT));
    Packed.tar(folder.resolve("dan.tar.gz"), Map.of("raft/Raft.java", RAFT));
    Packed.tar(folder.resolve("eve.tgz"), Map.of("raft/Raft.java", RAFT));
    List<Submission> all = Submission.allIn(folder);
    assertThat(all).extracting(Submission::id).containsExactly("ada", "bob", "cyd", "dan", "eve");
    assertThat(all).allSatisfy(one -> assertThat(one.files()).containsOnlyKeys("raft/Raft.java"));
    assertThat(all.stream().map(one -> one.hash()).distinct()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "src/main/java/", "lab/", "my lab/src/main/java/", "a/b/c/", "raft/"})
  void findsThePackagesBelowOtherFolders(String above) throws IOException {
    Path zip =
        Packed.zip(
            folder.resolve("ada.zip"),
            Map.of(above + "raft/Raft.java", RAFT, above + "kvraft/Clerk.java", RAFT));
    assertThat(taken(zip).files()).containsOnlyKeys("raft/Raft.java", "kvraft/Clerk.java");
  }

  @Test
  void takesThePackagesThatAreMentionedAndNoOthers() throws IOException {
    Path zip =
        Packed.zip(
            folder.resolve("ada.zip"),
            Map.of(
                "raft/Raft.java", Packed.bytes("package raft; import loops.EventLoop;"),
                "loops/EventLoop.java", Packed.bytes("package loops; import raft.parts.Part;"),
                "raft/parts/Part.java", Packed.bytes("package raft.parts;"),
                "games/Snake.java", Packed.bytes("package games;"),
                "README.md", Packed.bytes("hello"),
                "raft/.Raft.java", RAFT));
    assertThat(taken(zip).files())
        .containsOnlyKeys("raft/Raft.java", "loops/EventLoop.java", "raft/parts/Part.java");
  }

  @Test
  void ignoresTheKitsOwnFilesAndAnotherFolderOfTests() throws IOException {
    Path zip =
        Packed.zip(
            folder.resolve("ada.zip"),
            Map.of(
                "lab/src/main/java/raft/Raft.java", RAFT,
                "lab/src/main/java/raft/Persister.java",
                    withOtherLineEnds(KIT.resolve("raft/Persister.java")),
                "lab/src/main/java/codec/Codec.java",
                    Files.readAllBytes(KIT.resolve("codec/Codec.java")),
                "lab/src/test/java/raft/RaftTest.java", RAFT,
                "lab/tester/harness/Cluster.java", RAFT));
    assertThat(taken(zip).files()).containsOnlyKeys("raft/Raft.java");
  }

  private static byte[] withOtherLineEnds(Path file) throws IOException {
    return Packed.bytes(Files.readString(file).replace("\n", "\r\n"));
  }

  @Test
  void aFolderThatHoldsOnlyAnArchiveIsThatArchive() throws IOException {
    Files.createDirectory(folder.resolve("Ada Lovelace_17_file"));
    Packed.zip(folder.resolve("Ada Lovelace_17_file/lab.zip"), Map.of("raft/Raft.java", RAFT));
    assertThat(Submission.allIn(folder))
        .singleElement()
        .satisfies(one -> {
          assertThat(one.id()).matches("Ada_Lovelace_17_file-[0-9a-f]{8}");
          assertThat(one.files()).containsOnlyKeys("raft/Raft.java");
        });
  }

  @Test
  void idsArePlainWhateverFoldersAreCalled() throws IOException {
    for (String name :
        List.of(
            "-rf",
            "$(reboot)",
            "a;b",
            "ä",
            "日本",
            ".hidden",
            "a\nb",
            "x.",
            "~",
            "plan.json",
            "GRADES.csv")) {
      write(name + "/raft/Raft.java", RAFT);
    }
    List<Submission> all = Submission.allIn(folder);
    assertThat(all).hasSize(10);
    assertThat(all)
        .allSatisfy(one -> assertThat(one.id()).matches("[A-Za-z0-9_]*-[0-9a-f]{8}"))
        .extracting(Submission::id)
        .doesNotHaveDuplicates();
  }

  @Test
  void writesWhatItHasRead() throws IOException {
    Path zip = Packed.zip(folder.resolve("ada.zip"), Map.of("x/raft/Raft.java", RAFT));
    taken(zip).writeTo(folder.resolve("out"));
    assertThat(folder.resolve("out/raft/Raft.java")).hasBinaryContent(RAFT);
  }

  // ---- What is refused

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "../raft/Raft.java | leads out of it",
        "raft/../../Raft.java | leads out of it",
        "/etc/raft/Raft.java | absolute path",
        "C:/raft/Raft.java | absolute path",
        "raft\\Raft.java | backslash",
        "raft/a\u0007.java | no file name",
        "raft/Raft.class | raft/NAME.java",
        "notes.txt | raft/NAME.java",
      })
  void refusesNames(String name, String why) throws IOException {
    assertThat(refused(Packed.tar(folder.resolve("b.tgz"), Map.of(name, RAFT))))
        .singleElement()
        .asString()
        .contains(why)
        .doesNotContain("\n");
    if (!name.contains("\\")) { // in a zip of Windows' it is a /
      assertThat(refused(Packed.zip(folder.resolve("a.zip"), Map.of(name, RAFT))))
          .singleElement()
          .asString()
          .contains(why);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "raft/a b.java | names of files may have",
        "raft/$(reboot).java | names of files may have",
        "raft/@args.java | names of files may have",
      })
  void refusesFilesByName(String name, String why) throws IOException {
    Path zip = Packed.zip(folder.resolve("a.zip"), Map.of("raft/Raft.java", RAFT, name, RAFT));
    assertThat(refused(zip)).singleElement().asString().contains(name).contains(why);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "raft/Persister.java",
        "raft/RaftTest.java",
        "labrpc/Shapes.java",
        "labkit/cluster/Mine.java",
      })
  void leavesOutWhatHasTheNameOfAFileOrPackageOfTheKit(String name) throws IOException {
    byte[] raft = Packed.bytes("package raft; import labkit.cluster.Mine;");
    Path zip = Packed.zip(folder.resolve("a.zip"), Map.of("raft/Raft.java", raft, name, RAFT));
    assertThat(taken(zip).files()).containsOnlyKeys("raft/Raft.java");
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
  void refusesWhatIsNoFileInATar(byte type) throws IOException {
    assertThat(refused(Packed.tarOfType(folder.resolve("a.tar"), "raft/Raft.java", type)))
        .singleElement()
        .asString()
        .containsPattern("has a link|no file");
  }

  @ParameterizedTest
  @ValueSource(ints = {0120777, 0020666, 0060666, 0010666, 0140777})
  void refusesWhatIsNoFileInAZip(int mode) throws IOException {
    assertThat(refused(Packed.zipOfMode(folder.resolve("a.zip"), "raft/Raft.java", mode)))
        .singleElement()
        .asString()
        .containsPattern("has a link|no file");
  }

  @Test
  void refusesLinksInAFolder() throws IOException {
    write("ada/raft/Raft.java", RAFT);
    Files.createSymbolicLink(folder.resolve("ada/raft/Other.java"), Path.of("/etc/passwd"));
    write("bob/raft/Raft.java", RAFT);
    Files.createSymbolicLink(folder.resolve("bob/kvraft"), Path.of("/etc"));
    assertThat(Submission.allIn(folder))
        .allSatisfy(
            one -> assertThat(one.refusals()).singleElement().asString().contains("has a link"));
  }

  @Test
  void readsWhatIsNotUtf8() throws IOException {
    byte[] latin = "package raft; // für".getBytes(StandardCharsets.ISO_8859_1);
    Path zip = Packed.zip(folder.resolve("a.zip"), Map.of("raft/Raft.java", latin));
    assertThat(taken(zip).files().get("raft/Raft.java"))
        .isEqualTo("package raft; // für".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void readsThePackagesOfTheGradedLabsAndWhatTheyUse() throws IOException {
    write("ada/raft/Raft.java", Packed.bytes("package raft; class Raft { kvsrv.Tools tools; }"));
    write("ada/kvsrv/Tools.java", RAFT);
    write("ada/rsm/Rsm.java", RAFT);
    write("bob/raft/Raft.java", RAFT);
    write("bob/kvsrv/Clerk.java", Packed.bytes("package kvsrv; import kvraft.rpc.Err;"));
    write("bob/kvraft/Clerk.java", RAFT);

    assertThat(taken("ada", "raft1")).containsExactly("kvsrv/Tools.java", "raft/Raft.java");
    assertThat(taken("bob", "raft1")).containsExactly("raft/Raft.java");
    assertThat(taken("bob", "kvsrv1")).containsExactly("kvsrv/Clerk.java");
    assertThat(taken("bob", "kvsrv1", "raft1"))
        .containsExactly("kvsrv/Clerk.java", "raft/Raft.java");
  }

  @Test
  void leavesOutSingleCopiesOfTheLabsContractsAndTests() throws IOException {
    for (String file : List.of("Clerk", "VersionedStore", "LockTest")) {
      write("ada/kvsrv/" + file + ".java", RAFT);
    }
    write("bob/raft/Raft.java", Packed.bytes("package raft; class Raft { kvsrv.LockTest own; }"));
    write("bob/kvsrv/LockTest.java", RAFT);

    assertThat(taken("ada", "lock1")).containsExactly("kvsrv/Clerk.java");
    assertThat(taken("bob", "raft1")).containsExactly("kvsrv/LockTest.java", "raft/Raft.java");
  }

  private Set<String> taken(String id, String... labs) throws IOException {
    List<Lab> chosen =
        Lab.all().stream().filter(lab -> List.of(labs).contains(lab.name())).toList();
    return Submission.allIn(folder, _ -> false, chosen).stream()
        .filter(one -> one.id().equals(id))
        .findFirst()
        .orElseThrow()
        .files()
        .keySet();
  }

  @Test
  void refusesTooMuch() throws IOException {
    Path many = Packed.zip(folder.resolve("many.zip"), numbered(201, 10));
    assertThat(refused(many)).singleElement().asString().contains("more than 200 source files");
    Path heavy = Packed.zip(folder.resolve("heavy.zip"), numbered(9, 512 << 10));
    assertThat(refused(heavy)).singleElement().asString().contains("more than 4 MB");
    Path entries = Packed.zip(folder.resolve("entries.zip"), numbered(10_000, 1));
    assertThat(refused(entries)).singleElement().asString().contains("more than 5000 entries");
    Path most = Packed.zip(folder.resolve("most.zip"), numbered(200, 20 << 10));
    assertThat(taken(most).files()).hasSize(200);
  }

  @Test
  void refusesPathsThatNoDiskHas() throws IOException {
    String name = "raft/" + "x".repeat(300) + ".java";
    Path one = Packed.zip(folder.resolve("one.zip"), Map.of("raft/Raft.java", RAFT, name, RAFT));
    assertThat(refused(one)).singleElement().asString().contains("more than 200 bytes");
    String deep = "a/".repeat(20_000) + "X.java";
    Path two = Packed.zip(folder.resolve("two.zip"), Map.of("raft/Raft.java", RAFT, deep, RAFT));
    assertThat(refused(two)).singleElement().asString().contains("more than 1000 characters");
  }

  /** Each package mentions the next one. The time must not grow with the square of their number. */
  @Test
  @Timeout(20)
  void followsAChainOfPackagesOnce() throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put("raft/Raft.java", Packed.bytes("package raft; import p0.X;"));
    for (int i = 0; i < 4_000; i++) {
      files.put(
          "p" + i + "/X.java", Packed.bytes("import p%d.X;".formatted(i + 1) + " ".repeat(500)));
    }
    assertThat(refused(Packed.zip(folder.resolve("chain.zip"), files)))
        .singleElement()
        .asString()
        .contains("more than 200 source files");
  }

  private static Map<String, byte[]> numbered(int count, int size) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      files.put("raft/File" + i + ".java", Packed.bytes(" ".repeat(size)));
    }
    return files;
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.zip", "a.tgz"})
  void refusesABombWhileReading(String name) throws IOException {
    Path file = folder.resolve(name);
    Map<String, byte[]> bomb = Map.of("raft/Raft.java", new byte[100 << 20]);
    if (name.endsWith(".zip")) {
      Packed.zip(file, bomb);
    } else {
      Packed.tar(file, bomb);
    }
    assertThat(Files.size(file)).isLessThan(1 << 20);
    long before = System.nanoTime();
    assertThat(refused(file))
        .singleElement()
        .asString()
        .containsPattern("larger than 512 KB|unpacks to more than 64 MB");
    assertThat(System.nanoTime() - before).isLessThan(10_000_000_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.zip", "a.tar", "a.tar.gz", "a.txt"})
  void refusesWhatIsNoArchive(String name) throws IOException {
    for (int length : new int[] {0, 1, 100, 5_000}) {
      Path file = Files.write(folder.resolve(name), Packed.bytes("PK?".repeat(length)));
      assertThat(refused(file)).singleElement().asString().doesNotContain("\n");
    }
  }

  @Test
  void refusesATornArchive() throws IOException {
    byte[] text = new byte[20_000];
    new java.util.Random(1).nextBytes(text);
    for (Path whole :
        List.of(
            Packed.zip(folder.resolve("a.zip"), Map.of("raft/Raft.java", text)),
            Packed.tar(folder.resolve("a.tgz"), Map.of("raft/Raft.java", text)))) {
      byte[] bytes = Files.readAllBytes(whole);
      Files.write(whole, java.util.Arrays.copyOf(bytes, bytes.length / 2));
      assertThat(refused(whole)).singleElement().asString().contains("cannot be read as a");
    }
  }

  @Test
  void refusesAnEmptyOneAndGoesOn() throws IOException {
    Files.createDirectory(folder.resolve("ada"));
    write("bob/raft/Raft.java", RAFT);
    List<Submission> all = Submission.allIn(folder);
    assertThat(all.get(0).isRefused()).isTrue();
    assertThat(all.get(1).isRefused()).isFalse();
  }

  @Test
  void refusesTwoFoldersWithPackages() throws IOException {
    Path zip =
        Packed.zip(
            folder.resolve("a.zip"),
            Map.of(
                "old/raft/Raft.java", RAFT, "new/raft/Raft.java", Packed.bytes("package raft;")));
    assertThat(refused(zip))
        .containsExactly(
            "the submission has packages of the labs in several folders (\"new/\", \"old/\");"
                + " hand in one of them");
  }

  @Test
  void refusesAFileThatComesTwice() throws IOException {
    Path first = Packed.tar(folder.resolve("1.tar"), Map.of("raft/Raft.java", RAFT));
    Path second = Packed.tar(folder.resolve("2.tar"), Map.of("./raft/Raft.java", RAFT));
    byte[] both = Files.readAllBytes(first);
    byte[] more = Files.readAllBytes(second);
    byte[] joined = java.util.Arrays.copyOf(both, 1024 + more.length);
    System.arraycopy(more, 0, joined, 1024, more.length);
    assertThat(refused(Files.write(folder.resolve("3.tar"), joined)))
        .containsExactly("the submission has \"raft/Raft.java\" twice");
  }

  @Test
  void namesTheFilesThatMustBeRenamedOrRemoved() throws IOException {
    write("ada/Log.java.txt", RAFT);
    write("ada/Raft.java.txt", RAFT);
    write("ada/._Raft.java.txt", RAFT);
    write("bob/Raft.java", RAFT);
    write("bob/Raft (2).java", RAFT);
    assertThat(refused(folder.resolve("ada")))
        .singleElement()
        .asString()
        .endsWith(
            "; \"Log.java.txt\" and 1 more such files were not read: remove .txt from the name");
    assertThat(refused(folder.resolve("bob")))
        .containsExactly(
            "the submission has \"raft/Raft.java\" twice, by its files' packages: \"Raft (2).java\""
                + " and \"Raft.java\"; hand in one of them");
  }

  @Test
  void aFolderThatIsNotThereIsAnError() {
    assertThatThrownBy(() -> Submission.allIn(folder.resolve("none")))
        .isInstanceOf(NotDirectoryException.class);
  }

  @Test
  void eachSolutionOfTheKitIsTaken() throws IOException {
    for (Path solution :
        List.of(
            Path.of("src/skeleton/java"),
            Path.of("src/test/fixtures/monitors"),
            Path.of("src/test/fixtures/executors"),
            KIT)) {
      assertThat(taken(solution).files()).containsKey("raft/Raft.java");
    }
  }

  // ---- steps

  private void write(String path, byte[] bytes) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private static Submission taken(Path source) throws IOException {
    Submission one = Submission.read(source);
    assertThat(one.refusals()).isEmpty();
    return one;
  }

  private static List<String> refused(Path source) throws IOException {
    Submission one = Submission.read(source);
    assertThat(one.refusals()).isNotEmpty();
    return one.refusals();
  }
}
