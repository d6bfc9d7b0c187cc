package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.execution.Failure;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import labkit.verdict.TaskResult;
import mutants.KnownFailures.TestSeed;
import mutants.MechanicalRuns.Verdict;
import mutants.MechanicalSearch.Result;
import mutants.Survivors.Category;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MechanicalMutantsTest {

  private static final List<PlannedTest> ONE_RUN =
      List.of(new PlannedTest("TestReliablePut", 1, 1, 0));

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
  void everySurvivorHasItsWeekAndNoOtherMutantWaits() throws IOException {
    List<MechanicalMutant> all = MutatedLab.of("2", "kvsrv").mutants();
    Survivors survivors = Survivors.read();
    TableOptions options = new TableOptions();
    List<MechanicalMutant> rechecked = new ArrayList<>();
    for (int week = 100; week < 126; week++) {
      List<MechanicalMutant> waiting =
          MechanicalTable.postponed(all, survivors, options, new Week(week));
      assertThat(waiting).allMatch(it -> survivors.categoryOf(it).isPresent());
      all.stream()
          .filter(it -> survivors.categoryOf(it).isPresent() && !waiting.contains(it))
          .forEach(rechecked::add);
    }

    assertThat(rechecked)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            all.stream().filter(it -> survivors.categoryOf(it).isPresent()).toList());
    options.lastSeed = Optional.of(1);
    assertThat(MechanicalTable.postponed(all, survivors, options, new Week(0))).isEmpty();
  }

  @Test
  void knownFailuresSurviveTheirFileAndGoWithTheirMutant() {
    MechanicalMutant kept = new MechanicalMutant(0, "p.C.f", "a[i]  [x] => false");
    KnownFailures known =
        new KnownFailures(
            Map.of(kept.name(), new TestSeed("TestA", 2), "p.C.g: gone", new TestSeed("TestB", 1)));

    assertThat(KnownFailures.parse(known.lines())).isEqualTo(known);
    assertThat(known.updatedBy(List.of(), List.of(kept)).byMutant()).containsOnlyKeys(kept.name());
  }

  @Test
  void theFileOfKnownFailuresIsAsItsProgramWritesIt() throws IOException {
    assertThat(Files.readAllLines(KnownFailures.FILE)).isEqualTo(KnownFailures.read().lines());
  }

  @Tag("long")
  @Test
  void aKnownFailureCountsOnlyIfItIsGradedAndFailsAgain(@TempDir Path home) throws IOException {
    MutatedLab lab = MutatedLab.of("2", "kvsrv");
    MechanicalMutant put = firstMutant(lab, "kvsrv.KvServer.put");
    TestSeed graded = new TestSeed("TestReliablePut", 1);
    try (MechanicalRuns runs =
        new MechanicalRuns(lab, TestList.read(ProjectLayout.CURRENT), "", home)) {
      MechanicalSearch search = new MechanicalSearch(runs, ONE_RUN);

      assertThat(search.confirm(put, graded).flatMap(Result::caughtBy)).contains(graded);
      assertThat(search.confirm(put, new TestSeed(graded.test(), 2))).isEmpty();
      assertThat(search.confirm(firstMutant(lab, "kvsrv.Lock.release"), graded)).isEmpty();
    }

    // A search on a slow machine may have cut that very run off, and would do so again.
    Path journal = home.resolve("lab2.jsonl");
    Files.writeString(journal, Files.readString(journal).replace("\"FAILED\"", "\"UNDECIDED\""));
    try (MechanicalRuns runs =
        new MechanicalRuns(lab, TestList.read(ProjectLayout.CURRENT), "", home) {
          @Override
          Run execute(Key key, int id, Duration cpuLimit) throws IOException {
            return cpuLimit.equals(SimulationWorker.NO_CPU_LIMIT)
                ? super.execute(key, id, cpuLimit)
                : new Run(key, Verdict.UNDECIDED, "", 0, "", "");
          }
        }) {
      assertThat(new MechanicalSearch(runs, ONE_RUN).confirm(put, graded)).isPresent();
    }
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
    try (MechanicalRuns runs =
        new MechanicalRuns(lab, TestList.read(ProjectLayout.CURRENT), "", home)) {
      return new MechanicalSearch(runs, ONE_RUN).search(firstMutant(lab, method), 1);
    }
  }

  private static MechanicalMutant firstMutant(MutatedLab lab, String method) {
    return lab.mutants().stream().filter(it -> it.isIn(method)).findFirst().orElseThrow();
  }
}
