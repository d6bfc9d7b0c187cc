package mutants;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.engine.Program;
import labkit.mutation.CheckedRun;
import labkit.mutation.InnocentLayer;
import labkit.verdict.WorkerSetup;
import labkit.workers.Jit;
import org.apache.commons.lang3.Validate;

/** A mutant whose other layer comes from a correct design, and the test to run it with. */
record MixedSolution(PatchedSolution mutant, String design, Lab lab, String test) {

  private static final Path CATALOG = Path.of("tester/mutation/catalog");

  static List<MixedSolution> all() throws IOException {
    return Files.readAllLines(CATALOG.resolve("report-checks.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(MixedSolution::parse)
        .toList();
  }

  static MixedSolution parse(String line) {
    String[] words = line.strip().split(" +", -1);
    Validate.isTrue(
        words.length == 2 || words.length == 4, "expected MUTANT DESIGN [LAB TEST]: %s", line);
    PatchedSolution mutant =
        PatchedSolution.named(
            words[0], Stream.concat(Catalog.bases().stream(), Catalog.mutants().stream()).toList());
    return words.length == 2
        ? new MixedSolution(mutant, words[1], mutant.detector().lab(), mutant.detector().test())
        : new MixedSolution(mutant, words[1], Catalog.lab(words[2]), words[3]);
  }

  InnocentLayer innocent() {
    if (mutant.patches().isEmpty()) {
      return InnocentLayer.BOTH;
    }
    List<Boolean> inRaft =
        mutant.patches().stream().map(it -> isRaft(Path.of(it.file()))).distinct().toList();
    Validate.isTrue(inRaft.size() == 1, "%s changes both layers", mutant);
    return inRaft.getFirst() ? InnocentLayer.SERVICE : InnocentLayer.RAFT;
  }

  private static boolean isRaft(Path file) {
    return file.startsWith("raft");
  }

  /** By path, the text of each file. */
  Map<Path, String> sources() throws IOException {
    boolean suppliesRaft = innocent() != InnocentLayer.SERVICE;
    Map<Path, String> sources = mutant.sources();
    sources.keySet().removeIf(file -> isRaft(file) == suppliesRaft);
    Map<Path, String> correct = correctDesign().sources();
    Set<String> labPackages = Lab.allPackages(lab.project()); // the others hold its helpers
    correct
        .keySet()
        .removeIf(file ->
            isRaft(file) != suppliesRaft && labPackages.contains(file.getName(0).toString()));
    sources.putAll(correct);

    return sources;
  }

  private PatchedSolution correctDesign() throws IOException {
    List<PatchedSolution> known = new ArrayList<>(Catalog.bases());
    known.add(PatchedSolution.of(BaseSolution.DRAWN));
    known.addAll(Catalog.variants());
    known.addAll(CatalogFile.read(CATALOG.resolve("habits.txt"), known));
    return PatchedSolution.named(design, known);
  }

  List<CheckedRun> check(List<Integer> seeds) throws IOException, InterruptedException {
    Path folder = Path.of("target", "report-checks", this + "-" + test);
    Path classes = SolutionSources.compileForLab(sources(), lab, folder, _ -> List.of());
    Path results = folder.resolve("runs.jsonl");
    Path output = folder.resolve("output.log");
    Gson gson = new Gson();
    CheckedRun.Job job =
        new CheckedRun.Job(
            lab.testClassOf(test),
            test,
            innocent(),
            seeds,
            SolutionSources.sourcesIn(folder).toString(),
            results.toString());
    WorkerSetup setup = WorkerSetup.forSweep(job.testClass(), SimulationWorker.SIMULATION);
    Program program = SimulationWorker.program(Optional.of(classes), setup);
    Process process =
        SimulationWorker.withMainClass(program, Jit.QUICK, CheckedRun.class, gson.toJson(job))
            .redirectOutput(output.toFile())
            .start();
    try {
      Validate.validState(process.waitFor() == 0, "%s could not be checked; see %s", this, output);
    } finally {
      process.destroyForcibly();
    }
    return Files.readAllLines(results).stream()
        .map(it -> gson.fromJson(it, CheckedRun.class))
        .toList();
  }

  @Override
  public String toString() {
    return mutant + "+" + design;
  }
}
