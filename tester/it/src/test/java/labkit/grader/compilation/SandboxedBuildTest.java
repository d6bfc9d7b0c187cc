package labkit.grader.compilation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.SampleSettings;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.WorkingCopy;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import labkit.solution.Build;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab is still tested if an unrelated lab does not compile. */
@Tag("long")
class SandboxedBuildTest {

  @TempDir private Path folder;

  private final List<String> notes = new ArrayList<>();

  private Optional<Build.Rejection> compile(String broken) throws Exception {
    for (String name : List.of("kvsrv", "raft", "rsm", "kvraft")) {
      String text = "package " + name + "; class A {" + (name.equals(broken) ? "" : "}");
      Files.writeString(FileTree.withParents(folder.resolve("src", name, "A.java")), text);
    }
    List<Lab> labs =
        Lab.all(ProjectLayout.CURRENT).stream().filter(lab -> lab.part().matches("[234]")).toList();
    Submission submission = WorkingCopy.read(folder.resolve("src"), labs);
    try (Sandbox sandbox = Sandboxes.withoutVerifier()) {
      SandboxedBuild build =
          new SandboxedBuild(
              SampleSettings.open().kit(),
              sandbox,
              new SandboxedBuild.Request(
                  submission,
                  RaftImplementation.OWN,
                  folder,
                  List.of(),
                  labs,
                  /* lacksRaft= */ false),
              folder.resolve("src"));
      // These classes lack what the tests need, so the last step fails.
      Optional<Build.Rejection> rejection =
          build.run().filter(it -> it.step() != Build.Step.COMPILE_TESTS);
      notes.addAll(build.untestedLabs());
      return rejection;
    }
  }

  private Path compiled(String name) {
    return folder.resolve("classes/own").resolve(name).resolve("A.class");
  }

  @Test
  void skipsLabsThatNeedABrokenPackage() throws Exception {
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
  void compilesLabsThatDoNotNeedABrokenPackage() throws Exception {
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
