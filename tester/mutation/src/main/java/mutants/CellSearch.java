package mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.cluster.requirements.Cell;
import labkit.engine.Program;
import labkit.engine.Runner;
import labkit.grader.grades.TestList;
import labkit.script.Scenario;
import labkit.verdict.TaskResult;
import labkit.verdict.WorkerSetup;

/** Makes one solution's graded runs, and collects the cells that they reach in their own part. */
final class CellSearch {
  /** One seed of an extra test, or one scenario of an exploration, without its stalls. */
  record Run(Lab lab, String test, String part, int seed, Optional<Scenario> scenario) {
    /** The scenarios that are made to fill the table come first, and then the cheaper tests. */
    int rank() {
      return scenario
          .map(it -> it.isFromPairs() ? 0 : 2)
          .orElse(TestName.of(test).isTorture() ? 3 : 1);
    }

    @Override
    public String toString() {
      return test + scenario.map(it -> " scenario " + it.table() + "-").orElse(" seed ") + seed;
    }
  }

  /** What one test's runs have reached, and their cost. */
  static final class Yield {
    final Set<Cell> cells = new HashSet<>();
    int runs;
    Duration cpu = Duration.ZERO;
  }

  final Set<Cell> reached = new HashSet<>();
  final Map<String, Yield> yields = new HashMap<>();
  final List<String> failures = new ArrayList<>();

  private final Runner runner;
  private final Optional<Path> classes;
  private final Cells cells;
  private final Map<String, Cell> cellsByName = new HashMap<>();
  private final Map<String, List<Cell>> expectedByPart;

  /** {@code classes} is empty for the reference. */
  CellSearch(Runner runner, Optional<Path> classes, Cells cells) {
    this.runner = runner;
    this.classes = classes;
    this.cells = cells;
    cells.all().forEach(cell -> cellsByName.put(cell.toString(), cell));
    expectedByPart =
        cells.all().stream()
            .filter(it -> cells.excuseFor(it).isEmpty())
            .collect(Collectors.groupingBy(cells::partOf));
  }

  /** The default plan's runs in the parts that have cells. MIT's tests check no requirement. */
  static List<Run> gradedRuns(Cells cells, Predicate<String> tests, int lastSeed)
      throws IOException {
    TestList list = TestList.read(ProjectLayout.CURRENT);
    List<Run> runs = new ArrayList<>();
    for (var part : MutantTable.coursePlan().parts()) {
      for (var planned : part.tests()) {
        String test = planned.name();
        TestName name = TestName.of(test);
        if (!cells.parts().contains(part.name())
            || name.kind() == TestName.Kind.ORDINARY
            || !tests.test(test)) {
          continue;
        }
        Lab lab = list.lab(test);
        if (name.isExploration()) {
          for (Scenario it : Scenario.ofTest(lab.testPackage(), test)) {
            runs.add(new Run(lab, test, part.name(), it.number(), Optional.of(it)));
          }
        } else {
          for (int seed = 1; seed <= Math.min(lastSeed, planned.seeds()); seed++) {
            runs.add(new Run(lab, test, part.name(), seed, Optional.empty()));
          }
        }
      }
    }
    runs.sort(Comparator.comparingInt(Run::rank));
    return runs;
  }

  void make(Run run) {
    String testClass = run.lab.testClassOf(run.test);
    Program program =
        SimulationWorker.program(
                classes, WorkerSetup.forSweep(testClass, SimulationWorker.SIMULATION))
            .plus(List.of("-D" + Cell.PROPERTY + "=true"));
    SimulationWorker worker = new SimulationWorker(runner, program); // the runner keeps its JVM
    TaskResult result =
        run.scenario
            .map(it -> worker.run(it.script(Scenario.NO_STALL), run.seed))
            .orElseGet(() -> worker.run(run.test, run.seed));
    if (result.isFailure()) {
      failures.add(run + ": " + result.requireFailure().reason());
    }
    Yield ofTest = yields.computeIfAbsent(run.test, _ -> new Yield());
    ofTest.runs++;
    ofTest.cpu = ofTest.cpu.plus(worker.cpu());
    for (String name : result.work().cells()) {
      Cell cell = cellsByName.get(name);
      if (cell != null && run.part.equals(cells.partOf(cell))) {
        ofTest.cells.add(cell);
        reached.add(cell);
      }
    }
  }

  /** The cells of a part that have neither been reached nor excused. */
  List<Cell> missingIn(String part) {
    return expectedByPart.getOrDefault(part, List.of()).stream()
        .filter(it -> !reached.contains(it))
        .toList();
  }
}
