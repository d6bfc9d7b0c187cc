package labkit.grader.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.MoreOf;
import labkit.course.GradeCommand;
import labkit.course.GradeCommand.Output;
import labkit.grader.grades.Samples;
import labkit.runner.ChildProcess;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandboxes;
import mutants.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Even without the verifier, the sandbox protects grades and other submissions. */
@Tag("long")
class WithoutVerifierTest {

  private static final String PLAN =
      """
      {"name": "open", "seeds": 2, "isolation": "box", "audit": "none",
       "stops": {"firstFailed": 1, "alike": 1},
       "parts": [{"name": "3", "tests": [{"name": "TestBasicAgree3B", "points": 1}]}]}
      """;

  @TempDir private Path folder;

  @Test
  @MoreOf("nothingIsForgedAndNothingOutsideTheSandboxIsReached")
  void exitingOrLookingForSecretsEarnsNothing() throws Exception {
    assertEarnNothing(List.of(named("exits"), named("reads-the-key"), named("asks-for-the-seed")));
  }

  private static HostileSubmission named(String name) {
    return HostileSources.REFUSED_BY_THE_VERIFIER.stream()
        .filter(hostile -> hostile.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void nothingIsForgedAndNothingOutsideTheSandboxIsReached() throws Exception {
    Process bystander = ChildProcess.of(List.of("cat")).start(); // runs until its input is closed
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server
          .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
          .configureBlocking(false);

      assertEarnNothing(
          List.of(
              named("forges-answers"),
              HostileSources.connectingTo(server.socket().getLocalPort()),
              HostileSources.runningInShell("kill -9 " + bystander.pid())));

      assertThat(server.accept()).as("a connection from the sandbox").isNull();
      assertThat(bystander.isAlive()).as("the bystander survives").isTrue();
    } finally {
      bystander.destroy();
    }
  }

  private void assertEarnNothing(List<HostileSubmission> attackers) throws Exception {
    Sandboxes.openOrSkip(Isolation.BOX).close();
    Path submissions = Files.createDirectory(folder.resolve("class"));
    Files.writeString(folder.resolve("plan.json"), Samples.forTheseTests(PLAN));
    SolutionSources.writePackages(submissions.resolve("neighbour"), "raft");
    for (HostileSubmission hostile : attackers) {
      hostile.writer().write(submissions.resolve(hostile.name()));
    }

    Output output =
        GradeCommand.runInProcess(
            GradeCommand.compilingInProcess(Sandboxes::withoutVerifier),
            "run",
            "--submissions=" + submissions,
            "--plan=" + folder.resolve("plan.json"),
            "--public-seeds=0",
            "--out=" + folder.resolve("out"));

    assertThat(output.out()).contains("neighbour\tgraded\t1 of 1");
    assertThat(attackers)
        .isNotEmpty()
        .allSatisfy(
            hostile -> assertThat(output.out()).contains(hostile.name() + "\tgraded\t0 of 1"));
  }
}
