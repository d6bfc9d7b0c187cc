package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import labkit.GoldenFile;
import labkit.Lab;
import labkit.Sampled;
import labkit.TestName;
import labkit.script.BundledScenarios;
import labkit.script.Scenario;
import labkit.verdict.TaskResult.Kind;
import mutants.RunHashes.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The safety net for refactoring: the reference solution goes through exactly the runs whose hashes
 * are in the golden file.
 */
@Tag("golden")
class RunHashesTest {

  private static final Path GOLDEN = Path.of("tester/it/src/test/golden/run-hashes.txt");

  /**
   * The runs that share a worker.
   *
   * @param name a test class, or an exploration, which is slow enough to be a batch of its own
   */
  record Batch(String name, Lab lab, Pattern tests) {

    boolean includes(Run run) {
      return name.equals(TestName.of(run.test()).isExploration() ? run.test() : run.testClass());
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Batch> batches() throws IOException {
    List<Batch> batches = new ArrayList<>();
    for (Lab lab : RunHashes.labs()) {
      if (Lab.isScriptClass(lab.testClass())) {
        BundledScenarios.of(lab.testPackage()).stream()
            .map(Scenario::test)
            .distinct()
            .forEach(test -> batches.add(new Batch(test, lab, Pattern.compile("^" + test + "$"))));
      } else {
        batches.add(new Batch(lab.testClass(), lab, Pattern.compile("")));
      }
    }
    return batches;
  }

  /** CI always runs Lab 4's test classes. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("batches")
  @Sampled(value = "^(rsm|kvraft)\\.", oneIn = 10)
  void runsAreUnchanged(Batch batch) throws Exception {
    List<Run> runs = RunHashes.run(batch.lab, batch.tests, /* lastSeed= */ 1);

    assertThat(runs).isNotEmpty().allMatch(run -> run.kind() == Kind.PASSED);
    if (GoldenFile.isRewriting()) {
      rewrite(batch, runs);
    }
    assertThat(runs)
        .as("if the change is intended, run make TEST=RunHashesTest MODULE=it golden")
        .containsExactlyInAnyOrderElementsOf(golden().stream().filter(batch::includes).toList());
  }

  @Test
  @Tag("long")
  void runsLab6OnItsOwnSolution() throws IOException {
    assertThat(
            RunHashes.run(
                Catalog.lab("production"), Pattern.compile("^TestChangesInTwoTerms6C$"), 1))
        .extracting(Run::kind)
        .containsExactly(Kind.PASSED);
  }

  @Test
  void everyBatchHasHashes() throws IOException {
    List<Run> golden = golden();

    assertThat(batches())
        .allMatch(batch -> GoldenFile.isRewriting() || golden.stream().anyMatch(batch::includes));
  }

  private static List<Run> golden() throws IOException {
    return Files.readAllLines(GOLDEN).stream().map(Run::parse).toList();
  }

  /** Also drops the runs of a batch that no longer exists. */
  private static void rewrite(Batch changed, List<Run> runs) throws IOException {
    List<Run> all = new ArrayList<>(runs);
    List<Run> before = golden();
    for (Batch batch : batches()) {
      if (!batch.name.equals(changed.name)) {
        before.stream().filter(batch::includes).forEach(all::add);
      }
    }
    Files.write(GOLDEN, all.stream().map(Run::toString).sorted().toList());
  }
}
