package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.sandbox.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab is still tested if an unrelated lab does not compile. */
@Tag("long")
class LabCompilerTest {

  @TempDir private Path folder;

  private final List<String> notes = new ArrayList<>();

  private Optional<String> compile(String broken) throws IOException {
    for (String name : List.of("kvsrv", "raft", "rsm", "kvraft")) {
      String text = "package " + name + "; class A {" + (name.equals(broken) ? "" : "}");
      Files.writeString(FileTree.withParents(folder.resolve("src", name, "A.java")), text);
    }
    List<Lab> labs =
        Lab.all(ProjectLayout.CURRENT).stream().filter(lab -> lab.part().matches("[234]")).toList();
    try (Sandbox sandbox = Sandbox.forOwnCode()) {
      return new LabCompiler(
              ProjectLayout.CURRENT,
              sandbox,
              new SandboxedCompiler(sandbox),
              labs,
              notes,
              List.of())
          .compile(folder.resolve("src"), folder.resolve("classes/own"));
    }
  }

  private Path compiled(String name) {
    return folder.resolve("classes/own").resolve(name).resolve("A.class");
  }

  @Test
  void skipsLabsThatNeedABrokenPackage() throws IOException {
    assertThat(compile("rsm")).isEmpty();
    assertThat(notes)
        .singleElement()
        .asString()
        .containsSubsequence("kvraft", "rsm", ": rsm/A.java:1: error:");
    assertThat(compiled("kvsrv")).exists();
    assertThat(compiled("raft")).exists();
    assertThat(compiled("rsm")).doesNotExist();
  }

  @Test
  void compilesLabsThatDoNotNeedABrokenPackage() throws IOException {
    assertThat(compile("kvsrv")).isEmpty();
    assertThat(notes)
        .singleElement()
        .asString()
        .contains(": kvsrv/A.java:1: error:")
        .doesNotContain("raft", "rsm");
    assertThat(compiled("kvsrv")).doesNotExist();
    assertThat(compiled("kvraft")).exists();
  }
}
