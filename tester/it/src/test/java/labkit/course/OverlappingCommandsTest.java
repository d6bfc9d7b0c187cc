package labkit.course;

import static labkit.course.ScriptedUploads.BUGGY;
import static labkit.course.ScriptedUploads.CORRECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.course.GradeCommand.Output;
import labkit.engine.Reply;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.ScriptedMachine;
import labkit.grader.ScriptedMachine.Run;
import labkit.grader.grades.SubmissionResult.Status;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Any command may run while a class is being graded. */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class OverlappingCommandsTest extends GradingTestBase {
  private static final List<String> IDS = List.of("ada", "bob", "cy");

  private Thread lastStarted = Thread.currentThread();

  @BeforeEach
  void submit() throws IOException {
    for (String id : IDS) {
      ScriptedUploads.write(submissions, id, BUGGY, 0);
    }
  }

  @Test
  void aLateUploadKeepsItsGradeIfTheClassRunReachesItAfterward() throws Exception {
    Path late = ScriptedUploads.write(folder.resolve("late"), "cy", CORRECT, 1);

    Output output = gradeAndMeanwhile(_ -> true, () -> start(late, "--only=cy").get());

    assertThat(output.status()).as(output.combined()).isZero();
    assertThat(output.err()).contains("cy: skipped");
    assertThat(out.resolve("grades.csv")).content().contains("cy,GRADED,10.0", "bob,GRADED,0.0");
    assertThat(out.resolve("cy/src/raft/Raft.java")).content().contains(CORRECT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a run", "the audit", "the search for public seeds"})
  void aLateUploadWaitsForItsRowDuring(String phase) throws Exception {
    writePlan(PLAN.replace("\"audit\": \"none\"", "\"audit\": \"processes\""));
    boolean isAudit = phase.contains("audit");
    ScriptedUploads.write(submissions, "ada", isAudit ? CORRECT : BUGGY, 0);
    Path late = ScriptedUploads.write(folder.resolve("late"), "ada", isAudit ? BUGGY : CORRECT, 1);
    List<Future<Integer>> second = new ArrayList<>();

    gradeAndMeanwhile(
        run ->
            run.submission().equals("ada")
                && (isAudit ? run.isAudit() : phase.equals("a run") || run.task().seed() == 1),
        () -> {
          second.add(start(late));
          while (!isWaitingForARow(lastStarted)) {
            assertThat(second.getFirst()).isNotDone();
            Thread.sleep(1);
          }
          return 0;
        },
        () -> second.getFirst().get());

    assertThat(second.getFirst().get()).isZero();
    assertThat(result("ada").points()).hasValue(isAudit ? 0 : 10);
    assertThat(merge().status()).isZero();
    assertThat(result("ada").points()).hasValue(isAudit ? 0 : 10);
  }

  @Test
  void aRunningGraderFollowsAnEditToThePlan() throws Exception {
    gradeAndMeanwhile(
        run -> run.submission().equals("bob"),
        () -> {
          edit(out.resolve("plan.json"), "\"points\": 6", "\"points\": 16");
          return GraderCommand.run(new ScriptedMachine(), "merge", out.toString());
        });

    for (String id : IDS) {
      assertThat(result(id).maxPoints()).as(id).isEqualTo(20);
    }
  }

  @Test
  void deletingARowWhileItIsGradedDropsOnlyThatStudent() throws Exception {
    Output output =
        gradeAndMeanwhile(
            run -> run.submission().equals("ada"),
            () -> {
              FileTree.delete(out.resolve("ada"));
              return 0;
            });

    assertThat(output.combined()).contains("ada: skipped", "2 graded").endsWith("status 0");
    assertThat(out.resolve("ada")).doesNotExist();
  }

  @Test
  void aLateBatchLeavesTheClassToTheGraderThatIsWorkingOnIt() throws Exception {
    Path late = ScriptedUploads.write(folder.resolve("late"), "dee", CORRECT, 1);

    Output output = gradeAndMeanwhile(_ -> true, () -> start(late).get());

    assertThat(output.out()).containsSubsequence("dee\tgraded", "1 graded;", "3 graded;");
  }

  @Test
  void aDecisionSurvivesTheRunThatItInterrupts() throws Exception {
    gradeAndMeanwhile(
        _ -> true,
        () ->
            GraderCommand.run(new ScriptedMachine(), "decide", out.toString(), "ada", "7", "ill"));

    assertThat(result("ada").points()).hasValue(7);
  }

  @Test
  void twoGradersShareAClassWithoutRepeatingARun() throws Exception {
    List<Future<Integer>> second = new ArrayList<>();

    Output first =
        gradeAndMeanwhile(
            _ -> true,
            () -> {
              second.add(start(submissions));
              while (result("cy").status() == Status.INCOMPLETE) {
                assertThat(second.getFirst()).isNotDone();
                Thread.sleep(1);
              }
              return 0;
            },
            () -> second.getFirst().get());

    assertThat(List.of(first.status(), second.getFirst().get())).containsOnly(0);
    assertThat(journalLines()).hasSize(IDS.size() * 6);
  }

  @Test
  void aKilledGraderLeavesNoLock() throws Exception {
    Process stuck =
        GradeCommand.process(StuckGrader.class, arguments(out, 0))
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(stuck.inputReader().lines().anyMatch(StuckGrader.STUCK::equals)).isTrue();
    } finally {
      stuck.destroyForcibly().waitFor();
    }
    machine = ScriptedUploads.newMachine();

    assertThat(run().combined()).contains("3 graded").endsWith("status 0");
  }

  /** Hangs in its first run, with both kinds of lock. */
  static final class StuckGrader {
    static final String STUCK = "stuck";

    private StuckGrader() {}

    public static void main(String[] arguments) throws Exception {
      ScriptedMachine machine = new ScriptedMachine();
      machine.replyWith(run ->
          Failable.call(() ->
              new ResultsFolder(run.classes().resolve("../../..").normalize())
                  .locks()
                  .call(() -> {
                    System.out.println(STUCK);
                    return System.in.read() < 0 ? Reply.CRASH : Reply.PASS;
                  })));
      GradeCommand.onBuiltKit(() -> GraderCommand.run(machine, arguments));
    }
  }

  private Output gradeAndMeanwhile(Predicate<Run> moment, Callable<Integer> action)
      throws Exception {
    return gradeAndMeanwhile(moment, action, () -> 0);
  }

  /** Grades the class, and pauses the first matching run for an action. */
  private Output gradeAndMeanwhile(
      Predicate<Run> moment, Callable<Integer> action, Callable<Integer> afterward)
      throws Exception {
    FutureTask<Integer> once = new FutureTask<>(action);
    ScriptedMachine first = new ScriptedMachine();
    first.replyWith(run -> {
      if (moment.test(run)) {
        once.run();
      }
      return ScriptedUploads.reply(run);
    });
    return GradeCommand.onBuiltKit(() ->
        GradeCommand.captureOutput(() -> {
          int status = GraderCommand.run(first, arguments(out, 3));
          assertThat(once).as("the moment came").isDone();
          once.get();
          afterward.call();
          return status;
        }));
  }

  private Future<Integer> start(Path batch, String... more) {
    String[] arguments = ArrayUtils.addAll(arguments(out, 3), more);
    arguments[1] = "--submissions=" + batch;
    FutureTask<Integer> command =
        new FutureTask<>(() -> GraderCommand.run(ScriptedUploads.newMachine(), arguments));
    lastStarted = Thread.ofPlatform().start(command);
    return command;
  }

  private static boolean isWaitingForARow(Thread command) {
    return Stream.of(command.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("awaitClaim"));
  }
}
