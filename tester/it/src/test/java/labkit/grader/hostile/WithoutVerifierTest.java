package labkit.grader.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import labkit.grader.GradeCommand;
import labkit.grader.GradeCommand.Output;
import mistakes.SolutionSources;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Even without the verifier, the sandbox protects grades and other submissions. */
@Tag("long")
@Tag("soak")
class WithoutVerifierTest {

  private static final String ACCEPTS_ALL =
      """
      package labkit.grader.submissions;
      public final class SandboxedVerifier {
        public SandboxedVerifier(labkit.grader.submissions.Sandbox sandbox) {}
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
      List.of(
          "forges-answers",
          "exits",
          "reads-the-key",
          "asks-for-the-seed",
          "calls-home",
          "starts-a-shell");

  @TempDir private Path folder;

  @Test
  void nothingIsForgedAndOtherGradesAreUnaffected() throws Exception {
    Path submissions = Files.createDirectory(folder.resolve("class"));
    Files.writeString(folder.resolve("plan.json"), PLAN);
    SolutionSources.writeReference(submissions.resolve("neighbour"));
    for (HostileSubmission hostile : HostileSubmission.all()) {
      if (MUST_FAIL.contains(hostile.name())) {
        hostile.writer().write(submissions.resolve(hostile.name()));
      }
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
    assertThat(MUST_FAIL)
        .allSatisfy(name -> assertThat(output.out()).contains(name + "\tgraded\t0 of 1"));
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
