package labkit.cluster;

import static labkit.cluster.Clusters.PATIENCE;
import static labkit.cluster.Clusters.SHORT;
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

/** A test can crash a server between its save and its answer, and right after its answer. */
@LabTest
class MomentsTest {

  record Note(int value) {}

  /** Saves what it gets, and answers. */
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
  void aServerThatCrashesWhenItHasSavedDoesNotAnswer() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.SAVED, 2, 0, 1);
    var first = fork(() -> note(cluster, 0, 1));
    assertThat(first.get()).isTrue();
    var second = fork(() -> note(cluster, 1, 2));
    assertThat(watch.await(PATIENCE, cluster.servers()::crash)).isTrue();
    assertThat(second.get()).isFalse();
    assertThat(cluster.servers().isRunning(1)).isFalse();
    cluster.servers().start(1);
    assertThat(disks.getLast().readRaftState()).containsExactly(2);
  }

  @Test
  void aServerThatSavesUnderTheLockThatItsKillNeedsCanBeCrashed() throws Exception {
    AtomicBoolean killed = new AtomicBoolean();
    Watch watch = watch(Moment.SAVED, 1, 0);
    Cluster cluster =
        start(
            1,
            (_, _, disk) -> {
              Thread.ofVirtual().start(() -> locked(() -> disk.save(new byte[] {1}, new byte[0])));
              return new Replica(List.of(), () -> locked(() -> killed.set(true)));
            });
    assertThat(watch.await(PATIENCE, cluster.servers()::crash)).isTrue();
    assertThat(killed).isTrue();
  }

  private synchronized void locked(Runnable code) {
    code.run();
  }

  @Test
  void aServerThatHasAnsweredHasBeenHeard() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.ANSWERED, 1, 0);
    var answer = fork(() -> note(cluster, 0, 1));
    AtomicBoolean told = new AtomicBoolean();
    assertThat(watch.await(PATIENCE, server -> told.set(server == 0))).isTrue();
    assertThat(told).isTrue();
    assertThat(answer.get()).isTrue();
  }

  @Test
  void whatIsNotWatchedIsNoMoment() throws Exception {
    Cluster cluster = open();
    Watch watch = watch(Moment.SAVED, 1, 0);
    assertThat(note(cluster, 1, 1)).isTrue();
    assertThat(watch.await(SHORT, _ -> cluster.servers().crashAll())).isFalse();
    // The watch is over: servers are no longer paused.
    assertThat(note(cluster, 0, 1)).isTrue();
  }

  @Test
  void anOldRequestComesAgain() throws Exception {
    Cluster cluster = open();
    cluster.servers().bringOldRequest(0); // there is none
    cluster.servers().keepOldRequests();
    assertThat(note(cluster, 0, 1)).isTrue();
    cluster.servers().crash(0);
    cluster.servers().start(0);
    Watch watch = watch(Moment.SAVED, 1, 0);
    cluster.servers().bringOldRequest(0);
    assertThat(watch.await(PATIENCE, _ -> {})).isTrue();
    assertThat(events(Event.CameAgain.class))
        .singleElement()
        .satisfies(again -> assertThat(again.copy().method()).isEqualTo("Notebook.note"))
        .satisfies(again -> assertThat(again.copy().to()).isZero());
    assertThat(disks.getLast().readRaftState()).containsExactly(1);
  }
}
