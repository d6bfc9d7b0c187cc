package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.events.Notice;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.NotedRuns;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaceCheckTest {

  private static final TaskResult PASS = TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 0);
  private static final TaskResult RACE =
      PASS.failedWith(Failure.of(Failure.Kind.RACE, "data race: Rsm.x, Rsm.java:1 twice"));

  @TempDir private Path root;

  private final TestList testList;
  private final List<String> repeated = new ArrayList<>();

  RaceCheckTest() throws IOException {
    testList = TestList.read(ProjectLayout.CURRENT);
  }

  @Test
  void everyTestExists() {
    assertThat(RaceCheck.TESTS).allMatch(testList::has);
  }

  @Test
  void repeatsOnlyItsTestsOfTheLabThatIncludesTheOthers() throws Exception {
    check("text", Optional.of(PASS), "TestConcurrent4A", "TestSpeed4B", "TestSnapshotRPC4C");
    assertThat(repeated).containsExactly("TestSnapshotRPC4C");
  }

  @Test
  void keepsARaceUntilLinesMove() throws Exception {
    for (String text : List.of("text", "text", "moved")) {
      assertThat(check(text, Optional.of(RACE), "TestConcurrent4A"))
          .containsExactly(RACE.requireFailure().reason());
    }
    assertThat(repeated).hasSize(2);
  }

  @Test
  void keepsACleanRunEvenThen() throws Exception {
    check("text", Optional.of(PASS), "TestConcurrent4A");
    assertThat(check("moved", Optional.of(RACE), "TestConcurrent4A")).isEmpty();
  }

  @Test
  void saysSoButKeepsNothingIfTheWorkerDies() throws Exception {
    assertThat(check("text", Optional.empty(), "TestConcurrent4A"))
        .singleElement()
        .asString()
        .contains("its process died");
    assertThat(check("text", Optional.of(RACE), "TestConcurrent4A"))
        .containsExactly(RACE.requireFailure().reason());
  }

  @Test
  void keepsRaftsSnapshotTestUntilALaterLabTakesSnapshots() throws Exception {
    check(
        "text",
        Optional.of(PASS),
        "TestPersist13C",
        "TestSnapshotInstallCrash3D",
        "TestConcurrent4A");
    assertThat(repeated).containsExactly("TestSnapshotInstallCrash3D", "TestConcurrent4A");
  }

  @Test
  void ranksARaceAboveFrequentWarningsWhichCountAsOne() {
    List<NotedRuns> all = new ArrayList<>();
    for (String thread : List.of("ticker", "applier")) {
      RunNote leak =
          RunNote.of(
                  List.of(Notice.warning("threads are still running: " + thread).withTopic("leak")))
              .getFirst();
      all.add(new NotedRuns("Test" + thread, "3A", leak, 20, 1));
    }
    all.add(new NotedRuns("TestRace", "3A", RaceCheck.notesOn(RACE).getFirst(), 1, 1));
    assertThat(NoteGroup.worstFirst(all)).map(NoteGroup::runs).containsExactly(1, 40);
  }

  @Test
  void keepsOnlyTheNoticesAboutSharedState() {
    List<Notice> notices =
        List.of(Notice.note("odd"), Notice.warning("shared").about(Notice.Subject.SHARED_STATE));
    TaskResult result =
        new TaskResult(1, PASS.kind(), null, null, 0, null, notices, WorkDone.NONE, PASS.details());
    assertThat(RaceCheck.notesOn(result)).map(RunNote::text).containsExactly("shared");
  }

  /** Does what a command does once these tests have passed, and returns its notes. */
  private List<String> check(String text, Optional<TaskResult> result, String... tests)
      throws Exception {
    List<PlannedTest> planned = Stream.of(tests).map(it -> new PlannedTest(it, 1, 1, 0)).toList();
    List<PartProgress> parts =
        List.of(
            new PartProgress(
                new LabPart("4", List.of(), 0.9, planned),
                planned.stream()
                    .map(it ->
                        new TestProgress(
                            it, List.of(RunFixtures.passed(it.name(), 1)), true, Optional.empty()))
                    .toList()));
    List<RunCache.Subject> subjects =
        Stream.of(tests).map(it -> new RunCache.Subject(it, RaftImplementation.OWN)).toList();
    try (RunCache cache = new RunCache(root, new RunCacheTest.Lines(text, true), subjects)) {
      cache.read();
      RaceCheck races = new RaceCheck(testList, cache);
      for (List<RunKey> runs : races.missingRuns(parts)) {
        races.check(
            runs,
            key -> {
              repeated.add(key.test());
              return result;
            });
      }
      return races.notes(parts).keySet().stream().map(it -> it.note().text()).toList();
    }
  }
}
