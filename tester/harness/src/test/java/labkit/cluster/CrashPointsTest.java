package labkit.cluster;

import static labkit.cluster.Clusters.SHORT_WAIT;
import static labkit.cluster.Clusters.TIMEOUT;
import static labkit.cluster.Clusters.events;
import static labkit.cluster.Clusters.fork;
import static labkit.cluster.Clusters.start;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import labkit.events.Event;
import labrpc.ClientEnd;
import org.junit.jupiter.api.Test;
import raft.Persister;

/** A test can crash a server between its save and its reply, or right after the reply. */
@LabTest
class CrashPointsTest {

  record Note(int value) {}

  /** Persists each note, then replies. */
  record Notebook(Persister disk) {
    public Note note(Note note) {
      disk.save(new byte[] {(byte) note.value}, new byte[0]);
      return note;
    }
  }

  /** The disks of all server instances, in the order in which they started. */
  private final List<Persister> disks = new CopyOnWriteArrayList<>();

  private Cluster open() {
    return start(
        2,
        (_, _, disk) -> {
          disks.add(disk);
          return Replica.of(new Notebook(disk));
        });
  }

  private static Watch watch(Moment moment, int nth, Integer... servers) {
    return TestRun.current().crashPoints().watch(List.of(servers), moment, nth);
  }

  private static boolean note(Cluster cluster, int server, int value) {
    ClientEnd end = cluster.makeClerkEnds().ends().get(server);
    return end.call("Notebook.note", new Note(value), Note.class).isPresent();
  }

  @Test
  void crashAfterSaveLosesTheReply() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.SAVED, 2, 0, 1);
    var first = fork(() -> note(cluster, 0, 1));
    assertThat(first.get()).isTrue();
    var second = fork(() -> note(cluster, 1, 2));
    assertThat(watch.await(TIMEOUT, cluster.servers()::crash)).isTrue();
    assertThat(second.get()).isFalse();
    assertThat(cluster.servers().isRunning(1)).isFalse();
    cluster.servers().start(1);
    assertThat(disks.getLast().readRaftState()).containsExactly(2);
  }

  @Test
  void crashesAServerThatSavesUnderTheLockThatKillNeeds() throws Exception {
    AtomicBoolean killed = new AtomicBoolean();
    Watch watch = watch(Moment.SAVED, 1, 0);
    Cluster cluster =
        start(
            1,
            (_, _, disk) -> {
              Thread.ofVirtual().start(() -> locked(() -> disk.save(new byte[] {1}, new byte[0])));
              return new Replica(List.of(), () -> locked(() -> killed.set(true)));
            });
    assertThat(watch.await(TIMEOUT, cluster.servers()::crash)).isTrue();
    assertThat(killed).isTrue();
  }

  private synchronized void locked(Runnable code) {
    code.run();
  }

  @Test
  void replyArrivesAfterTheAnsweredMoment() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.ANSWERED, 1, 0);
    var answer = fork(() -> note(cluster, 0, 1));
    AtomicBoolean isNotified = new AtomicBoolean();
    assertThat(watch.await(TIMEOUT, server -> isNotified.set(server == 0))).isTrue();
    assertThat(isNotified).isTrue();
    assertThat(answer.get()).isTrue();
  }

  @Test
  void ignoresUnwatchedServers() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.SAVED, 1, 0);
    assertThat(note(cluster, 1, 1)).isTrue();
    assertThat(watch.await(SHORT_WAIT, _ -> cluster.servers().crashAll())).isFalse();
    // The watch is over: servers are no longer paused.
    assertThat(note(cluster, 0, 1)).isTrue();
  }

  @Test
  void redeliversAnOldRequest() throws Exception {
    Cluster cluster = open();
    cluster.servers().bringOldRequest(0); // there is none
    cluster.servers().keepOldRequests();
    assertThat(note(cluster, 0, 1)).isTrue();
    cluster.servers().crash(0);
    cluster.servers().start(0);
    Watch watch = watch(Moment.SAVED, 1, 0);
    cluster.servers().bringOldRequest(0);
    assertThat(watch.await(TIMEOUT, _ -> {})).isTrue();
    assertThat(events(Event.Redelivered.class))
        .singleElement()
        .satisfies(again -> assertThat(again.copy().method()).isEqualTo("Notebook.note"))
        .satisfies(again -> assertThat(again.copy().to()).isZero());
    assertThat(disks.getLast().readRaftState()).containsExactly(1);
  }
}
