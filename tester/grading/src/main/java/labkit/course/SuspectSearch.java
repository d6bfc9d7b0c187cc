package labkit.course;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import labkit.engine.Runner;
import labkit.files.FileTree;
import labkit.grader.GradingSettings;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.SubmissionResult;
import labkit.verdict.TaskResult;

/**
 * Finds what a replay would report, including the lines of the submission that it would suspect.
 *
 * @param raft the Raft that the replay runs on
 */
record SuspectSearch(GradingSettings settings, SubmissionResult result, RaftImplementation raft) {

  /** The seed must be public, because the lines show values from its run. */
  Replay complete(Replay replay, int seed, Runner runner) throws IOException {
    String test = replay.test();
    Path folder = settings.resultsFolder().submissionFolder(result.id());
    Path classes = KitClasses.classesFolder(folder, raft);
    // A folder of its own, so that graded runs never see it.
    Path origins = classes.resolveSibling("origins").toAbsolutePath();
    try {
      new StoredCode(folder)
          .writeOrigins(settings.kit().project(), raft, Files.createDirectories(origins));
      Optional<TaskResult> rerun =
          settings
              .request(
                  origins + File.pathSeparator + settings.kit().classPath(folder, raft),
                  settings.scorer().gradingIdentity(result.submissionHash()),
                  new RunKey(test, raft, seed),
                  seed)
              .replay(runner);
      if (rerun.isEmpty()) {
        settings
            .resultsFolder()
            .announce(
                "%s: the feedback has no suspect lines, because the rerun of %s that finds them did not finish"
                    .formatted(result.id(), test));
      }
      return rerun
          .filter(it -> it.kind() == TaskResult.Kind.FAILED)
          .map(replay::printing)
          .orElse(replay);
    } finally {
      FileTree.delete(origins);
    }
  }
}
