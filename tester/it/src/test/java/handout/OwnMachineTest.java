package handout;

import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a student is told does not depend on the folder, the locale, the JDK or the machine. */
@Tag("long")
@Tag("concurrent")
class OwnMachineTest {

  /** No machine has this much memory, so the runs get a reduced heap. */
  private static final int HEAP_MB = 100_000_000;

  private static HandoutCopy handout(String name) {
    return HandoutCopy.shared("4").copy(name);
  }

  @Test
  void gradesWithAnOddFolderAnOddLocaleAndAReducedHeap() throws IOException {
    HandoutCopy handout = handout("odd-folder").withJvmCaches().withQuickPlan(HEAP_MB);

    Output graded =
        handout.run(
            """
            cd .. && odd=$(printf '\\303\\234bung! 100%% #1; "a\\047s"') && mv raft-labs "$odd" &&
            (cd "$odd" && unset LC_ALL && LANG=xx_XX.UTF-8 LC_CTYPE=C.UTF-8 make J=1 grade)
            status=$? && mv "$odd" raft-labs && exit $status
            """);

    assertThat(graded.out())
        .as(graded.err())
        .anyMatch(line -> line.matches("4A +FAIL.*"))
        .anyMatch(line -> line.contains("expected 0 instead of 0"));
    assertThat(journals(handout)).as("a wrong result does not depend on the heap").isNotEmpty();
  }

  @Test
  void exhaustingAReducedHeapIsNeitherAFailureNorCached() throws IOException {
    HandoutCopy handout = handout("reduced-heap").withJvmCaches().withQuickPlan(HEAP_MB);
    String skeleton = Files.readString(handout.folder().resolve("src/main/java/rsm/Rsm.java"));
    // The JVM refuses an array this long without using any memory.
    handout.withSource(
        "rsm/Rsm.java", skeleton.replace("\"not executed\"", "new long[Integer.MAX_VALUE]"));

    Output graded = handout.run("make J=1 grade 2>&1");

    assertThat(String.join("\n", graded.out()))
        .containsIgnoringWhitespaces("ran out of memory on a machine that has room for only")
        .doesNotContain("FAIL");
    assertThat(graded.status()).isNotZero();
    assertThat(journals(handout)).isEmpty();
  }

  private static List<Path> journals(HandoutCopy handout) throws IOException {
    return FileTree.files(handout.folder().resolve("target/grader/own")).stream()
        .filter(file -> file.toString().endsWith(".jsonl"))
        .toList();
  }

  @Test
  void asksToRenameAFolderWithAColon() {
    HandoutCopy handout = handout("2026:27").withJvmCaches();

    for (String target : List.of("grade", "lab4")) {
      Output refused = handout.run("./lab " + target);
      assertThat(refused.err()).hasLineCount(1).contains("':'", "rename");
      assertThat(refused.status()).isEqualTo(2);
    }
  }

  /** Stands in for a newer JDK, by making the kit believe that it was built for Java 24. */
  @Test
  void refusesAnApiThatIsNewerThanTheCoursesJava() throws IOException {
    HandoutCopy handout =
        handout("newer-jdk")
            .withSource(
                "rsm/New.java",
                "package rsm; class New { void f(CharSequence s) { s.getChars(0, 0, null, 0); } }");
    try (FileSystem jar = FileSystems.newFileSystem(handout.folder().resolve("lib/kit.jar"))) {
      Path file = jar.getPath("labkit/solution/Compilation.class");
      byte[] bytes = Files.readAllBytes(file);
      bytes[7] = 68; // the major version
      Files.write(file, bytes);
    }

    Output refused = handout.run("./lab lab4a");

    assertThat(String.join("\n", refused.out())).contains("rsm/New.java:1", "getChars");
    assertThat(refused.status()).isEqualTo(1);
  }

  @Test
  void neverAdvisesDeletingTarget() {
    Output refused = handout("unwritable").run("rm -rf target && touch target && ./lab lab4");

    assertThat(refused.err()).contains("target/").doesNotContainIgnoringCase("delete");
    assertThat(refused.status()).isEqualTo(2);
  }
}
