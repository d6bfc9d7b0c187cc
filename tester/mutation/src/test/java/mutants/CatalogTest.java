package mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.events.ViolationKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The catalog parses, its patches apply, and the docs agree with it. */
class CatalogTest {

  @TempDir private Path folder;

  /** {@code make causes} checks each mutant's first label against its report. */
  @Test
  void theManualCountsTheReportsThatNameTheCause() throws IOException {
    List<PatchedSolution> mutants =
        Catalog.nonRaceMutants().stream().filter(it -> !it.detector().labels().isEmpty()).toList();
    long named =
        mutants.stream()
            .filter(it -> it.detector().labels().getFirst() == Detector.Label.NAMES)
            .count();

    assertThat(Files.readString(Path.of("docs/contributors/mutants.md")).replaceAll("\\s+", " "))
        .contains(
            "names the cause for %d of the %d labeled mutants".formatted(named, mutants.size()));
  }

  // A mutant's patches must also apply to a solution that lacks the later parts.
  @Test
  void everyPatchApplies() {
    for (PatchedSolution mutant : Catalog.mutants()) {
      assertThat(mutant.patches()).as(mutant.title()).isNotEmpty();
      assertPatchesApply(mutant);
      assertPatchesApply(PartialSolutions.withoutLaterParts(mutant));
    }
    Catalog.unfinished().forEach(CatalogTest::assertPatchesApply);
  }

  private static void assertPatchesApply(PatchedSolution solution) {
    for (Patch patch : solution.patches()) {
      assertThat(solution.source(Path.of(patch.file()))).as(patch.location()).isNotEmpty();
    }
  }

  @Test
  void theManualCountsTheMutants() {
    String number = Catalog.mutants().size() + " mutants";
    assertThat(Path.of("docs", "contributors", "mutants.md")).content().contains(number);
  }

  private static final String SAMPLE_FILE =
      """
      # The votes.

      [no-vote]
          a server never votes,
          so nobody is elected
      in: monitors
      names: NO_ELECTION VOTE_DENIED_WITHOUT_REASON
      test: raft1 TestReElection3A SEED=3
      near: no leader
      file: raft/Raft.java
        if (canVote) {
      -   vote();
      ...
      + log.append(entry);
        persist();
      """;

  @Test
  void parsesAnEntry() throws IOException {
    List<PatchedSolution> all = read(SAMPLE_FILE);
    assertThat(all).hasSize(1);
    PatchedSolution mutant = all.getFirst();
    assertThat(mutant.title()).isEqualTo("no-vote");
    assertThat(mutant.description()).isEqualTo("a server never votes, so nobody is elected");
    assertThat(mutant.base()).isEqualTo(BaseSolution.MONITORS);
    assertThat(mutant.detector().lab().testClass()).isEqualTo("raft.RaftTest");
    assertThat(mutant.detector().seed()).isEqualTo(3);
    assertThat(mutant.detector().labelOf(suspicion(ViolationKind.VOTE_DENIED_WITHOUT_REASON)))
        .contains(Detector.Label.NAMES);
    assertThat(mutant.detector().labelOf(suspicion(ViolationKind.LEADER_DENIES_LEADING))).isEmpty();
    assertThat(mutant.detector().labelOf("Fatal: no leader")).contains(Detector.Label.NEAR);
    assertThat(mutant.detector().labelOf("deadlock")).isEmpty();
    assertThat(mutant.patches())
        .extracting(patch -> patch.applyTo("if (canVote) { vote(); } persist();"))
        .containsExactly(
            "if (canVote) { } persist();",
            "if (canVote) { vote(); } log.append(entry);\n persist();");
  }

  @ParameterizedTest
  @CsvSource({
    "[no-vote], no-vote, 3, expected a [title] or a key: value pair",
    "[no-vote], [monitors], 3, duplicate title: monitors",
    "in: monitors, in: monitor, 6, unknown solution: monitor",
    "test: raft1, test: raft, 8, unknown lab: raft",
    "TestReElection3A SEED=3, TestReElection3A 3, 8, 'expected LAB TEST [SEED=NUMBER]'",
    "names:, name:, 7, 'unknown key; expected one of in, test, warning, race, names, near, misleads, file'",
    "raft/Raft.java, raft/Rafft.java, 10, no such file: raft/Rafft.java",
    "file: raft/Raft.java, '', 9, a patch must follow a file: line",
    "'  persist();', '+ persist();', 13, the patch for raft/Raft.java needs a context line",
  })
  void reportsAnInvalidLineWithItsNumber(String valid, String invalid, int line, String message) {
    assertThat(SAMPLE_FILE).contains(valid);
    assertThatThrownBy(() -> read(SAMPLE_FILE.replace(valid, invalid)))
        .hasMessage("%s:%d: %s".formatted(folder.resolve("votes.txt"), line, message));
  }

  private static String suspicion(ViolationKind kind) {
    return "observed: possible problem: " + kind.headline("S2");
  }

  private List<PatchedSolution> read(String lines) throws IOException {
    Path file = Files.writeString(folder.resolve("votes.txt"), lines);
    return CatalogFile.read(file, Catalog.bases());
  }

  @Test
  void reportsTheLocationOfAPatchThatDoesNotApply() {
    Patch patch = new Patch("raft/X.java", "a b", "c", "votes.txt:7");
    assertThat(patch.applyTo("x a\n  b y")).isEqualTo("x c y");
    assertThatThrownBy(() -> patch.applyTo("a b a b"))
        .hasMessage("votes.txt:7: raft/X.java must contain this text exactly once:\na b");
  }

  @Test
  void stripsAssertionsFromCopies() throws IOException {
    String source = "a();\n  assert x > 0\n      : \"x is \" + x;\n  b(); // assert it\n";
    assertThat(PatchedSolution.withoutAssertions(source))
        .isEqualTo("a();\n\n\n  b(); // assert it\n");
    for (Path file : SolutionSources.studentFiles()) {
      assertThat(PatchedSolution.of(BaseSolution.REFERENCE).source(file))
          .as(file.toString())
          .doesNotContainPattern("\\bassert\\b");
    }
  }
}
