package handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;
import labkit.files.FileTree;
import labkit.grader.submissions.LabLabel;
import labkit.packaging.Archive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code make lab4a} and its siblings refuse, and what they warn about. */
@Tag("long")
@Tag("concurrent")
class HandInTest {

  private static final String LIBRARY = "package com.acme; public class Text {}";
  private static final String USES_LIBRARY =
      "package rsm;\nimport com.acme.Text;\nclass Uses { Object it = new Text(); }";

  private static HandoutCopy handout(String name) {
    return HandoutCopy.shared("4").copy(name).withJvmCaches();
  }

  @Test
  void packsTheStudentsFilesAlthoughALaterPartDoesNotCompileAndKeepsEveryEarlierZip()
      throws IOException {
    HandoutCopy handout =
        handout("hand-in-4a")
            .withSource("kvraft/Clerk.java", "oops")
            .withSource("rsm/notes.txt", "");
    Path zip = handout.folder().resolve("target/handin/lab4a.zip");
    Files.writeString(FileTree.withParents(zip), "the student's own");
    Archive.write(
        handout.folder().resolve("src/main/java/backup.zip"),
        Map.of("rsm/Op.java", "package rsm; class Op { not Java }".getBytes(UTF_8)));

    Output packed = handout.run("make lab4a");

    assertThat(packed.status()).isZero();
    assertThat(packed.out())
        .anyMatch(line -> line.contains("rsm/Rsm.java"))
        .anyMatch(line -> line.startsWith("note: ") && line.contains("kvraft/Clerk.java:1"))
        .noneMatch(line -> line.startsWith("note: ignored") && line.contains("kvraft/"))
        .anyMatch(
            line -> line.startsWith("warning: ") && line.contains("rsm is still the starter"));
    assertThat(Archive.read(zip, _ -> true).keySet())
        .map(name -> name.replace("src/main/java/", ""))
        .containsExactly(
            "kvraft/Clerk.java",
            "kvraft/KvServer.java",
            "rsm/Op.java",
            "rsm/Rsm.java",
            LabLabel.FILE);
    assertThat(Archive.read(zip, _ -> true).get(LabLabel.FILE))
        .asString(UTF_8)
        .isEqualTo("Lab 4A\n");
    assertThat(zip.resolveSibling("earlier/lab4a-1.zip")).hasContent("the student's own");
    assertThat(handout.run("./lab lab4b").status()).isEqualTo(1);
  }

  @Test
  void packsTheSubpackagesThatTheSolutionUses() throws IOException {
    HandoutCopy handout =
        handout("hand-in-subpackages")
            .withSource("kvraft/A.java", "package kvraft; class A { kvraft.store.Table table; }")
            .withSource("kvraft/store/Table.java", "package kvraft.store; public class Table {}")
            .withSource("rsm/B.java", "package rsm; class B { rsm.log.index.Slot slot; }")
            .withSource("rsm/log/index/Slot.java", "package rsm.log.index; public class Slot {}");

    assertThat(handout.run("./lab lab4").status()).isZero();

    assertThat(Archive.read(handout.folder().resolve("target/handin/lab4.zip"), _ -> true).keySet())
        .contains("src/main/java/kvraft/store/Table.java", "src/main/java/rsm/log/index/Slot.java");
  }

  @Test
  void refusesCodeThatBreaksARuleAndKeepsTheZip() throws IOException {
    HandoutCopy handout =
        handout("hand-in-refused")
            .withQuickPlan(256)
            .withSource(
                "rsm/Env.java", "package rsm; class Env { String x = System.getenv(\"X\"); }");
    Path zip = handout.folder().resolve("target/handin/lab4a.zip");
    Files.writeString(FileTree.withParents(zip), "an accepted version");

    Output refused = handout.run("./lab lab4a");

    assertThat(refused.status()).isEqualTo(1);
    assertThat(String.join(" ", refused.out())).contains("getenv", "earlier version");
    assertThat(zip).hasContent("an accepted version");
    assertThat(handout.run("./lab J=1 grade").out())
        .map(line -> line.strip().replaceAll(" +", " "))
        .startsWith("code FAIL", "4A not graded - of 2");
  }

  @Test
  void packsALibrarysSourceAndAPartAlthoughAnUngradedOneBreaksARule() throws IOException {
    HandoutCopy handout =
        handout("hand-in-ungraded")
            .withReference()
            .withSource("rsm/Uses.java", USES_LIBRARY)
            .withSource("com/acme/Text.java", LIBRARY)
            .withQuickPlan(256)
            .withSource(
                "kvraft/Home.java",
                "package kvraft; class Home { java.io.File file = new java.io.File(\"\"); }");

    Output packed = handout.run("./lab lab4a");

    assertThat(packed.status()).isZero();
    assertThat(packed.out())
        .anyMatch(line -> line.contains("com/acme/Text.java"))
        .noneMatch(line -> line.startsWith("warning: "));
  }

  @Test
  void saysThatTheGraderTakesALibraryOnlyAsSourceCode(@TempDir Path folder) throws IOException {
    HandoutCopy handout =
        handout("hand-in-library").withQuickPlan(256).withSource("rsm/Uses.java", USES_LIBRARY);
    Path source = Files.writeString(folder.resolve("Text.java"), LIBRARY);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, source.toString()))
        .isZero();
    Path jar = handout.folder().resolve("lib/acme.jar");
    Archive.write(
        jar, Map.of("com/acme/Text.class", Files.readAllBytes(folder.resolve("Text.class"))));

    assertThat(handout.run("./lab class-path rsm1").err())
        .contains("rsm/Uses.java uses lib/acme.jar, but the grader uses no jars");
    assertThat(String.join("\n", handout.run("./lab lab4a").out()))
        .contains("if com.acme is a library's package", "No zip");
  }
}
