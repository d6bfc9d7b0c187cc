package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.events.MessageDetail;
import labkit.execution.Failure;
import labkit.script.ScriptCommand;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.choices.InjectionList;
import labkit.verdict.ReplayLine;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup.Minimization;

/**
 * Checks whether the script that the kit generates from a mutant's failure reproduces it.
 *
 * @param failure how the original test failed
 * @param script empty if the kit generated none
 * @param inMutant how the script fails on the mutant; empty if it passes
 * @param inReference how it fails on the reference; should be empty
 */
record ReproScriptCheck(
    PatchedSolution mutant,
    Failure failure,
    Optional<ScriptFile> script,
    Optional<Failure> inMutant,
    Optional<Failure> inReference) {

  private static final Path FOLDER = Path.of("target", "mutants", "scripts");

  /** Runs the test that catches a mutant, and then the generated script. */
  static ReproScriptCheck run(PatchedSolution mutant) throws IOException, ScriptException {
    Path classes = mutant.compile();
    Path timeline = FOLDER.resolve(mutant.title() + ".html");
    Path file = FOLDER.resolve(mutant.title() + ScriptFile.EXTENSION);
    Files.deleteIfExists(file);
    Failure failure = runFailingTest(mutant, classes, timeline);
    if (!Files.exists(file)) {
      return new ReproScriptCheck(
          mutant, failure, Optional.empty(), Optional.empty(), Optional.empty());
    }
    ScriptFile script = ScriptFile.of(file);
    return new ReproScriptCheck(
        mutant,
        failure,
        Optional.of(script),
        runScript(Optional.of(classes), mutant, script),
        runScript(Optional.empty(), mutant, script));
  }

  private static Failure runFailingTest(PatchedSolution mutant, Path classes, Path timeline) {
    Detector detector = mutant.detector();
    String testClass = detector.lab().testClassOf(detector.test());
    WantedFiles files =
        new WantedFiles(
            WantedFiles.TimelinePolicy.FAILED, timeline.toString(), MessageDetail.SHORT);
    ReplayLine replay =
        new ReplayLine("make", List.of(), List.of(), null, "", new ScriptCommand("make", "", ""));
    try (SimulationWorker worker =
        SimulationWorker.forReports(classes, testClass, Minimization.IF_CHEAP, files)) {
      return worker.run(detector.test(), detector.seed(), replay).requireFailure();
    }
  }

  private static Optional<Failure> runScript(
      Optional<Path> classes, PatchedSolution mutant, ScriptFile script) {
    String labPackage = mutant.detector().lab().testPackage();
    try (SimulationWorker process =
        SimulationWorker.forScripts(classes, labPackage, InjectionList.NONE)) {
      TaskResult result = process.run(script, 1);
      return result.isFailure() ? Optional.of(result.requireFailure()) : Optional.empty();
    }
  }

  /** Whether the script fails on the mutant with the same first line as the test did. */
  boolean reproducesFailure() {
    return inMutant.filter(other -> other.groupingKey().equals(failure.groupingKey())).isPresent();
  }
}
