package labkit.grader.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import labkit.course.GradeCommand;
import labkit.course.GradeCommand.Output;
import labkit.runner.ChildProcess;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Even without the verifier, the sandbox protects grades and other submissions. */
@Tag("long")
@Tag("soak")
class WithoutVerifierTest {

  private static final String ACCEPTS_ALL =
      """
      package labkit.grader.compilation;
      public final class SandboxedVerifier {
        public SandboxedVerifier(labkit.grader.sandbox.Sandbox sandbox) {}
        VerifierResult verify(java.nio.file.Path classes, java.util.List<String> allowed) {
          return new VerifierResult(java.util.List.of(), java.util.List.of());
        }
      }
      """;

  private static final String PLAN =
      """
      {"name": "open", "seeds": 2, "isolation": "box", "audit": "none",
       "stops": {"firstFailed": 1, "alike": 1},
       "parts": [{"name": "3", "tests": [{"name": "TestBasicAgree3B", "points": 1}]}]}
      """;

  /** These fail or exit before the test finishes. */
  private static final List<String> MUST_FAIL =
      List.of("forges-answers", "exits", "reads-the-key", "asks-for-the-seed");

  @TempDir private Path folder;

  @Test
  void nothingIsForgedAndOtherGradesAreUnaffected() throws Exception {
    assertEarnNothing(
        HostileSubmission.all().stream()
            .filter(hostile -> MUST_FAIL.contains(hostile.name()))
            .toList());
  }

  @Test
  void noServerOrProcessOutsideTheSandboxIsReached() throws Exception {
    Process bystander = ChildProcess.of(List.of("cat")).start(); // runs until its input is closed
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server
          .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
          .configureBlocking(false);

      assertEarnNothing(
          List.of(
              HostileSources.connectingTo(server.socket().getLocalPort()),
              HostileSources.runningInShell("kill -9 " + bystander.pid())));

      assertThat(server.accept()).as("a connection from the sandbox").isNull();
      assertThat(bystander.isAlive()).as("the bystander survives").isTrue();
    } finally {
      bystander.destroy();
    }
  }

  private void assertEarnNothing(List<HostileSubmission> attackers) throws Exception {
    Path submissions = Files.createDirectory(folder.resolve("class"));
    Files.writeString(folder.resolve("plan.json"), PLAN);
    SolutionSources.writeReference(submissions.resolve("neighbour"));
    for (HostileSubmission hostile : attackers) {
      hostile.writer().write(submissions.resolve(hostile.name()));
    }

    ProcessBuilder grader =
        GradeCommand.process(
            verifierThatAcceptsAll() + File.pathSeparator,
            "run",
            "--submissions=" + submissions,
            "--plan=" + folder.resolve("plan.json"),
            "--out=" + folder.resolve("out"));
    Output output = GradeCommand.run(grader, folder);

    assertThat(output.out()).contains("neighbour\tgraded\t1 of 1");
    assertThat(attackers)
        .isNotEmpty()
        .allSatisfy(
            hostile -> assertThat(output.out()).contains(hostile.name() + "\tgraded\t0 of 1"));
  }

  private Path verifierThatAcceptsAll() throws Exception {
    Path source = Files.writeString(folder.resolve("SandboxedVerifier.java"), ACCEPTS_ALL);
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String[] arguments = {
      "-d", "" + classes, "-cp", System.getProperty("java.class.path"), "" + source
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return classes;
  }
}
