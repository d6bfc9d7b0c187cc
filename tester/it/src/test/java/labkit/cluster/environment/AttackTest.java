package labkit.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import mistakes.Change;
import mistakes.EditedReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A violation that a monitor has found fails a test only if an attack shows clients the harm. */
@Tag("long")
@Tag("soak")
class AttackTest {

  private static final String TORTURE = "TestTorturePersistence3C";

  /** With this seed no server crashes before it has saved its entries. */
  private static final int LUCKY = 9;

  /** A follower saves its entries some milliseconds after its answer. */
  private static final Change SAVES_LATER =
      new Change(
          "raft/Raft.java",
          "log.merge(args.prevLogIndex(), args.entries(), commitIndex);\n      persist();",
          """
          log.merge(args.prevLogIndex(), args.entries(), commitIndex);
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
          """);

  @Test
  void harmThatAnAttackDoesIsAFailure() {
    Path classes = EditedReference.compile("attack-harm", List.of(SAVES_LATER));
    assertThat(sweep(classes, TORTURE, LUCKY, "-monitors", "explain")).contains("PASS");

    assertThat(String.join("\n", sweep(classes, TORTURE, LUCKY)))
        .containsPattern(
            """
            seed %d: first wrong: S\\d .*acknowledg.*
             +Fatal: server \\d .*index \\d+, .*server \\d .*
             +replay: make SIM=1 SEED=%1$d RUN="-run '.%s.'" torture\
            """
                .formatted(LUCKY, TORTURE));
  }

  /** A leader only asks whether the term is later than its own. */
  @Test
  void aViolationWithoutHarmIsANote() {
    Change tellsOldTerms =
        new Change(
            "raft/AppendEntriesReply.java",
            "return new AppendEntriesReply(term, true, 0, NO_TERM);",
            "return new AppendEntriesReply(term - 1, true, 0, NO_TERM);");
    Path classes = EditedReference.compile("attack-vain", List.of(tellsOldTerms));
    List<String> printed = sweep(classes, "TestTortureMix3C");
    assertThat(printed).contains("PASS");
    assertThat(String.join("\n", printed))
        .containsPattern("note in 1 seed .*" + Headlines.regex(ViolationKind.TERM_DECREASED));
  }

  /** To save the state is the task of 3C, and an attack crashes servers. */
  @Test
  void testsOf3BDoNotAttackASolutionThatSavesNothing() {
    Change savesNothing =
        new Change("raft/Raft.java", "journal.save(currentTerm, votedFor, log);", "");
    Path classes = EditedReference.compile("attack-unsaved", List.of(savesNothing));
    for (String test : List.of("TestTortureStarts3B", "TestTortureLag3B")) {
      assertThat(sweep(classes, test)).contains("PASS").noneMatch(line -> line.contains("note:"));
    }
    assertThat(sweep(classes, TORTURE)).doesNotContain("PASS");
  }

  private static List<String> sweep(Path classes, String test) {
    return sweep(classes, test, 1);
  }

  private static List<String> sweep(Path classes, String test, int seed, String... flags) {
    return EditedReference.sweep(classes, "torture", test, "", seed, seed, flags);
  }
}
