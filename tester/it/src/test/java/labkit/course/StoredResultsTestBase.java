package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The base class for tests that start once ada has been graded on a scripted machine. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
abstract class StoredResultsTestBase extends GradingTestBase {

  static final String ONE_TEST =
      Samples.forTheseTests(
          """
          {"name": "small", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
            {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 4}]}]}
          """);

  final ScriptedMachine scripted = useScriptedMachine();
  String planFile;
  String keyFile;

  @BeforeEach
  void gradeAda() throws Exception {
    planFile = writePlan(ONE_TEST);
    keyFile = planFile + ".key";
    ScriptedUploads.write(submissions, "ada", ScriptedUploads.CORRECT, 0);
    assertThat(run().status()).isZero();
  }

  /** The newest of ada's facts of one kind. */
  Path fact(String kind) throws IOException {
    Facts facts = new Facts(out.resolve("ada"));
    return facts.folder().resolve(facts.names(kind).getLast());
  }
}
