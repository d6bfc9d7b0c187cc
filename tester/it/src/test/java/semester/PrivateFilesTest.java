package semester;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.handout.leaks.UnpackedFiles;
import org.junit.jupiter.api.Test;

/** The instructor's private files stay out of a handout. They all have Secret in their names. */
@PartOfSemester
class PrivateFilesTest {

  @Test
  void excludesThemFromACustomLabsHandoutAndItsJars() throws Exception {
    Path out = Instructor.newFolder("echo");
    Path handout = out.resolve("raft-labs");

    assertThat(Instructor.run("make handout PARTS=echo OUT='%s'".formatted(out)))
        .contains("SecretTest.java is left out");
    assertThat(handout.resolve("docs/echo.md")).content().contains("(students/rpc.md#calls)");
    for (String list : List.of("labs", "lab-tests", "usage")) {
      assertThat(handout.resolve("build/" + list)).content().doesNotContain("Secret");
    }
    assertThat(namesIn(handout))
        .contains("src/test/java/echo/TestHelper.java", "echo/EchoService.class")
        .noneMatch(name -> name.contains("Secret"));
  }

  @Test
  void excludesThemFromLab4sHandoutAndItsJars() throws IOException {
    assertThat(namesIn(Instructor.handout()))
        .contains("kvraft/rpc/PutArgs.class")
        .noneMatch(name -> name.contains("Secret"));
  }

  @Test
  void refusesAHandoutUntilEachDoubtfulFileIsDeclaredPrivateOrPublic() {
    assertThat(Instructor.firstTry().text())
        .contains(
            "add the line !kvraft/rpc/SecretArgs.java",
            "add the line !backup/rpc/SecretNote.java",
            "add the line echo/TestHelper.java");
    assertThat(Instructor.firstTry().status()).isEqualTo(2);
  }

  private static List<String> namesIn(Path handout) throws IOException {
    return UnpackedFiles.below(handout).entries().stream()
        .map(it -> it.name().replaceFirst(".*!/", ""))
        .toList();
  }
}
