package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.sandbox.ReadableFiles;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Submissions that contain only some labs' packages. */
@Tag("long")
@Tag("soak")
class SeveralLabsTest extends GradingTestBase {

  private static final String LABS_2_AND_4 =
      """
      {"name": "several", "seeds": 1, "isolation": "none", "audit": "none", "raft": "given",
       "parts": [
        {"name": "2A", "tests": [{"name": "TestReliablePut", "points": 1}]},
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 1}]}]}
      """;

  @Test
  void usesTheKitsRaftOnlyForLab4() throws Exception {
    writePlan(LABS_2_AND_4);
    submitPackages("ada", "kvsrv", "rsm");

    run();

    assertThat(result("ada").parts()).extracting(PartResult::points).containsExactly(1.0, 1.0);
  }

  /** The replay command works because a student without a Raft has the kit's too. */
  @Test
  void sharesPublicSeedsWithinAGroupOnTheKitsRaft() throws Exception {
    writePlan(LABS_2_AND_4.replaceFirst(".*2A.*", ""));
    for (String id : List.of("ada", "bob")) {
      edit(submitPackages(id, "rsm").resolve("rsm/Rsm.java"), "new Done(value)", "new Done(0)");
    }

    assertThat(run().out()).contains("2 graded");

    List<Path> journals = journals().stream().filter(file -> file.toFile().length() > 0).toList();
    assertThat(journals).hasSize(2);
    assertThat(journals.getLast())
        .as("equal files are run once")
        .hasSameBinaryContentAs(journals.getFirst());
    for (String id : List.of("ada", "bob")) {
      assertThat(result(id).points()).hasValue(0);
      assertThat(out.resolve(id).resolve("feedback/index.html"))
          .content()
          .contains("make RULES=1.2.0 SIM=1 SEED=1 RUN=");
    }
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
