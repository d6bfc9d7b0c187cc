package labkit.course.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import labkit.ProjectLayout;
import labkit.course.results.ClassResults;
import labkit.events.Report;
import labkit.events.Report.Line;
import labkit.events.Report.Role;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.execution.Failure;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Audit;
import labkit.grader.grades.SubmissionResult.Cost;
import labkit.grader.grades.SubmissionResult.PartResult;
import labkit.grader.grades.SubmissionResult.PlanId;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;
import labkit.sandbox.Isolation;
import labkit.verdict.TaskResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both pages lead with what their reader has to act on, and fold the rest away. */
class PageOrderTest {

  private static final String ELECTION = "TestReElection3A";
  private static final String BACKUP = "TestBackup3B";
  private static final String REJOIN = "TestRejoin3B";
  private static final int RUNS = 10;

  @TempDir private Path out;

  // ---- Feedback

  @Test
  void feedbackLeadsWithScoresThenTheFirstBugAndItsReplayCommand() throws IOException {
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 10, ""), part("3B", 4.5, "Some arithmetic.")),
            passed(ELECTION),
            failed(BACKUP, 5, "stale vote"));
    result.write(out.resolve("ada"));
    Replay replay =
        new Replay(BACKUP, 1, ReplaysFile.SeedSource.PUBLIC, "make SEED=7 raft1")
            .printing(
                failure(
                    "stale vote",
                    "no agreement",
                    new Line(
                        Role.SUSPECT,
                        6,
                        "Raft.vote (Raft.java:9)",
                        "if (a <b) {",
                        Report.Visibility.ALWAYS)));
    new ReplaysFile(result.submissionHash(), List.of(replay)).write(out.resolve("ada"));

    assertThat(visibleText(feedback(result)))
        .containsSubsequence(
            "14.5 of 20",
            "3A 10 of 10",
            "3B 4.5 of 10",
            "stale vote",
            "Raft.vote (Raft.java:9)",
            "make SEED=7 raft1")
        .doesNotContain("Some arithmetic.", ELECTION);
    assertThat(feedback(result)).contains("Some arithmetic.", ELECTION, "if (a &lt;b)");
  }

  @Test
  void feedbackDescribesTheRunThatItReplaysAndShowsItsNotesWithoutSuspects() throws IOException {
    TestResult test = failed(BACKUP, 5, "S1 votes twice");
    SubmissionResult result = result("ada", List.of(part("3B", 4.5, "")), test);
    result.write(out.resolve("ada"));
    Replay replay =
        new Replay(BACKUP, 1, ReplaysFile.SeedSource.PUBLIC, "make SEED=7 raft1")
            .printing(
                failure(
                    "S2 votes twice",
                    "two leaders",
                    new Line(Role.STACK, 4, "Raft.java:7 (precompiled, not yours)"),
                    new Line(Role.NOTE, 4, "note: unread RPC")));
    ReplaysFile replays = new ReplaysFile(result.submissionHash(), List.of(replay));
    replays.write(out.resolve("ada"));

    for (String text :
        List.of(feedback(result), FeedbackText.describeDetails(result, test, replays, 100))) {
      assertThat(text)
          .containsSubsequence("S2 votes twice", "two leaders", "note: unread RPC", "SEED=7")
          .doesNotContain("S1 votes", "uspect lines", "Raft.java");
    }
  }

  @Test
  void eachPageQuotesTheRunThatItsCommandReplays() throws IOException {
    SubmissionResult result =
        result("ada", List.of(part("3B", 4.5, "")), failed(BACKUP, 5, "S1 votes twice"));
    result.write(out.resolve("ada"));
    Replay replay = new Replay(BACKUP, 1, ReplaysFile.SeedSource.PUBLIC, "make SEED=7 raft1");

    List<String> unknown = pagesWith(result, replay);
    List<String> known = pagesWith(result, replay.printing(failure("S2 votes twice", "?")));

    assertThat(List.of(unknown.getFirst(), known.getFirst()))
        .as("the instructor's command replays the graded run")
        .allMatch(page -> page.contains("S1 votes twice") && !page.contains("a different run"));
    assertThat(unknown.getLast()).contains("a different run");
    assertThat(known.getLast()).contains("S2 votes twice").doesNotContain("a different run");
  }

  @Test
  void feedbackShowsWhatAnEarlierKitStoredAboutAReplay() throws IOException {
    SubmissionResult result =
        result("ada", List.of(part("3B", 4.5, "")), failed(BACKUP, 5, "S1 votes twice"));
    String start =
        "{'submission': 'files', 'lines': [{'test': 'TestBackup3B', 'run': 1, 'seed': 'public', 'line': 'make SEED=7', 'suspects': 'Raft.java:9 | vote();\\n  set votedFor'";
    String report =
        ", 'report': {'firstWrong': 'S2 votes twice', 'reason': 'two leaders', 'noteLines': ['note: odd']}";
    Path file = Files.createDirectories(out.resolve("ada")).resolve(ReplaysFile.NAME);

    Files.writeString(file, (start + report + "}]}").replace('\'', '"'));
    assertThat(feedback(result))
        .containsSubsequence(
            "S2 votes twice",
            "two leaders",
            ">Raft.java:9 | vote();\n  set votedFor<",
            "note: odd");
    Files.writeString(file, (start + "}]}").replace('\'', '"'));
    assertThat(feedback(result))
        .containsSubsequence("S1 votes twice", "no agreement", "Raft.java:9", "a different run");
  }

  private static TaskResult failure(String violation, String reason, Line... more) {
    Failure failure =
        Failure.of(Failure.Kind.FATAL, reason)
            .explainedBy(
                List.of(
                    new Violation(
                        0, 0, Violation.Certainty.SURE, "rule", violation, "", List.of())))
            .plus(new Report(List.of(more)));
    return TaskResult.of(1, TaskResult.Kind.FAILED, null, failure, 0);
  }

  /** The class report's list of bugs, and the student's feedback. */
  private List<String> pagesWith(SubmissionResult result, Replay replay) throws IOException {
    new ReplaysFile(result.submissionHash(), List.of(replay)).write(out.resolve(result.id()));
    String feedback = feedback(result);
    String report = Files.readString(out.resolve(ClassReport.NAME));
    return List.of(report.substring(report.indexOf("id=\"bugs\"")), feedback);
  }

  @Test
  void theClassReportSaysWhyNobodyCanEarnAPart() throws IOException {
    String plan =
        "{'name': 'p', 'parts': [{'name': 'A', 'withFailures': 0.9, 'tests': [{'name': 'TestConcurrent4A', 'points': 2, 'floor': 1}]}]}";
    Files.writeString(out.resolve(PlanFile.NAME), plan.replace('\'', '"'));
    feedback(withScore("ada", 10));

    assertThat(visibleText(Files.readString(out.resolve(ClassReport.NAME))))
        .contains("even a correct solution earns nothing in A")
        .doesNotContain("Nothing: every submission");
  }

  @Test
  void aBugInAnEarlierPartComesBeforeOneThatFailsMoreTests() throws IOException {
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 8, ""), part("3B", 0, "")),
            failed(ELECTION, 1, "double vote"),
            failed(BACKUP, RUNS, "lost entry"),
            failed(REJOIN, RUNS, "lost entry"));

    assertThat(feedback(result))
        .containsSubsequence("id=\"fix-first\"", "double vote", "id=\"other-failures\"")
        .containsSubsequence("id=\"other-failures\"", "lost entry");
  }

  @Test
  void aHeadlineThatNamesACauseComesBeforeSymptoms() throws IOException {
    String symptom = ViolationKind.STATE_MACHINE_SAFETY.headline("S0", "S2", 17);
    String cause = ViolationKind.VOTED_TWICE.headline("S1", 4);
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 0, ""), part("3B", 0, "")),
            failed(ELECTION, RUNS, ""),
            failed(BACKUP, RUNS, "first wrong: " + symptom, "STATE_MACHINE_SAFETY"),
            failed(REJOIN, 1, "first wrong: " + cause, "VOTED_TWICE"));

    assertThat(feedback(result))
        .containsSubsequence("id=\"fix-first\"", cause, "id=\"other-failures\"", symptom);
  }

  @Test
  void aBugThatCostsNoPointsComesLast() throws IOException {
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 10, "The test is waived."), part("3B", 5, "")),
            failed(ELECTION, RUNS, "double vote"),
            failed(BACKUP, 1, "lost entry"));

    assertThat(visibleText(feedback(result)))
        .containsSubsequence("no points lost", "lost entry", "double vote");
  }

  @Test
  void aPartWhoseTestsAllPassedIsNeverDescribedAsFailing() throws IOException {
    String stored = "2 of its tests do not count, because of a bug in an earlier part.";
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 8, ""), part("3B", 10, stored)),
            failed(ELECTION, 1, "double vote"),
            passed(BACKUP),
            passed(REJOIN));

    String page = feedback(result);
    assertThat(visibleText(page)).contains("3B 10 of 10 2 tests passed");
    assertThat(page).contains(stored);
    assertThat(page.substring(0, page.indexOf("id=\"passed\""))).doesNotContain(BACKUP, REJOIN);
  }

  @Test
  void pointsLostWithoutAFailedTestAreExplainedUpFront() throws IOException {
    SubmissionResult result =
        result(
            "ada",
            List.of(part("3A", 0, ""), part("3B", 0, "3B needs half of 3A.")),
            failed(ELECTION, RUNS, "double vote"),
            passed(BACKUP));

    assertThat(visibleText(feedback(result)))
        .containsSubsequence("3B needs half of 3A.", "double vote");
  }

  @Test
  void aNearlyPerfectScoreIsNotRoundedUp() throws IOException {
    SubmissionResult result =
        result("ada", List.of(part("3A", 9.96, "")), failed(ELECTION, 1, "double vote"));

    assertThat(visibleText(feedback(result))).contains("9.96 of 10").doesNotContain("10 of 10");
  }

  @Test
  void aSuspicionIsNotPresentedAsAViolation() throws IOException {
    SubmissionResult result =
        result("ada", List.of(part("3A", 0, "")), failed(ELECTION, 1, "suspicious: no election"));

    assertThat(visibleText(feedback(result)))
        .contains("Suspected cause: no election")
        .doesNotContain("violation");
  }

  @Test
  void unluckyElectionsDoNotSendTheStudentLookingForASeed() throws IOException {
    String headline = "suspicious: " + ViolationKind.UNLUCKY_ELECTIONS.headline();
    SubmissionResult result =
        result(
            "ada", List.of(part("3A", 0, "")), failed(ELECTION, 1, headline, "UNLUCKY_ELECTIONS"));

    assertThat(visibleText(feedback(result))).contains("may not be a bug").doesNotContain("SEEDS=");
  }

  // ---- Class report

  @Test
  void reportListsTheMostFailedTestsFirstAndFoldsThoseThatEveryonePassed() throws IOException {
    List<PartResult> parts = List.of(part("3A", 10, ""), part("3B", 5, ""));
    String page =
        report(
            result("ada", parts, passed(ELECTION), failed(BACKUP, 9, "x"), failed(REJOIN, 1, "y")),
            result("bob", parts, passed(ELECTION), passed(BACKUP), failed(REJOIN, 1, "y")));

    String tests = page.substring(page.indexOf("id=\"tests\""));
    assertThat(visibleText(tests))
        .containsSubsequence(REJOIN + " 3B 2 of 2", BACKUP + " 3B 1 of 2")
        .doesNotContain(ELECTION);
    assertThat(tests).contains(ELECTION);
  }

  @Test
  void reportListsMissingGradesBeforeLowScores() throws IOException {
    String page =
        report(
            withScore("ada", 10),
            withScore("bob", 4),
            withScore("cal", 1),
            Samples.outdated(withScore("dee", 9)),
            withScore("eve", 10).withoutGrade(Status.REVIEW, "audit failed", Audit.NOT_RUN));

    assertThat(page.substring(page.indexOf("id=\"attention\""), page.indexOf("id=\"bugs\"")))
        .containsSubsequence(">eve<", "audit failed", ">dee<", ">cal<", ">bob<")
        .doesNotContain(">ada<");
    assertThat(page.substring(page.indexOf("id=\"submissions\"")))
        .containsSubsequence(">eve<", ">cal<", ">bob<", ">dee<", ">ada<");
  }

  @Test
  void reportClaimsThatNoRunFailedOnlyOnceEveryoneIsGraded() throws IOException {
    SubmissionResult untested =
        result("bob", List.of()).withoutGrade(Status.INCOMPLETE, "interrupted", Audit.NOT_RUN);

    assertThat(report(untested)).contains("No submission has test results yet.");
    assertThat(report(withScore("ada", 10), untested)).contains("No runs have failed so far.");
    assertThat(report(withScore("ada", 10), withScore("bob", 10))).contains("No runs failed.");
  }

  @Test
  void reportFoldsALongListOfSubmissionsWithoutDroppingAny() throws IOException {
    String page =
        report(
            withScore("ada", 0),
            withScore("bob", 1),
            withScore("cal", 2),
            withScore("dee", 3),
            withScore("eve", 4));

    String attention =
        page.substring(page.indexOf("id=\"attention\""), page.indexOf("id=\"bugs\""));
    assertThat(visibleText(attention)).contains("cal", "2 more").doesNotContain("dee", "eve");
    assertThat(attention).contains(">dee<", ">eve<");
  }

  @Test
  void aLongNameIsShortenedButItsIdIsKept() throws IOException {
    SubmissionResult result = withScore("ada", 10);
    result.write(out.resolve("ada"));
    new AboutFile("ada", "x".repeat(500), List.of(), List.of()).write(out.resolve("ada"));

    assertThat(report(result)).contains("x… (ada)");
    assertThat(feedback(result)).contains("x… (ada)");
  }

  // ---- Helpers

  private String feedback(SubmissionResult result) throws IOException {
    report(result);
    return Files.readString(out.resolve(result.id()).resolve(SubmissionLink.FEEDBACK_PAGE));
  }

  private String report(SubmissionResult... results) throws IOException {
    for (SubmissionResult result : results) {
      result.write(out.resolve(result.id()));
    }
    ClassReport.write(ClassResults.read(out), TestList.read(ProjectLayout.CURRENT), List.of());
    return Files.readString(out.resolve(ClassReport.NAME));
  }

  /** The text that a reader sees before unfolding anything. */
  private static String visibleText(String html) {
    return html.replaceFirst("(?s)<head>.*</head>", "")
        .replaceAll("(?s)<details[^>]*(?<! open)>(<summary>.*?</summary>).*?</details>", "$1")
        .replaceAll("<[^>]*>", " ")
        .replaceAll("\\s+", " ");
  }

  private static PartResult part(String name, double points, String explanation) {
    return new PartResult(name, points, 10, explanation);
  }

  private static TestResult passed(String name) {
    return new TestResult(name, partOf(name), RUNS, RUNS, 0, 1, 1, 1, 1, List.of());
  }

  private static TestResult failed(String name, int runs, String violation) {
    return failed(name, runs, violation, null);
  }

  private static TestResult failed(String name, int runs, String violation, @Nullable String kind) {
    FailureGroup failure =
        new FailureGroup("FATAL", "no agreement", violation, kind, runs, 1, "ab12");
    return new TestResult(name, partOf(name), RUNS - runs, RUNS, 0, 1, 0, 0, 1, List.of(failure));
  }

  private static String partOf(String test) {
    return test.substring(test.length() - 2);
  }

  private static SubmissionResult withScore(String id, double points) {
    return result(id, List.of(part("3A", points, "")), passed(ELECTION));
  }

  private static SubmissionResult result(String id, List<PartResult> parts, TestResult... tests) {
    return new SubmissionResult(
        id,
        "files",
        "kit",
        null,
        new PlanId("lab3", "plan"),
        "key",
        Isolation.BOX,
        Status.GRADED,
        List.of(),
        OptionalDouble.of(parts.stream().mapToDouble(PartResult::points).sum()),
        10.0 * parts.size(),
        parts,
        List.of(tests),
        List.of(),
        new Audit(Audit.Verdict.AGREES, List.of()),
        new Cost(0, 0),
        null,
        /* decision= */ null,
        /* notes= */ null);
  }
}
