package labkit.course.reports;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.command.ShellWord;
import labkit.course.reports.FailureCause.Occurrence;
import labkit.course.results.ClassResults;
import labkit.grader.grades.NotedRuns;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestResult;
import labkit.grader.grades.TestResult.FailureGroup;

/** Supplies the commands that replay failures. */
final class ReplayCommands {

  private static final int MAX_COMMAND_LENGTH = 500;

  private final ClassResults classResults;

  private final Set<String> withheld;

  private final Map<String, ReplaysFile> replaysById = new HashMap<>();

  ReplayCommands(ClassResults classResults, TestList testList) throws IOException {
    this.classResults = classResults;

    withheld =
        testList.withheldBy(Adaptations.read(classResults.resultsFolder().resolve(PlanFile.NAME)));

    for (SubmissionResult result : classResults.results()) {
      replaysById.put(result.id(), ReplaysFile.read(classResults.folder(result), result));
    }
  }

  boolean isWithheld(String test) {
    return withheld.contains(test);
  }

  /** Forgets the commands that {@code reveal} added, which contain secret seeds. */
  void dropRevealed() {
    replaysById.replaceAll((_, file) -> file.withoutRevealed());
  }

  /**
   * A submission's failures in test order, each with the student's replay command, if any. After
   * {@code reveal}, the command for the graded run is followed by a line with the public one.
   */
  Stream<Occurrence> failures(SubmissionResult result) {
    return failures(result, replaysById.getOrDefault(result.id(), ReplaysFile.NONE));
  }

  static Stream<Occurrence> failures(SubmissionResult result, ReplaysFile replays) {
    List<Occurrence> failures = new ArrayList<>();
    for (TestResult test : result.tests()) {
      for (FailureGroup failure : test.failures()) {
        String commands =
            Stream.of(replays, replays.withoutRevealed())
                .flatMap(file -> file.replayFor(test.name(), failure).stream())
                .map(replay -> PlainText.sanitizeLine(replay.command(), MAX_COMMAND_LENGTH))
                .distinct()
                .collect(Collectors.joining("\n"));
        String suspects = FeedbackText.suspects(test, failure, replays);
        failures.add(
            new Occurrence(
                result,
                test,
                failure,
                commands,
                suspects,
                replays.reportOn(test.name(), failure),
                replays.replayedReport(test.name(), failure).orElse(null)));
      }
    }
    return failures.stream();
  }

  /** The student's command that reproduces a note; empty if no public seed is known to. */
  String forNote(SubmissionResult result, NotedRuns noted) {
    return replaysById
        .getOrDefault(result.id(), ReplaysFile.NONE)
        .replayFor(noted)
        .map(replay -> PlainText.sanitizeLine(replay.command(), MAX_COMMAND_LENGTH))
        .orElse("");
  }

  /** The command that repeats the graded run in the sandbox. */
  String forInstructor(Occurrence occurrence) {
    return "build/grade replay %s %s %s %d"
        .formatted(
            shellQuote(classResults.resultsFolder().toString()),
            shellQuote(occurrence.result().id()),
            shellQuote(occurrence.test().name()),
            occurrence.failure().run());
  }

  private static String shellQuote(String word) {
    return ShellWord.quoteForPosix(PlainText.sanitizeLine(word, MAX_COMMAND_LENGTH));
  }
}
