package mutants;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import labkit.Lab;
import labkit.TestName;
import labkit.engine.Machine;
import labkit.engine.Runner;
import labkit.events.Notice;
import labkit.verdict.ReplayLine;
import labkit.verdict.TaskResult;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.SimulationSetup;
import mutants.Detector.Symptom;

/**
 * The result of running tests on a mutant, seed by seed, until one catches it.
 *
 * @param detection empty if none of the seeds caught it
 * @param cpu the CPU time up to and including the first detection
 * @param failingSeeds how many of the counted seeds caught it; empty if none were counted
 * @param skips the skipped runs among all that were tried
 */
record MutantSearch(
    PatchedSolution mutant,
    Optional<Detection> detection,
    Duration cpu,
    Optional<Integer> failingSeeds,
    SkipCounts skips) {

  /** By default, a mutant that survives this many seeds counts as undetected. */
  static final int LAST_SEED = 50;

  /**
   * The run that caught a mutant.
   *
   * @param firstLine the report's first line: the first violation, if there is one
   * @param report what a student would see; empty unless the plan asks for one
   */
  record Detection(String test, int seed, String firstLine, Optional<StudentReport> report) {}

  /**
   * Which tests and seeds to try.
   *
   * @param tests a regular expression; empty for the test that is known to catch the mutant
   * @param seedsToCount counts the failures among this many seeds; 0 skips the count
   * @param reportEffort how hard to minimize the failure for its report; empty for no report
   */
  record Plan(
      Optional<String> tests,
      List<Integer> seeds,
      int seedsToCount,
      Optional<Minimization> reportEffort) {

    /** Tries the seeds in order, as a sweep does. */
    static Plan sweep(Optional<String> tests, int lastSeed, int seedsToCount) {
      List<Integer> seeds = IntStream.rangeClosed(1, lastSeed).boxed().toList();
      return new Plan(tests, seeds, seedsToCount, Optional.empty());
    }

    /** Tries the seed that is known to catch the mutant, and falls back to the others. */
    static Plan report(PatchedSolution mutant, int lastSeed, Minimization effort) {
      List<Integer> seeds =
          IntStream.concat(
                  IntStream.of(mutant.detector().seed()), IntStream.rangeClosed(1, lastSeed))
              .filter(seed -> seed <= lastSeed)
              .distinct()
              .boxed()
              .toList();
      return new Plan(Optional.empty(), seeds, 0, Optional.of(effort));
    }
  }

  static MutantSearch runFromKnownSeed(PatchedSolution mutant) {
    return run(
        Runner.alone(Machine.LOCAL), mutant, Plan.report(mutant, LAST_SEED, Minimization.NONE));
  }

  static MutantSearch run(Runner runner, PatchedSolution mutant, Plan plan) {
    Detector detector = mutant.detector();
    String testClass = detector.lab().testClassOf(detector.test());
    Path classes =
        detector.symptom() == Symptom.RACE ? mutant.compile() : mutant.compileAndVerifyItsLab();
    SimulationSetup simulation =
        SimulationWorker.SIMULATION.with(detector.races(), "", Minimization.NONE);
    WorkerSetup setup =
        plan.reportEffort
            .filter(_ -> detector.failsWithoutRaceDetection())
            .map(effort -> SimulationWorker.forReports(testClass, effort, WantedFiles.NO_FILES))
            .orElse(WorkerSetup.forSweep(testClass, simulation));
    try (SimulationWorker process = new SimulationWorker(runner, Optional.of(classes), setup)) {
      Pattern testFilter = Pattern.compile(plan.tests.orElse("^" + detector.test() + "$"));
      List<String> tests =
          process.tests().stream().filter(test -> testFilter.matcher(test).find()).toList();
      if (tests.isEmpty()) {
        throw new IllegalArgumentException("%s has no test %s".formatted(testClass, testFilter));
      }
      SkipCounts skips = new SkipCounts();
      Optional<Detection> detection = firstDetection(process, tests, detector, plan, skips);
      Duration cpu = process.cpu();
      Optional<Integer> failing =
          detection
              .filter(_ -> plan.seedsToCount > 0)
              .map(first -> countFailingSeeds(process, first, detector, plan.seedsToCount, skips));
      return new MutantSearch(mutant, detection, cpu, failing, skips);
    }
  }

  /** Runs all tests on one seed before moving on to the next seed. */
  private static Optional<Detection> firstDetection(
      SimulationWorker process,
      List<String> tests,
      Detector detector,
      Plan plan,
      SkipCounts skips) {
    Lab lab = detector.lab();
    for (int seed : plan.seeds) {
      for (String test : tests) {
        if (seed != plan.seeds.getFirst() && TestName.of(test).isExploration()) {
          continue; // its scenarios have seeds of their own
        }
        ReplayLine replay = ReplayLine.of(lab.name(), test).with("SIM=1");
        TaskResult result =
            plan.reportEffort.isPresent() && TestName.of(test).isExploration()
                ? process.exploreUntilFailure(test, replay)
                : process.run(test, seed, replay);
        skips.add(test, result.kind());
        Optional<String> line = firstLine(result, detector);
        if (line.isPresent()) {
          Optional<StudentReport> report =
              plan.reportEffort.map(_ -> StudentReport.of(process.printed(), result, seed, replay));
          return Optional.of(new Detection(test, seed, line.get(), report));
        }
      }
    }
    return Optional.empty();
  }

  private static int countFailingSeeds(
      SimulationWorker process,
      Detection first,
      Detector detector,
      int lastSeed,
      SkipCounts skips) {
    int failing = first.seed <= lastSeed ? 1 : 0; // the earlier seeds did not catch it
    for (int seed = first.seed + 1; seed <= lastSeed; seed++) {
      TaskResult result = process.run(first.test, seed);
      skips.add(first.test, result.kind());
      failing += firstLine(result, detector).isPresent() ? 1 : 0;
    }
    return failing;
  }

  /** The report's first line; empty if this run did not catch the mutant. */
  private static Optional<String> firstLine(TaskResult result, Detector detector) {
    return switch (detector.symptom()) {
      case FAILURE, RACE ->
          result.isFailure()
              ? Optional.of(result.requireFailure().headlines().getFirst())
              : Optional.empty();
      case WARNING ->
          result.warnings().stream()
              .map(it -> it.level() == Notice.Level.NOTE ? it.line() : it.text())
              .filter(warning -> detector.labelOf(warning).isPresent())
              .findFirst();
    };
  }

  /** The label of the report's first line; empty if none of the catalog's matches it. */
  Optional<Detector.Label> label() {
    return detection.flatMap(found -> mutant.detector().labelOf(found.firstLine));
  }

  /** Empty for a warning or a data race, whose run is not explained in full. */
  Optional<StudentReport> report() {
    return detection
        .flatMap(Detection::report)
        .filter(_ -> mutant.detector().failsWithoutRaceDetection());
  }
}
