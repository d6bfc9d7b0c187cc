package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.mutation.Claim;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sample of {@code make report-checks}, and reports that must cite a certain method. */
@Tag("long")
class ReportChecksTest {
  private static final Pattern SUSPECT = Pattern.compile("^ +([\\w.]+) \\(\\w+\\.java:\\d+\\) \\|");

  @Test
  void findsNothingFalseInASample() throws Exception {
    List<Claim> claims = new ArrayList<>();
    for (String solution :
        List.of(
            "only-own-operations-executed nested-entries", "no-signal monitors rsm1 TestBasic4A")) {
      MixedSolution.parse(solution).check(List.of(1)).forEach(run -> claims.addAll(run.claims()));
    }
    assertThat(claims).filteredOn(it -> it.verdict() == Claim.Verdict.FALSE).isEmpty();
    assertThat(claims)
        .filteredOn(it -> it.verdict() == Claim.Verdict.UPHELD)
        .map(Claim::check)
        .contains(Claim.Check.values());
  }

  @Test
  @MoreOf("findsNothingFalseInASample")
  void findsNothingFalseWithThisWeeksSeeds() throws Exception {
    assertThat(TableOptions.exitStatus(ReportCheckTable::print, "-of", "1")).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft/Raft.java | if (index > log.snapshotIndex()) { | if (index > log.snapshotIndex() + 1) { | torture | TestTortureAcknowledged3D | Raft.snapshot
          raft/Raft.java | return persister.raftStateSize(); | return persister.raftStateSize() + currentTerm; | raft1 | TestContractRestart3D | Raft.persistBytes
          raft/Raft.java | if (!(role instanceof Leader leader)) { | if (!((currentTerm > 0 ? null : role) instanceof Leader leader)) { | raft1 | TestScriptSplitVote3B | Raft.start
          """)
  @Sampled(oneIn = 2)
  void startsWithTheCallThatHasFailed(
      String file, String correct, String wrong, String lab, String test, String place) {
    assertThat(suspectMethods(new Patch(file, correct, wrong), lab, test)).startsWith(place);
  }

  @Test
  void citesWhatTheReaderDidWithASnapshotIfTheNextOperationIsWrong() {
    Patch patch =
        new Patch("rsm/Rsm.java", "stateMachine.restore(snapshot);", "opsSinceSnapshot = 0;");

    assertThat(suspectMethods(patch, "rsm1", "TestScriptSkippedIndex4C"))
        .startsWith("Rsm.execute", "Rsm.runReader", "Rsm.restore");
  }

  /** The methods that the report on a patched reference lists, in its order. */
  private static List<String> suspectMethods(Patch patch, String lab, String test) {
    PatchedSolution mutant =
        PatchedSolution.ofReference("one-line", List.of(patch))
            .with(new Detector(Detector.Symptom.FAILURE, Catalog.lab(lab), test, 1, List.of()));
    return MutantSearch.runFromKnownSeed(mutant).report().orElseThrow().lines().stream()
        .flatMap(line -> SUSPECT.matcher(line).results())
        .map(it -> it.group(1))
        .distinct()
        .toList();
  }
}
