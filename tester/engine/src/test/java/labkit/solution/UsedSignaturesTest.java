package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsedSignaturesTest {

  private static final String SOLUTION =
      "package lab; public class Server implements Runnable { static final int LIMIT = 1;"
          + " Server(java.util.List<String> peers) {} public void run() {} void unused() {} }";

  private static final String TEST =
      "package lab; class LabTest { int limit = Server.LIMIT; Runnable server = new Server(null); }";

  @TempDir private static Path root;
  private static List<String> used = List.of();

  @TempDir private Path folder;

  @BeforeAll
  static void compileTheTest() throws IOException {
    Path solution = compile(root.resolve("solution"), "Server", SOLUTION);
    Path tests = compile(root.resolve("tests"), "LabTest", TEST, solution);
    used = UsedSignatures.of(tests, testSources(), solution);
  }

  private static Path testSources() {
    return root.resolve("tests/src");
  }

  private static Path compile(Path home, String name, String source, Path... classPath)
      throws IOException {
    Path file = FileTree.withParents(home.resolve("src/lab/" + name + ".java"));
    Files.writeString(file, source);
    Path classes = home.resolve("classes");
    List<String> options = List.of("-proc:none", "-d", classes.toString());
    assertThat(Compilation.compileSilently(List.of(file), List.of(classPath), options)).isEmpty();
    return classes;
  }

  private boolean matches(String source, String... packages) throws IOException {
    return UsedSignatures.areDeclaredIn(
        compile(folder, "Server", source), used, List.of(packages), testSources());
  }

  @Test
  void ignoresWhatTheTestsDoNotUse() throws IOException {
    String other =
        SOLUTION.replace("void unused() {}", "record Entry() {} Server() { this(null); }");
    assertThat(matches(other.replace("public class", "public final class"), "lab")).isTrue();
  }

  @Test
  void ignoresThePackagesOfOtherLabs() throws IOException {
    assertThat(matches("package lab; class Server {}", "otherlab")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " implements Runnable => ",
        "LIMIT => MAX",
        "<String> => <Integer>",
        "peers) => peers) throws Exception",
        "void unused() => Server(String ambiguous)",
        "{} } => {} } class Thread {}",
        "{} } => {} } class LabTest {}"
      })
  void leavesAnyOtherDifferenceToTheCompiler(String edit) throws IOException {
    String[] parts = edit.split(" => ", -1);
    assertThat(matches(SOLUTION.replace(parts[0], parts[1]), "lab")).isFalse();
  }
}
