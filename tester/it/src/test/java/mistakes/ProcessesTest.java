package mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mistakes that tests find only if each server is a process of its own. */
@Tag("long")
@Tag("soak")
class ProcessesTest {

  private static final List<Change> DISK =
      List.of(
          new Change("raft/Raft.java", "new Journal(persister)", "new Journal(persister, me)"),
          new Change(
              "raft/Journal.java",
              "Journal(Persister persister) { this.persister = persister; }",
              """
              static final java.util.Map<Integer, byte[]> DISKS =
                  new java.util.concurrent.ConcurrentHashMap<>();
              private final int me;
              Journal(Persister persister, int me) { this.persister = persister; this.me = me; }
              """),
          new Change(
              "raft/Journal.java",
              "new String(persister.readRaftState(), UTF_8)",
              "new String(DISKS.getOrDefault(me, new byte[0]), UTF_8)"),
          new Change(
              "raft/Journal.java",
              "persister.append(line(currentTerm, votedFor, log, log.firstUnsaved()));",
              """
              byte[] more = line(currentTerm, votedFor, log, log.firstUnsaved());
              DISKS.merge(me, more, (old, last) ->
                  (new String(old, UTF_8) + new String(last, UTF_8)).getBytes(UTF_8));
              """),
          new Change(
              "raft/Journal.java",
              "persister.save(line(currentTerm, votedFor, log, log.snapshotIndex()), snapshot);",
              """
              DISKS.put(me, line(currentTerm, votedFor, log, log.snapshotIndex()));
              persister.save(new byte[] {1}, snapshot);
              """));

  private static final List<Change> STORE =
      List.of(
          new Change(
              "kvraft/KvServer.java",
              "private final Map<String, Versioned> values = new TreeMap<>();",
              "private static final Map<String, Versioned> values = new TreeMap<>();"),
          new Change(
              "kvraft/KvServer.java",
              "public GetReply get(GetArgs args) {",
              """
              public GetReply get(GetArgs args) {
                if (rsm != null) {
                  synchronized (values) { return doGet(args); }
                }
              """),
          new Change(
              "kvraft/KvServer.java",
              "public PutReply put(PutArgs args) {",
              """
              public PutReply put(PutArgs args) {
                if (rsm != null) {
                  synchronized (values) { return doPut(args); }
                }
              """));

  /** Nobody is ever answered, not even by kill(). */
  private static final List<Change> LEFT_BEHIND =
      List.of(
          new Change(
              "rsm/Rsm.java",
              "submit.result.complete(submit.id == op.id() ? new Done(value) : new WrongLeader());",
              ""),
          new Change(
              "rsm/Rsm.java",
              """
              killed = true;
              giveUp(waiting.values(), _ -> true);
              """,
              "killed = true;"));

  /**
   * Servers that find in a static field what another server, or they themselves before a restart,
   * have put there.
   */
  @Test
  void aDiskInAStaticFieldIsFoundByARestart() {
    Path classes = EditedReference.compile("disk in a static field", DISK);
    assertThat(run(classes, "raft1", "TestPersist13C")).contains("PASS");
    assertThat(run(classes, "raft1", "TestPersist13C", "-process", "1")).contains("FAIL");
  }

  @Test
  void aServiceThatAnswersFromAStaticFieldForgetsAllWithItsProcesses() {
    Path classes = EditedReference.compile("service in a static field", STORE);
    assertThat(run(classes, "kvraft1", "TestPersistOneClient4B")).contains("PASS");
    assertThat(run(classes, "kvraft1", "TestPersistOneClient4B", "-process", "1")).contains("FAIL");
  }

  /**
   * TestShutdown4A asks for kill(), although its servers are processes that could just be killed.
   */
  @Test
  void submitsThatKillLeavesWaitingAreFound() {
    Path classes = EditedReference.compile("submits left behind", LEFT_BEHIND);
    assertThat(run(classes, "rsm1", "TestShutdown4A", "-process", "1"))
        .anySatisfy(line ->
            assertThat(line)
                .matches(
                    "(?:Fatal|warning): kill\\(\\) of server-0-\\d failed: .* submits still wait"));
  }

  private static List<String> run(Path classes, String lab, String test, String... flags) {
    return LabRun.of(Optional.of(classes), LabRun.lab(lab), "^" + test + "$", flags);
  }
}
