package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.engine.Reply;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.sandbox.ReadableFiles;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Submissions that contain only some labs' packages. */
@Tag("long")
class SeveralLabsTest extends GradingTestBase {

  private static final String LABS_2_AND_4 =
      """
      {"name": "several", "seeds": 1, "isolation": "none", "audit": "none", "raft": "given",
       "parts": [
        {"name": "2A", "tests": [{"name": "TestReliablePut", "points": 1}]},
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 1}]}]}
      """;

  private final ScriptedMachine scripted = useScriptedMachine();

  /** The compiler is real, and a run passes if it has the classes that its lab needs. */
  @BeforeEach
  void compileForReal() throws IOException {
    TestList tests = TestList.read(ProjectLayout.CURRENT);
    scripted.useTools(Sandbox::forOwnCode);
    scripted.replyWith(run ->
        tests.lab(run.task().test()).packages().stream()
                .allMatch(name -> Files.isDirectory(run.classes().resolve(name)))
            ? Reply.PASS
            : Reply.failure("a package is missing"));
  }

  @Test
  void usesTheKitsRaftOnlyForLab4() throws Exception {
    writePlan(LABS_2_AND_4);
    submitPackages("ada", "kvsrv", "rsm");

    run();

    assertThat(result("ada").parts()).extracting(PartResult::points).containsExactly(1.0, 1.0);
    assertThat(scripted.runs())
        .allMatch(run -> run.classes().endsWith("given") == run.task().test().endsWith("4A"));
  }

  /** The replay command works because a student without a Raft has the kit's too. */
  @Test
  void findsPublicSeedsForEachMemberOfAGroupOnTheKitsRaft() throws Exception {
    writePlan(LABS_2_AND_4.replaceFirst(".*2A.*", ""));
    scripted.useTools(Sandboxes::acceptingEverything);
    scripted.replyInTurn(Reply.failure("wrong value"));
    submitPackages("ada", "rsm");
    submitPackages("bob", "rsm");

    assertThat(run().out()).contains("2 graded");

    assertThat(scripted.runs()).allMatch(run -> run.classes().endsWith("classes/given"));
    for (String id : List.of("ada", "bob")) {
      assertThat(result(id).points()).hasValue(0);
      assertThat(out.resolve(id).resolve("feedback/index.html"))
          .content()
          .contains("make SIM=1 SEED=1 RUN=");
    }
  }

  /** A command has to fail on the Raft that the student will run it on. */
  @ParameterizedTest
  @CsvSource({"rsm, given", "raft rsm, own"})
  void searchesPublicSeedsOnTheRaftThatTheStudentHas(String packages, String raft)
      throws Exception {
    writePlan(LABS_2_AND_4.replaceFirst(".*2A.*", "").replace("given", "both"));
    scripted.useTools(Sandboxes::acceptingEverything);
    scripted.replyInTurn(Reply.failure("wrong value"));
    submitStubs("ada", packages.split(" ", -1));

    run();

    assertThat(scripted.runs())
        .filteredOn(run -> run.task().seed() == 1)
        .isNotEmpty()
        .allMatch(run -> run.classes().endsWith(raft));
  }

  @Test
  void suppliesGivenPackagesFromTheKit() throws Exception {
    String plan =
        """
        {"name": "given", "seeds": 1, "isolation": "none", "audit": "none", %s
         "parts": [{"name": "5A", "tests": [{"name": "TestInitQuery5A", "points": 1}]}]}
        """;
    ReadableFiles.copy(
        Path.of("src", "main", "java", "shardkv"), submissions.resolve("ada/shardkv"));

    writePlan(plan.formatted(""));
    run();
    assertThat(result("ada").status()).isEqualTo(Status.NOT_COMPILED);

    String given = "\"given\": [\"raft\", \"rsm\", \"kvsrv\"],";
    writePlan(plan.formatted(given));
    run();
    assertThat(result("ada").parts()).extracting(PartResult::points).containsExactly(1.0);
  }
}
