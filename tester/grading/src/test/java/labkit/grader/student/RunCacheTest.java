package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.engine.Reply;
import labkit.events.Report;
import labkit.files.FileTree;
import labkit.grader.ScriptedRunnerTestBase;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.student.RunCache.Place;
import labkit.verdict.Search;
import labkit.workers.Worker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunCacheTest extends ScriptedRunnerTestBase {

  private static final StoredRun PASS = RunFixtures.passed("TestA", 1);
  private static final StoredRun FAILURE = RunFixtures.failed("TestA", 2, "no");
  private static final FailureReport REPORT =
      new FailureReport(
          FAILURE.key(),
          Report.of(Report.Role.MESSAGE, 0, "Fatal: no"),
          null,
          FailureReport.Rerun.DONE,
          "");

  @TempDir private Path root;

  /** Code whose behavior never changes. */
  record Lines(String text, boolean isIntact) implements RunCache.Code {
    @Override
    public Place placeOf(String test, RaftImplementation raft) {
      return new Place(RunFixtures.IDENTITY, "behavior", text);
    }

    @Override
    public String placeOfAudit(String test) {
      return "audit";
    }
  }

  private RunCache open(String text) {
    return open(new Lines(text, true), "TestA");
  }

  private RunCache open(Lines code, String test) {
    return new RunCache(root, code, List.of(new RunCache.Subject(test, RaftImplementation.OWN)));
  }

  /** Does what a command does, and returns how many runs it had to make. */
  private int grade() throws IOException {
    try (RunCache cache = open("text")) {
      RunJournal known = cache.read();
      assertThat(known.all()).isSubsetOf(PASS, FAILURE);
      int runs = 0;
      if (known.find(PASS.key()).isEmpty()) {
        cache.append(PASS);
        runs++;
      }
      if (known.find(FAILURE.key()).isEmpty()) {
        cache.store(FAILURE, REPORT);
        runs++;
      }
      assertThat(cache.reportOn(FAILURE)).isEqualTo(REPORT);
      return runs;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"missing", "empty", "altered", "newer", "folder"})
  void repeatsWhatADamagedFileHeldAndThenKeepsItAgain(String damage) throws IOException {
    grade();
    int files = FileTree.files(root).size();
    for (int i = 0; i < files; i++) {
      Path file = FileTree.files(root).get(i);
      String text = Files.readString(file);
      Files.delete(file);
      switch (damage) {
        case "empty" -> Files.createFile(file);
        case "altered" -> Files.writeString(file, text.replace("TestA", "TestB"));
        case "newer" -> Files.writeString(file, "{\"format\":99}");
        case "folder" -> Files.createDirectory(file);
        default -> {}
      }
      assertThat(grade()).as("%s", file).isOne();
      assertThat(grade()).as("%s", file).isZero();
      FileTree.delete(root);
      grade();
    }
  }

  @Test
  void goesOnIfNothingCanBeWritten() throws IOException {
    root = Files.createFile(root.resolve("file")).resolve("a/b");
    assertThat(grade()).isEqualTo(2);
    assertThat(grade()).isEqualTo(2);
  }

  @Test
  void answersOnlyForTheSelectedTests() throws IOException {
    grade();
    assertThat(open(new Lines("text", true), "TestB").read().all()).isEmpty();
  }

  @Test
  void keepsNondeterminismButNoOtherFailureWhenLinesMove() throws IOException {
    StoredRun varying = PASS.asNondeterministic("it varies");
    try (RunCache cache = open("text")) {
      cache.read();
      cache.store(FAILURE, REPORT);
      cache.store(varying, FailureReport.of(varying));
    }
    assertThat(open("moved").read().all()).containsExactly(varying);
  }

  /** A handout has no reference solution, so a crash may always be the machine's doing. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAFailureUnlessTheWorkerDied(boolean dies) throws Exception {
    machine.replyInTurn(dies ? Reply.CRASH : Reply.failure("no leader"));
    labkit.engine.Outcome outcome = runner.run(request().request(), Worker.Listener.NONE);
    StoredRun failure = request().converter().convert(outcome);
    Lines code = new Lines("text", true);

    try (RunCache cache = open(code, failure.key().test())) {
      cache.read();
      cache.add(failure, outcome, Search.Scope.UNTIL_FAILURE);
    }

    assertThat(open(code, failure.key().test()).read().all()).hasSize(dies ? 0 : 1);
  }

  @Test
  void blamesNoFailureOnCodeWhoseClassesHaveVanished() throws IOException {
    try (RunCache cache = open(new Lines("text", false), "TestA")) {
      cache.read();
      assertThatThrownBy(() -> cache.store(FAILURE, REPORT)).isInstanceOf(IOException.class);
    }
    assertThat(root).isEmptyDirectory();
  }
}
