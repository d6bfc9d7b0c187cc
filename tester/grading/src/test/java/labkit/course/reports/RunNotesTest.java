package labkit.course.reports;

import static labkit.grader.grades.RunOutcomes.part;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import labkit.ProjectLayout;
import labkit.course.results.ClassResults;
import labkit.events.Notice;
import labkit.grader.grades.JournalLine;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.ReplaysFile.SeedSource;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.RunOutcomes;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Notes on runs that pass reach the student, and cost nothing. */
class RunNotesTest {

  private static final String VOTES = "TestTortureVotes";
  private static final String COMMITS = "TestTortureCommits";
  private static final Notice HABIT = Notice.note("a client <b>never</b> pauses");

  private final RunOutcomes runs = new RunOutcomes();

  private static Notice lost(int entry) {
    return Notice.note("S3 has lost entry " + entry).about(Notice.Subject.VIOLATION);
  }

  private SubmissionResult score() throws IOException {
    runs.add(RunFixtures.noted(VOTES, 1, HABIT));
    runs.add(RunFixtures.noted(VOTES, 2, HABIT, lost(4)));
    runs.add(RunFixtures.noted(VOTES, 3, HABIT));
    runs.add(RunFixtures.noted(COMMITS, 1, HABIT));
    runs.add(RunFixtures.noted(COMMITS, 2, lost(7), lost(8)));
    runs.add(RunFixtures.noted(COMMITS, 3, lost(9)));
    return runs.score(
        part("3C", new PlannedTest(VOTES, 2, 3, 0), new PlannedTest(COMMITS, 2, 3, 0)));
  }

  @Test
  void groupsSimilarNotesAcrossTestsWithViolationsFirst() throws IOException {
    SubmissionResult result = score();

    assertThat(result.points()).hasValue(4);
    assertThat(NoteGroup.shownFor(result))
        .map(NoteGroup::line)
        .containsExactly(
            "note in 3 runs of TestTortureCommits and 1 other test: S3 has lost entry 7",
            "note in 4 runs of TestTortureVotes and 1 other test: " + HABIT.text());
  }

  @Test
  void noNumberOfNotesHidesAViolation() {
    List<Notice> flood =
        IntStream.range(1, 50)
            .mapToObj(i -> i < 49 ? Notice.warning("x".repeat(i)) : lost(1))
            .toList();

    assertThat(RunNote.of(flood))
        .hasSize(RunNote.MAX_KEPT)
        .first()
        .returns("S3 has lost entry 1", RunNote::text);
  }

  @Test
  void onlyFilesWithNotesMentionThem(@TempDir Path out) throws Exception {
    StoredRun noted = RunFixtures.noted(VOTES, 1, HABIT);
    runs.score(part("3C", runs.test(VOTES, "P"))).write(out.resolve("ada"));

    assertThat(JournalLine.parse("line 1", JournalLine.format(noted))).isEqualTo(noted);
    assertThat(JournalLine.format(RunFixtures.noted(VOTES, 1))).doesNotContain("note");
    assertThat(out.resolve("ada").resolve(SubmissionResult.NAME)).content().doesNotContain("note");
  }

  @Test
  void feedbackGivesOnlyAPublicSeed(@TempDir Path out) throws IOException {
    SubmissionResult result = score();
    Path folder = out.resolve("ada");
    result.write(folder);
    String key = NoteGroup.shownFor(result).getFirst().note().groupingKey();
    Replay replay = new Replay(COMMITS, 2, SeedSource.PUBLIC, "make SEED=17 raft1", key);
    new ReplaysFile(result.submissionHash(), List.of(replay)).write(folder);
    ClassReport.write(ClassResults.read(out), TestList.read(ProjectLayout.CURRENT), List.of());
    Exports.write(Exports.Format.GRADESCOPE, ClassResults.read(out), Visibility.VISIBLE);

    assertThat(SubmissionResult.read(folder)).isEqualTo(result);
    assertThat(folder.resolve("feedback/index.html"))
        .content()
        .containsSubsequence(
            "passed, with notes",
            "lost entry 7",
            "make SEED=17 raft1",
            "&lt;b&gt;never",
            "No public seed");
    assertThat(folder.resolve("exports/gradescope.json"))
        .content()
        .containsSubsequence("cost no points", "lost entry 7", "17 raft1", "never");
  }
}
