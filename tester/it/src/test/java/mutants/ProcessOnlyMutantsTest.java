package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.MoreOf;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mutants that the tests catch only when each server runs in a separate process. */
@Tag("long")
@Tag("exclusive")
class ProcessOnlyMutantsTest {

  private static final List<Patch> STATIC_DISK =
      List.of(
          new Patch("raft/Raft.java", "new Journal(persister)", "new Journal(persister, me)"),
          new Patch(
              "raft/Journal.java",
              "Journal(Persister persister) { this.persister = persister; }",
              """
              static final java.util.Map<Integer, byte[]> DISKS =
                  new java.util.concurrent.ConcurrentHashMap<>();
              private final int me;
              Journal(Persister persister, int me) { this.persister = persister; this.me = me; }
              """),
          new Patch(
              "raft/Journal.java",
              "new String(persister.readRaftState(), UTF_8)",
              "new String(DISKS.getOrDefault(me, new byte[0]), UTF_8)"),
          new Patch(
              "raft/Journal.java",
              "persister.append(encodeLine(currentTerm, votedFor, log, log.firstUnsaved()));",
              """
              byte[] more = encodeLine(currentTerm, votedFor, log, log.firstUnsaved());
              DISKS.merge(me, more, (old, last) ->
                  (new String(old, UTF_8) + new String(last, UTF_8)).getBytes(UTF_8));
              """),
          new Patch(
              "raft/Journal.java",
              "persister.save(encodeLine(currentTerm, votedFor, log, log.snapshotIndex()), snapshot);",
              """
              DISKS.put(me, encodeLine(currentTerm, votedFor, log, log.snapshotIndex()));
              persister.save(new byte[] {1}, snapshot);
              """));

  private static final List<Patch> STATIC_STORE =
      List.of(
          new Patch(
              "kvraft/KvServer.java",
              "private final Map<String, Versioned> values = new TreeMap<>();",
              "private static final Map<String, Versioned> values = new TreeMap<>();"),
          new Patch(
              "kvraft/KvServer.java",
              "public GetReply get(GetArgs args) {",
              """
              public GetReply get(GetArgs args) {
                if (rsm != null) {
                  synchronized (values) { return doGet(args); }
                }
              """),
          new Patch(
              "kvraft/KvServer.java",
              "public PutReply put(PutArgs args) {",
              """
              public PutReply put(PutArgs args) {
                if (rsm != null) {
                  synchronized (values) { return doPut(args); }
                }
              """));

  /** In a single JVM, a static field survives a server's crash and so acts like a disk. */
  @Test
  @MoreOf("AuditTest.serversThatNeedEachOthersMemoryNeedReview")
  void catchesRaftStateInAStaticField() {
    Path classes = PatchedSolution.ofReference("disk in a static field", STATIC_DISK).compile();
    assertThat(run(classes, "raft1", "TestPersist13C")).contains("PASS");
    assertThat(run(classes, "raft1", "TestPersist13C", "-process", "1")).contains("FAIL");
  }

  @Test
  @MoreOf("AuditTest.serversThatNeedEachOthersMemoryNeedReview")
  void catchesAStoreInAStaticField() {
    Path classes = PatchedSolution.ofReference("service in a static field", STATIC_STORE).compile();
    assertThat(run(classes, "kvraft1", "TestPersistOneClient4B")).contains("PASS");
    assertThat(run(classes, "kvraft1", "TestPersistOneClient4B", "-process", "1")).contains("FAIL");
  }

  private static List<String> run(Path classes, String lab, String test, String... flags) {
    return LabRunner.run(Optional.of(classes), Catalog.lab(lab), "^" + test + "$", flags);
  }
}
