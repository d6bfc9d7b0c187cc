package released;

import static org.assertj.core.api.Assertions.assertThat;

import architecture.ApiStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import ownlab.KitCopy;

/** A lab that an instructor wrote by following the last release's tutorial works with this kit. */
class CustomLabTest {

  @TempDir private Path folder;

  @Test
  @Tag("long")
  void stillCompiles() throws IOException {
    Path lab = Release.last().file("own-lab");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    for (Path root :
        List.of(ProjectLayout.CURRENT.mainSources(), ProjectLayout.CURRENT.testSources())) {
      FileTree.files(lab.resolve(root)).forEach(file -> arguments.add(file.toString()));
    }

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new));

    assertThat(status).isZero();
    assertThat(ApiStatus.internalsUsedBy(folder)).isEmpty();
  }

  @Test
  @MoreOf("AdaptedLabTest.theLastReleasesCustomLabStillPasses")
  void stillRunsInTheKitAndInAHandout() throws Exception {
    KitCopy kit = KitCopy.create(folder);
    Release.last().addCustomLabTo(folder);

    ShellCommand.Result solution = kit.run("make SIM=1 SEED=1 backup");
    ShellCommand.Result skeleton =
        kit.run(
            "make handout PARTS=backup && make -C target/handout/raft-labs SIM=1 SEED=1 backup");

    assertThat(solution.text()).contains("--- PASS: TestPrimaryCrashes");
    assertThat(solution.status()).isZero();
    assertThat(skeleton.text()).contains("put \"hello\", but got \"\"");
  }
}
