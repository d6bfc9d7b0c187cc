package released;

import static org.assertj.core.api.Assertions.assertThat;

import architecture.ApiStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import labkit.FileTree;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.cluster.environment.OperationRecorder;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import ownlab.KitCopy;

/** A lab that an instructor wrote by following a released tutorial works with this kit. */
class CustomLabTest {

  @TempDir private Path folder;

  /** Most releases left the tutorial's lab as it was. */
  static Collection<Path> labs() throws IOException {
    Map<List<String>, Path> byContent = new LinkedHashMap<>();
    for (Path lab :
        Release.containing("own-lab").map(release -> release.file("own-lab")).toList()) {
      List<String> content = new ArrayList<>();
      for (Path file : FileTree.files(lab).stream().sorted().toList()) {
        content.add(lab.relativize(file) + Files.readString(file));
      }
      byContent.putIfAbsent(content, lab);
    }
    return byContent.values();
  }

  @ParameterizedTest
  @MethodSource("labs")
  @Tag("long")
  void stillCompiles(Path lab) throws IOException {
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
  void operationRecorderStillHasItsEarlierTypes() throws ClassNotFoundException {
    String earlier = "labkit.cluster.network.OperationRecorder";

    assertThat(load(earlier)).isAssignableFrom(OperationRecorder.class);
    assertThat(load(earlier + "$Running")).isAssignableFrom(OperationRecorder.Running.class);
  }

  private static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, CustomLabTest.class.getClassLoader());
  }

  @ParameterizedTest
  @MethodSource("labs")
  @MoreOf("AdaptedLabTest.theLastReleasesCustomLabStillPasses")
  void stillRunsInTheKitAndInAHandout(Path lab) throws Exception {
    KitCopy kit = KitCopy.create(folder);
    new Release(lab.resolve("..")).addCustomLabTo(folder);

    ShellCommand.Result solution = kit.run("make SIM=1 SEED=1 backup");
    ShellCommand.Result skeleton =
        kit.run(
            "make handout PARTS=backup && make -C target/handout/raft-labs SIM=1 SEED=1 backup");

    assertThat(solution.text()).contains("--- PASS: TestPrimaryCrashes");
    assertThat(solution.status()).isZero();
    assertThat(skeleton.text()).contains("put \"hello\", but got \"\"");
  }
}
