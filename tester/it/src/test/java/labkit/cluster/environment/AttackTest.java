package labkit.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.MoreOf;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import mutants.Catalog;
import mutants.LabRunner;
import mutants.Patch;
import mutants.PatchedSolution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A torture test fails on a violation only if a targeted fault makes it visible to clients. */
@Tag("long")
class AttackTest {

  private static final String TORTURE_TEST = "TestTorturePersistence3C";

  /** With this seed, no server happens to crash before it has persisted its vote. */
  private static final int LUCKY_SEED = 1;

  /** A server persists its vote a few milliseconds after it has replied. */
  private static final Patch PERSISTS_LATE =
      new Patch(
          "raft/Raft.java",
          "persist();\n      return new RequestVoteReply(currentTerm, voteGranted);",
          """
          threads.start(
              "saver",
              () -> {
                try {
                  Thread.sleep(3);
                } catch (InterruptedException e) {
                  return;
                }
                lock.lock();
                try {
                  persist();
                } finally {
                  lock.unlock();
                }
              });
          return new RequestVoteReply(currentTerm, voteGranted);
          """);

  @Test
  void failsIfATargetedFaultCausesVisibleHarm() {
    Path classes = PatchedSolution.ofReference("attack-harm", List.of(PERSISTS_LATE)).compile();
    assertThat(sweep(classes, TORTURE_TEST, LUCKY_SEED, "-monitors", "explain")).contains("PASS");

    assertThat(String.join("\n", sweep(classes, TORTURE_TEST, LUCKY_SEED)))
        .containsPattern(
            """
            seed %d: first wrong: S\\d .*vote.*
             +Fatal: term \\d+ has 2 leaders.*
             +replay: make SIM=1 SEED=%1$d RUN="-run '.%s.'" torture\
            """
                .formatted(LUCKY_SEED, TORTURE_TEST));
  }

  @Test
  @MoreOf("failsIfATargetedFaultCausesVisibleHarm")
  void exploitsAnAcknowledgedEntryThatALogRepairLoses() {
    Path classes =
        PatchedSolution.ofReference(
                "attack-repair", Catalog.mutant("truncates-to-commit-index").patches())
            .compile();
    assertThat(sweep(classes, "TestTortureCommits", 1, "-monitors", "explain")).contains("PASS");

    assertThat(sweep(classes, "TestTortureCommits", 1))
        .anyMatch(line -> line.matches(" +Fatal: server \\d applied .*"));
  }

  /** The stale term is harmless, because a leader only checks whether a reply's term is newer. */
  @Test
  void onlyNotesAHarmlessViolation() {
    Patch repliesWithOldTerm =
        new Patch(
            "raft/AppendEntriesReply.java",
            "return new AppendEntriesReply(term, true, 0, NO_TERM);",
            "return new AppendEntriesReply(term - 1, true, 0, NO_TERM);");
    Path classes =
        PatchedSolution.ofReference("attack-harmless", List.of(repliesWithOldTerm)).compile();
    List<String> printed = sweep(classes, "TestTortureMix3C");
    assertThat(printed).contains("PASS");
    assertThat(String.join("\n", printed))
        .containsPattern("note for seed 1: .*" + Headlines.regex(ViolationKind.TERM_DECREASED));
  }

  /** Targeted faults crash servers, but persistence is not required until 3C. */
  @Test
  void part3BTestsDoNotRequirePersistence() {
    Patch savesNothing =
        new Patch("raft/Raft.java", "journal.save(currentTerm, votedFor, log);", "");
    Path classes = PatchedSolution.ofReference("attack-unsaved", List.of(savesNothing)).compile();
    assertThat(sweep(classes, "TestTortureStarts3B|TestTortureLag3B"))
        .contains("PASS")
        .noneMatch(line -> line.contains("note:"))
        .filteredOn(line -> line.contains(" 1 passed "))
        .hasSize(2);
    assertThat(sweep(classes, TORTURE_TEST)).doesNotContain("PASS");
  }

  private static List<String> sweep(Path classes, String test) {
    return sweep(classes, test, 1);
  }

  private static List<String> sweep(Path classes, String test, int seed, String... flags) {
    return LabRunner.sweep(classes, "torture", test, seed, seed, flags);
  }
}
