package labkit.handout;

import static java.lang.constant.ConstantDescs.MTD_void;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.ProjectLayout;
import labkit.grader.grades.TestList;
import labkit.handout.Course.Supply;
import labkit.handout.leaks.LeakGate;
import labkit.solution.KitFiles;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the gate finds, in a course that withholds a test and supplies one jar. */
class CourseSecretsTest {

  private static final String WITHHELD = "TestContractMaybe4B";
  private static final String KEY = "5ec2e7".repeat(10) + "abcd";
  private static final Path SCRIPT = Path.of("rsm/lost-office.play");

  private static String solution;
  private static byte[] suppliedJar;
  private static LeakGate gate;

  @BeforeAll
  static void buildGate(@TempDir Path folder) throws IOException {
    solution = Files.readString(Path.of("src/main/java/rsm/Rsm.java"));
    suppliedJar = zip("raft/Raft.class", TinyBuilder.compiledClass("raft.Raft", "supplied"));
    Files.writeString(folder.resolve("plan.json.key"), KEY + "\nrevealed abc\n");
    Course course =
        new Course(
            List.of(),
            Set.of(),
            Set.of(WITHHELD, "raft/TortureTest.java"),
            Map.of("raft", new Supply(true, List.of(LeakGate.checksum(suppliedJar)))),
            null);
    gate =
        CourseSecrets.gateFor(
            ProjectLayout.CURRENT,
            course,
            StaffMember.request(),
            List.of(folder.resolve("plan.json")),
            Set.of(SCRIPT));
  }

  /** Empty if the file may leave. */
  private static String verdictOn(byte[] contents) {
    return gate.inspect("file", contents).map(it -> it.file() + " " + it.problem()).orElse("");
  }

  private static String verdictOn(String text) {
    return verdictOn(text.getBytes(UTF_8));
  }

  @Test
  void findsACopyInArchivesOfAnyNameAndDepth() throws IOException {
    byte[] inner = gzip(tar("Old.txt", solution.replace("\n", "\r\n").getBytes(UTF_8)));

    assertThat(verdictOn(zip("a.bin", zip("backup", inner))))
        .isEqualTo("file!/a.bin!/backup!/Old.txt has your solution's src/main/java/rsm/Rsm.java");
  }

  @Test
  void findsACopyInEveryForm() throws IOException {
    byte[] bytes = solution.getBytes(UTF_8);

    assertThat(
            List.of(
                verdictOn(ArrayUtils.addAll("#!/bin/sh\n".getBytes(UTF_8), zip("Rsm", bytes))),
                verdictOn(solution.getBytes(StandardCharsets.UTF_16)),
                verdictOn("data: '" + Base64.getEncoder().encodeToString(gzip(bytes)) + "'"),
                verdictOn(solution.replaceAll("//.*|/\\*(?s:.*?)\\*/", "").replace('\n', ' ')),
                verdictOn(solution.replace("package rsm;", "// Your code here\npackage old;")),
                verdictOn("# Hints\n\n" + solution.replaceAll("(?m)^", "+ ")),
                verdictOn(solution.substring(solution.length() * 2 / 3)),
                verdictOn("padding ".repeat(1 << 18) + solution)))
        .allMatch(verdict -> verdict.endsWith("rsm/Rsm.java"));
  }

  @Test
  void findsEverySourceOfEverySolution() throws IOException {
    for (Path root : List.of(Path.of("src/main/java"), Path.of("src/solutions/production"))) {
      for (Path file : SourceFiles.javaIn(root)) {
        String text = Files.readString(root.resolve(file));
        Path skeleton = ProjectLayout.CURRENT.skeletons().resolve(file);
        boolean isPublic =
            KitFiles.isContract(file)
                || (Files.exists(skeleton) && Files.readString(skeleton).equals(text));
        assertThat(verdictOn(text).isEmpty()).as("%s", root.resolve(file)).isEqualTo(isPublic);
      }
    }
  }

  @Test
  void findsACompiledSolutionOutsideTheSuppliedJar() throws IOException {
    byte[] other = TinyBuilder.compiledClass("raft.Raft$Inner", "other");

    assertThat(verdictOn(suppliedJar)).isEmpty();
    assertThat(verdictOn(zip("raft/Raft.class", other))).endsWith("raft/Raft.java, compiled");
    assertThat(verdictOn(zip("data", TinyBuilder.compiledClass("raft.OurOwnLog", "entries"))))
        .endsWith("a compiled solution for raft");
    assertThat(verdictOn(TinyBuilder.compiledClass("raft.RaftTest", "cluster"))).isEmpty();
  }

  @Test
  void findsAWithheldTestInEveryForm() throws IOException {
    Path file = TestList.read(ProjectLayout.CURRENT).sourceOf(WITHHELD);
    RedactedTest redacted =
        RedactedTest.of(
            Files.readString(ProjectLayout.CURRENT.testSources().resolve(file)), Set.of(WITHHELD));
    byte[] compiled =
        ClassFile.of()
            .build(
                ClassDesc.of("old.OldTest"),
                type -> type.withMethod(WITHHELD, MTD_void, ClassFile.ACC_ABSTRACT, _ -> {}));

    assertThat(
            List.of(
                verdictOn("\0void %s () throws Exception {}".formatted(WITHHELD)),
                verdictOn(redacted.removedText().replace(WITHHELD, "TestRenamed")),
                verdictOn(compiled)))
        .containsOnly("file has the withheld " + WITHHELD);
    assertThat(verdictOn(redacted.source())).isEmpty();
  }

  @Test
  void findsPrivateFilesAndKeys() throws IOException {
    assertThat(verdictOn(Files.readString(Path.of("src/test/java/raft/TortureTest.java"))))
        .contains("the private raft/TortureTest.java");
    assertThat(verdictOn(TinyBuilder.compiledClass("raft.TortureTest$1", "x")))
        .contains("the private raft/TortureTest.java");
    assertThat(verdictOn(Files.readString(Path.of("scripts").resolve(SCRIPT))))
        .contains(SCRIPT.toString());
    assertThat(verdictOn("The key is " + KEY)).contains("plan.json.key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7z\u00bc\u00af\047\034\0\4 and more",
        "Rar!\032\007\0",
        "\u00fd7zXZ\0\0\4 and more",
        "\037\u008b\010 a truncated gzip file",
        "# v2 git bundle\n",
        "version https://git-lfs.github.com/spec/v1\n",
        "\u00ca\u00fe\u00ba\u00be a damaged class"
      })
  void refusesWhatItCannotSearch(String start) throws IOException {
    assertThat(verdictOn(zip("old", start.getBytes(StandardCharsets.ISO_8859_1))))
        .isEqualTo("file!/old cannot be searched for secrets");
  }

  @Test
  void hasNothingToSayAboutOtherFiles() throws IOException {
    assertThat(verdictOn(zip("README", "Read me.".getBytes(UTF_8)))).isEmpty();
    assertThat(verdictOn(Files.readString(Path.of("src/skeleton/java/rsm/Rsm.java")))).isEmpty();
  }

  private static byte[] zip(String name, byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      out.putNextEntry(new ZipEntry(name));
      out.write(contents);
    }
    return bytes.toByteArray();
  }

  private static byte[] tar(String name, byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
      TarArchiveEntry entry = new TarArchiveEntry(name);
      entry.setSize(contents.length);
      out.putArchiveEntry(entry);
      out.write(contents);
      out.closeArchiveEntry();
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(contents);
    }
    return bytes.toByteArray();
  }
}
