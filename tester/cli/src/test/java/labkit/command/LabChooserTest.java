package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands choose among the labs that a handout has, and leave out a Raft that it provides. */
class LabChooserTest {

  private static final Variables NO_VARIABLES = Variables.of(Map.of(), Map.of());

  @TempDir private Path folder;

  @Test
  void thePlaygroundStartsWithRaftOrElseTheFirstLabThatHasScripts() throws IOException {
    assertThat(chooserOf("mr", "kvsrv1", "raft1").defaultForPlayground().name()).isEqualTo("raft1");
    assertThat(chooserOf("mr", "kvsrv1", "rsm1").defaultForPlayground().name()).isEqualTo("kvsrv1");
  }

  @Test
  void refusesThePlaygroundAndSuggestsNoOtherLabIfNoneHasScripts() throws IOException {
    LabChooser chooser = chooserOf("mr");

    assertThatThrownBy(chooser::defaultForPlayground).isInstanceOf(UsageException.class);
    assertThatThrownBy(() -> chooser.forScripts(chooser.labs().getFirst()))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith("does not support scripts");
  }

  @Test
  void allSkipsTheTestsOfAGivenRaft() throws IOException {
    MultiTargetRun all =
        new MultiTargetRun(handoutWithGivenRaft(), CommandLineArgs.parse(List.of()), NO_VARIABLES);

    assertThat(all.studentLabs(allLabs()))
        .map(Lab::name)
        .contains("rsm1", "kvraft1")
        .doesNotContain("raft1");
  }

  private static List<Lab> allLabs() throws IOException {
    return Lab.all(ProjectLayout.CURRENT);
  }

  private static LabChooser chooserOf(String... names) throws IOException {
    List<Lab> labs = allLabs().stream().filter(it -> List.of(names).contains(it.name())).toList();
    return new LabChooser(labs, NO_VARIABLES);
  }

  private ProjectLayout handoutWithGivenRaft() throws IOException {
    ProjectLayout handout = new ProjectLayout(folder);
    Files.copy(ProjectLayout.CURRENT.labList(), FileTree.withParents(handout.labList()));
    Files.createFile(FileTree.withParents(handout.testSource("raft.RaftTest")));
    Path jar = FileTree.withParents(handout.givenJar("raft"));
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      zip.putNextEntry(new ZipEntry("raft/Raft.class"));
    }
    return handout;
  }
}
