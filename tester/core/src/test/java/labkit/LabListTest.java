package labkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LabListTest {

  private static final String ECHO = "echo1 echo echo.EchoTest echo an echo server\n";

  @TempDir private Path root;

  private ProjectLayout project(String text, String encoding) throws IOException {
    ProjectLayout project = new ProjectLayout(root);
    Files.writeString(FileTree.withParents(project.labList()), text, Charset.forName(encoding));
    Files.writeString(FileTree.withParents(project.testSource("echo.EchoTest")), "");
    return project;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void readsTheListHoweverItWasSaved(String encoding) throws IOException {
    String line = " Echo.1\techo\u00a0echo.EchoTest  raft,echo  caf\u00e9 au lait\r\n";

    assertThat(Lab.all(project("  # a comment\r\n\r\n" + line + line, encoding)))
        .singleElement()
        .satisfies(lab -> {
          assertThat(lab.name()).isEqualTo("Echo.1");
          assertThat(lab.packages()).containsExactly("raft", "echo");
          assertThat(lab.description()).isEqualTo("caf\u00e9 au lait");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"windows-1252", "UTF-16LE"})
  void refusesAnotherEncoding(String encoding) {
    assertThatThrownBy(() -> Lab.all(project("# caf\u00e9", encoding)))
        .isInstanceOf(LabList.InvalidException.class)
        .hasMessageEndingWith("labs: " + TextFile.PROBLEM);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          b b b.BTest b                    ; a description
          b b.BTest b no part              ; third column
          b b BTest b no package           ; not BTest
          b b b.BTest.java b a file        ; not b.BTest.java
          b b b/BTest b a path             ; not b/BTest
          b b b.BTest raft, b a space      ; not raft,
          b:1 b b.BTest b a colon          ; b:1
          all b b.BTest b a command        ; the kit's commands
          serve b b.BTest b a command      ; the kit's commands
          echo1 b b.BTest b the same name  ; also defines echo1
          """)
  void namesTheLineThatIsMalformed(String line, String problem) throws IOException {
    ProjectLayout project = project(ECHO + line, "UTF-8");

    assertThatThrownBy(() -> Lab.all(project))
        .isInstanceOf(LabList.InvalidException.class)
        .hasMessageContainingAll("labs:2: ", problem);
  }

  @Test
  void aSeparateSolutionIsTheDefaultUntilTheMainSourcesHaveOne() throws IOException {
    ProjectLayout project = project("echo1 echo echo.EchoTest raft,echo x", "UTF-8");
    Lab lab = Lab.all(project).getFirst();
    assertThat(Lab.precompiledPackages(List.of(lab))).containsExactly("raft");

    Path separate = Files.createDirectories(project.separateSolutions().resolve("echo"));
    Files.createFile(FileTree.withParents(project.mainSources().resolve("echo/rpc/Echo.java")));
    assertThat(lab.defaultSolution()).isEqualTo(separate);
    assertThat(Lab.precompiledPackages(List.of(lab))).isEmpty();

    Files.createFile(project.mainSources().resolve("echo/Server.java"));
    assertThat(lab.defaultSolution()).isEqualTo(project.mainSources());
  }

  @Test
  void notesMissingFilesAndKeepsTheOtherLabs() throws IOException {
    ProjectLayout project =
        project(ECHO + "a a echo.EchoTset echo x\nb b echo.EchoTest ehco x", "UTF-8");

    assertThat(Lab.all(project)).extracting(Lab::name).containsExactly("echo1", "b");
    assertThat(LabList.notes(project))
        .satisfiesExactly(
            note -> assertThat(note).contains("echo.EchoTset"),
            note -> assertThat(note).contains("package ehco"));
  }
}
