package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.Outcome;
import labkit.engine.Runner;
import labkit.execution.Failure;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.TestList;
import labkit.verdict.TaskResult;
import mutants.KnownFailures.TestSeed;
import mutants.MechanicalSearch.Result;
import mutants.MechanicalSearch.Verdict;
import mutants.Survivors.Category;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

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
  void catchesMutantsAndTrustsAKnownFailureOnlyIfItIsGradedAndFailsAgain() throws IOException {
    MutatedLab lab = MutatedLab.of("2", "kvsrv");
    MechanicalMutant put = firstMutant(lab, "kvsrv.KvServer.put");
    MechanicalMutant unreached = firstMutant(lab, "kvsrv.Lock.release");
    TestSeed graded = new TestSeed("TestReliablePut", 1);
    try (MechanicalSearch search =
        new MechanicalSearch(
            Runner.alone(Machine.LOCAL), lab, TestList.read(ProjectLayout.CURRENT), ONE_RUN)) {
      assertThat(search.confirm(put, graded).flatMap(Result::caughtBy)).contains(graded);
      assertThat(search.confirm(put, new TestSeed(graded.test(), 2))).isEmpty();
      assertThat(search.confirm(unreached, graded)).isEmpty();

      Result caught = search.search(put, 1);
      assertThat(MechanicalTable.status(caught, Optional.empty())).isEqualTo("caught");
      assertThat(MechanicalTable.status(caught, Optional.of(Category.ALLOWED)))
          .isEqualTo("MISLABELED");

      Result survived = search.search(unreached, 1);
      assertThat(MechanicalTable.status(survived, Optional.empty())).isEqualTo("UNEXPLAINED");
      assertThat(survived.passed()).as("runs that could not trigger it").isZero();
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

  @ParameterizedTest
  @EnumSource(names = {"REPORTED", "TOO_LONG", "DIED"})
  void aRunThatIsCutOffCatchesNothing(Outcome.Ending ending) {
    TaskResult result = TaskResult.workerExited(1, Failure.of(Failure.Kind.STOPPED, "cut off"));

    assertThat(Verdict.of(new Outcome(result, ending, Duration.ZERO))).isEqualTo(Verdict.UNDECIDED);
  }

  @Test
  void shardsPartitionASelection() throws IOException {
    List<MechanicalMutant> all = MutatedLab.of("2", "kvsrv").mutants();
    TableOptions options = new TableOptions();
    options.titles = List.of("kvsrv.Lock");

    List<MechanicalMutant> selected = MechanicalTable.select(all, options);
    List<MechanicalMutant> shards = new ArrayList<>();
    for (String shard : List.of("1/2", "2/2")) {
      options.shard = shard;
      shards.addAll(MechanicalTable.select(all, options));
    }
    assertThat(shards)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(selected)
        .allMatch(it -> it.isIn("kvsrv.Lock"));
  }

  private static MechanicalMutant firstMutant(MutatedLab lab, String method) {
    return lab.mutants().stream().filter(it -> it.isIn(method)).findFirst().orElseThrow();
  }
}
