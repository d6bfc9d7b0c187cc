package labkit.grader.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import labkit.grader.marks.ClassResults;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.Plan;
import labkit.grader.marks.ReplaysFile;
import labkit.grader.marks.ReplaysFile.Replay;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestList;
import labkit.grader.marks.TestResult;
import labkit.grader.marks.TestResult.FailureGroup;
import labkit.grader.reports.FailureCause.Occurrence;

/** Finds the commands that repeat failures. */
final class ReplayCommands {

  private static final int MOST_CHARACTERS = 500;
  private static final String GIVEN_RAFT = " RAFT=src/main/java";

  private final ClassResults all;
  private final TestList testList = TestList.read();
  private final Map<String, ReplaysFile> known = new HashMap<>();

  ReplayCommands(ClassResults all) throws IOException {
    this.all = all;
    for (SubmissionResult result : all.results()) {
      known.put(result.id(), ReplaysFile.read(all.folder(result), result));
    }
  }

  /** All failures of a submission, each with the command that its student may know. */
  Stream<Occurrence> failures(SubmissionResult result) {
    ReplaysFile replays = known.getOrDefault(result.id(), ReplaysFile.NONE);
    List<Occurrence> failures = new ArrayList<>();
    for (TestResult test : result.tests()) {
      for (FailureGroup failure : test.failures()) {
        String line = replays.of(test.name(), failure).map(Replay::line).orElse("");
        failures.add(new Occurrence(result, test, failure, PlainText.line(line, MOST_CHARACTERS)));
      }
    }
    return failures.stream();
  }

  /** The command for teachers: the public one if there is one, else one that needs the key. */
  String forTeacher(Occurrence it) {
    if (it.replay().isEmpty()) {
      return "build/grade replay %s %s %s %d --key KEY"
          .formatted(
              quoted(all.out().toString()),
              quoted(it.result().id()),
              quoted(it.test().name()),
              it.failure().run());
    }
    Path sources = all.folder(it.result()).resolve("src");
    String files = quoted(sources.toString()) + (lacksRaft(sources, it.test()) ? GIVEN_RAFT : "");
    return it.replay()
        .replaceFirst("^make ", Matcher.quoteReplacement("make SOLUTION=" + files + " "));
  }

  /** Whether a test needs a Raft, and the student has handed in none. */
  private boolean lacksRaft(Path sources, TestResult test) {
    return Files.isDirectory(sources)
        && Files.notExists(sources.resolve("raft"))
        && testList.has(test.name())
        && Plan.isOnRaft(testList.lab(test.name()));
  }

  /** Quotes a word for the shell if necessary. */
  private static String quoted(String word) {
    String shown = PlainText.line(word, MOST_CHARACTERS);
    return shown.matches("[A-Za-z0-9_./-]+") ? shown : "'" + shown.replace("'", "'\\''") + "'";
  }
}
