package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import labkit.runner.execution.Failure;
import labkit.runner.workers.TaskResult;
import mutants.MechanicalRuns.Verdict;
import mutants.MechanicalSearch.Result;
import mutants.Survivors.Category;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MechanicalMutantsTest {

  @Test
  void everyListedSurvivorStillExists() throws IOException {
    List<MechanicalMutant> all =
        MutatedLab.all().stream().flatMap(lab -> lab.mutants().stream()).toList();
    assertThat(Survivors.read().staleEntries(all))
        .as(
            "stale entries in %s; remove them, and run make MUTANT=METHOD mechanical-mutants",
            Survivors.FILE)
        .isEmpty();
  }

  @Test
  void findsStaleEntries() {
    Survivors survivors = Survivors.parse(List.of("[p.C.f]", "hole: why", "  old", "  new"));
    assertThat(survivors.staleEntries(List.of(new MechanicalMutant(0, "p.C.f", "new"))))
        .containsExactly("p.C.f: old");
  }

  @Test
  void rejectsASurvivorWithoutAReason() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Survivors.parse(List.of("[p.C.f]", "hole: why", "[p.C.g]", "  change")))
        .withMessageContaining(":4:");
  }

  @Test
  void aRunThatIsCutOffCatchesNothing() {
    assertThat(Verdict.of(TaskResult.workerExited(1, Failure.of(Failure.Kind.STOPPED, "cut off"))))
        .isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void shardsPartitionASample() throws IOException {
    List<MechanicalMutant> all = MutatedLab.of("2", "kvsrv").mutants();
    TableOptions options = new TableOptions();
    options.titles = List.of("kvsrv.Lock");
    options.sampleSize = 5;
    List<MechanicalMutant> sample = MechanicalTable.select(all, options);
    List<MechanicalMutant> shards = new ArrayList<>();
    for (String shard : List.of("1/2", "2/2")) {
      options.shard = shard;
      shards.addAll(MechanicalTable.select(all, options));
    }
    assertThat(shards).hasSize(5).hasSameElementsAs(sample).allMatch(it -> it.isIn("kvsrv.Lock"));
  }

  @Tag("long")
  @Test
  void catchesMutantsAndResumesFromATornJournal(@TempDir Path home) throws IOException {
    Result caught = search(home, "kvsrv.KvServer.put");
    assertThat(MechanicalTable.status(caught, Optional.empty())).isEqualTo("caught");
    assertThat(MechanicalTable.status(caught, Optional.of(Category.ALLOWED)))
        .isEqualTo("MISLABELED");

    Path journal =
        Files.writeString(home.resolve("lab2.jsonl"), "\n{\"key\":", StandardOpenOption.APPEND);
    long size = Files.size(journal);
    assertThat(search(home, "kvsrv.KvServer.put")).isEqualTo(caught);
    Result unreached = search(home, "kvsrv.Lock.release");
    assertThat(MechanicalTable.status(unreached, Optional.empty())).isEqualTo("UNEXPLAINED");
    assertThat(journal).as("nothing more was run").hasSize(size);
  }

  /** Runs one test on the first mutant of a method. */
  private static Result search(Path home, String method) throws IOException {
    MutatedLab lab = MutatedLab.of("2", "kvsrv");
    MechanicalMutant mutant =
        lab.mutants().stream().filter(it -> it.isIn(method)).findFirst().orElseThrow();
    try (MechanicalRuns runs =
        new MechanicalRuns(lab, TestList.read(ProjectLayout.CURRENT), "", home)) {
      return new MechanicalSearch(runs, List.of(new PlannedTest("TestReliablePut", 1, 1, 0)))
          .search(mutant, 1);
    }
  }
}
