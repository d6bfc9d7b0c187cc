package ownlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import labkit.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An instructor's private files stay out of the handout. Here they all have Secret in their name.
 */
@Tag("long")
class PrivateFilesTest {

  @TempDir private Path folder;

  @Test
  @Tag("soak")
  void excludesPrivateFilesFromTheHandoutAndItsJars() throws Exception {
    KitCopy kit = KitCopy.create(folder);
    // This lab lists its contract and tests explicitly, as the first releases required.
    append("build/labs", "echo echo echo.EchoTest echo an echo server");
    append("build/labs", "exam echo echo.SecretTest echo the Secret exam");
    append("build/kit-files", "echo/EchoService.java");
    append("build/lab-tests", "echo/EchoTest.java");
    append("src/main/java/echo/EchoService.java", "package echo; public interface EchoService {}");
    append("src/main/java/echo/Echo.java", "package echo; public class Echo {}");
    append("src/skeleton/java/echo/Echo.java", "package echo; public class Echo {}");
    append(
        "src/test/java/echo/EchoTest.java", "package echo; class EchoTest { TestHelper helper; }");
    append("src/test/java/echo/TestHelper.java", "package echo; class TestHelper {}");
    append("src/test/java/echo/SecretTest.java", "package echo; class SecretTest {}");
    append(
        "src/main/java/echo/rpc/SecretCalls.java",
        "package echo.rpc; class SecretCalls { echo.Echo echo; }");
    for (String file :
        List.of(
            "src/skeleton/java/echo/Secret.java.orig",
            "src/test/java/echo/Secret.java~",
            "src/handout/.git/Secret",
            "docs/Secret-lab3.md",
            "docs/Secret/lab3.md",
            "docs/pictures/Secret.png",
            "scripts/Secret.play")) {
      append(file, "private");
    }
    append(
        "src/main/java/kvraft/rpc/SecretArgs.java", "package kvraft.rpc; record SecretArgs() {}");

    append("src/handout/docs/echo.md", "# Echo\n\nRead about [calls](rpc.md#calls).");

    ShellCommand.Result refused = kit.run("make handout PARTS=echo");
    append("build/kit-files", "!kvraft/rpc/SecretArgs.java");
    ShellCommand.Result made = kit.run("make handout PARTS=echo");

    assertThat(refused.text()).contains("add the line !kvraft/rpc/SecretArgs.java");
    assertThat(refused.status()).isEqualTo(2);
    assertThat(made.status()).as(made.text()).isZero();
    assertThat(made.text())
        .contains(
            "SecretTest.java is left out",
            "TestHelper.java is published although",
            "echo/Echo.java is identical to");
    assertThat(folder.resolve("target/handout/raft-labs/docs/echo.md"))
        .content()
        .contains("(students/rpc.md#calls)");
    for (String list : List.of("labs", "lab-tests", "usage")) {
      assertThat(folder.resolve("target/handout/raft-labs/build/" + list))
          .content()
          .doesNotContain("Secret");
    }
    assertThat(namesInHandout())
        .contains("src/test/java/echo/TestHelper.java", "echo/EchoService.class")
        .noneMatch(name -> name.contains("Secret"));
  }

  private void append(String file, String line) throws IOException {
    Files.writeString(
        FileTree.withParents(folder.resolve(file)),
        line + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private List<String> namesInHandout() throws IOException {
    Path handout = folder.resolve("target/handout/raft-labs");
    List<String> names = new ArrayList<>();
    for (Path file : FileTree.files(handout)) {
      names.add(handout.relativize(file).toString());
      if (file.toString().matches(".*\\.(jar|zip)")) {
        try (ZipFile jar = new ZipFile(file.toFile())) {
          jar.stream().forEach(entry -> names.add(entry.getName()));
        }
      }
    }
    return names;
  }
}
