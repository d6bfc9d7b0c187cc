package mistakes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.cluster.ProcessMode;
import labkit.events.Traces;
import labkit.runner.execution.Failure;
import labkit.runner.execution.FailureArtifacts;
import labkit.runner.workers.ChoiceList;
import labkit.runner.workers.ReplayLine;
import labkit.runner.workers.Task;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.Worker;
import labkit.runner.workers.WorkerSetup;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.runner.workers.WorkerSetup.Search;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.timeline.EventFormatter.Messages;
import labkit.timeline.ScriptCommand;

/**
 * The script that the kit writes after the failure of a test, and what it shows.
 *
 * @param failure of the test
 * @param script with what the test has done; empty if the kit has written none
 * @param again what the script shows in the same solution; empty if that passes
 * @param inReference the same in the reference, which should pass
 */
record FailureScript(
    Failure failure,
    Optional<ScriptFile> script,
    Optional<Failure> again,
    Optional<Failure> inReference) {

  private static final Path FOLDER = Path.of("target", "mistakes", "scripts");

  /** Runs the test that is known to find a mistake, and then its script. */
  static FailureScript of(EditedSolution mistake)
      throws IOException, ScriptException, Worker.NotStartedException {
    Path classes = mistake.compile();
    Path page = FOLDER.resolve(mistake.title() + ".html");
    Path file = FOLDER.resolve(mistake.title() + ScriptFile.ENDING);
    Files.deleteIfExists(file);
    Failure failure = fail(mistake, classes, page);
    if (!Files.exists(file)) {
      return new FailureScript(failure, Optional.empty(), Optional.empty(), Optional.empty());
    }
    ScriptFile script = ScriptFile.of(file);
    return new FailureScript(
        failure,
        Optional.of(script),
        run(Optional.of(classes), mistake, script),
        run(Optional.empty(), mistake, script));
  }

  private static Failure fail(EditedSolution mistake, Path classes, Path page)
      throws Worker.NotStartedException {
    Finder finder = mistake.finder();
    String testClass = finder.lab().testClass();
    WorkerSetup setup =
        new WorkerSetup(
            testClass,
            WorkerSetup.Monitors.of(testClass),
            Traces.KEPT,
            Set.of(),
            new FailureArtifacts(FailureArtifacts.Drawn.FAILED, page.toString(), Messages.SHORT),
            ProcessMode.NONE,
            TestProcess.simulation(Races.IGNORED, "", Search.IF_CHEAP),
            List.of());
    ReplayLine replay =
        new ReplayLine("make", "", new ScriptCommand("make", "", ""), testClass, List.of(), "");
    try (Worker worker =
        Worker.start(
            TestProcess.command(Optional.of(classes), Races.IGNORED),
            setup,
            new Worker.Listener() {},
            TestProcess.SILENCE)) {
      return worker
          .run(new Task(1, finder.test(), finder.seed(), replay))
          .map(TaskResult::theFailure)
          .orElseGet(worker::whyItDied);
    }
  }

  private static Optional<Failure> run(
      Optional<Path> classes, EditedSolution mistake, ScriptFile script) {
    String labPackage = mistake.finder().lab().testPackage();
    try (TestProcess process = TestProcess.ofScripts(classes, labPackage, ChoiceList.NONE)) {
      TaskResult result = process.run(script, 1);
      return result.isFailure() ? Optional.of(result.theFailure()) : Optional.empty();
    }
  }

  /** How many lines do something. */
  int lines() {
    return script.map(its -> its.actions().size()).orElse(0);
  }

  /** Whether the first line of both failures says the same. */
  boolean isSame() {
    return again.filter(its -> its.likeness().equals(failure.likeness())).isPresent();
  }
}
