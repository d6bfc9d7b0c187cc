package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.TestArchives;
import labkit.sandbox.Sandboxes;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An instructor's decision holds until the submission or the assignment changes. */
@Tag("long")
class DecideCommandTest extends StoredResultsTestBase {

  @ParameterizedTest
  @EnumSource(names = {"GRADED", "REVIEW", "REFUSED", "NOT_COMPILED"})
  void survivesRegradingUntilItIsRemoved(Status status) throws Exception {
    regradeAs(status);
    String header = Files.readAllLines(out.resolve("grades.csv")).getFirst();

    assertThat(decide("1.5", "Uses a static Map<K, V>").status()).isZero();
    assertThat(merge().status()).isZero();

    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,1.5,4.0,", header);
    for (String page : List.of("report.html", "ada/feedback/index.html")) {
      assertThat(out.resolve(page)).content().contains("1.5 of 4", "static Map&lt;K, V&gt;");
    }
    assertThat(decide("--remove").status()).isZero();
    assertThat(result("ada").status()).isEqualTo(status);
    assertThat(result("ada").isDecided()).isFalse();
  }

  @Test
  void needsReviewAfterAResubmissionEvenIfBothWereRefused() throws Exception {
    submitOnly("first.zip");
    decide("1", "Sent by email");
    submitOnly("second.zip");
    assertNeedsReview();
    assertThat(result("ada").why().getFirst()).startsWith("the upload or the code to grade");

    decide("2", "Sent again");
    assertThat(result("ada").points()).hasValue(2);
    assertThat(out.resolve("grading.log")).content().contains("Sent by email");
  }

  @Test
  void countsEvenIfTheTablesCannotBeWritten() throws Exception {
    Files.delete(out.resolve("ada/.cache.json"));
    Files.createDirectories(out.resolve("ada/.cache.json/in-the-way"));
    assertThat(decide("1", "Shared state").combined())
        .contains("your change counts")
        .endsWith("status 3");

    FileTree.delete(out.resolve("ada/.cache.json"));
    grade("export", "autolab", out.toString());
    assertThat(out.resolve("grades.csv")).content().contains("ada,GRADED,1.0,");
  }

  @Test
  void needsReviewIfTheTotalChanges() throws Exception {
    decide("4", "Correct");
    edit(out.resolve("plan.json"), "\"points\": 4", "\"points\": 40");
    assertNeedsReview();
  }

  @Test
  void needsReviewIfTheTestsGiveOtherPoints() throws Exception {
    regradeAs(Status.NOT_COMPILED);
    decide("1", "For the design");
    scripted.useTools(Sandboxes::acceptingEverything);
    run();
    assertNeedsReview();
    assertThat(result("ada").why().getFirst())
        .startsWith("the submission now earns 4 points, but earned 0");
  }

  @Test
  void waitsForRunsThatMayChangeThePoints() throws Exception {
    decide("3", "Late");
    edit(out.resolve("plan.json"), "\"seeds\": 1", "\"seeds\": 2");
    assertThat(merge().status()).isEqualTo(3);
  }

  @Test
  void leavesNoGradeIfItsFactIsDamaged() throws Exception {
    decide("0", "Copied");
    Files.writeString(fact("decision"), "{");
    assertThat(merge().combined()).contains(fact("decision").toString()).endsWith("status 3");
    assertThat(out.resolve("grades.csv")).content().contains("ada,NO_RESULT,,");
  }

  @Test
  void reachesAnExportThatHasNoTotal() throws Exception {
    decide("1", "Shared state");
    grade("export", "autolab", out.toString());
    assertThat(out.resolve("ada/exports/autolab.txt")).content().contains("{\"3A\":1.0}");
  }

  @Test
  void aReasonMayStartWithAMinusSign() throws Exception {
    assertThat(decide("1", "-3 for shared state").status()).isZero();
    assertThat(result("ada").decision()).isEqualTo("-3 for shared state");
    assertThat(decide("1", "why", "--force").status()).isEqualTo(2);
  }

  @Test
  void expandsALeadingTilde() throws Exception {
    assertThat(grade("decide", "~/no-such-results", "ada", "1", "why").err())
        .startsWith("/")
        .contains("/no-such-results ")
        .doesNotContain("~");
  }

  @Test
  void refusesBadArguments() throws Exception {
    for (String words :
        List.of("5 why", "-1 why", "NaN why", "1,5 why", "1", "--remove", "1 why --remove")) {
      Output output = decide(StringUtils.split(words));
      assertThat(output.status()).as(words).isEqualTo(2);
      assertThat(output.err()).hasLineCount(1);
    }
    assertThat(grade("decide", out.toString(), "Ada", "1", "why").status()).isEqualTo(2);
    assertThat(out.resolve("ada/decision.json")).doesNotExist();
  }

  private void regradeAs(Status status) throws Exception {
    if (status == Status.REFUSED) {
      submitOnly("empty.zip");
      return;
    }
    if (status == Status.NOT_COMPILED) {
      scripted.useTools(() -> Sandboxes.rejectingWith("raft/Raft.java:1: error: wrong"));
    } else if (status == Status.REVIEW) {
      scripted.replyInTurn(new Reply.IsUndecided("a check crashed"));
    }
    ScriptedUploads.write(submissions, "ada", ScriptedUploads.CORRECT, 1);
    run();
  }

  /** Replaces ada's upload with one that has no code. */
  private void submitOnly(String name) throws Exception {
    submissions = folder.resolve(name + "-batch");
    TestArchives.put(submissions, "ada/" + name, TestArchives.bytes(name));
    run("--only=ada", "--replace");
    assertThat(result("ada").submissionHash()).isEmpty();
  }

  private void assertNeedsReview() throws Exception {
    assertThat(merge().status()).isEqualTo(1);
    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);
  }

  private Output decide(String... more) throws Exception {
    return grade(ArrayUtils.addAll(new String[] {"decide", out.toString(), "ada"}, more));
  }
}
