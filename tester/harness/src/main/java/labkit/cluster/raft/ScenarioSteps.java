package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import labkit.cluster.Cluster;
import labkit.cluster.ServerGroup;
import labkit.cluster.ServerGroup.Sides;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.cluster.environment.CrashPoints.Watch;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The steps that the tests of Labs 3 and 4 have in common. Each lab's cluster adds its own
 * operations and checks, so a test needs only one object to tell its scenario.
 */
@API(status = MAINTAINED)
public interface ScenarioSteps {

  Cluster cluster();

  private ServerGroup group() {
    return cluster().servers();
  }

  // ---- the test

  /** Starts the test, or one of its parts, by printing a title. */
  default void begin(String title) {
    cluster().begin(title);
  }

  /** Prints that the test, or its current part, has passed. */
  default void end() {
    cluster().end();
  }

  /** Prints a line with the current time. */
  default void log(String format, Object... args) {
    cluster().log(format, args);
  }

  /** Names the next step in the run's log and timeline. */
  default void step(String what) {
    cluster().run().step(what);
  }

  /** Prints a warning, which does not affect the verdict. */
  default void warn(String what) {
    cluster().run().warn(what);
  }

  /** Like {@link #warn}, for something that is needless but does no harm. */
  default void note(String what) {
    cluster().run().note(what);
  }

  /** Reports the run as skipped unless it fails, because its scenario did not come about. */
  default void markNotApplicable(String why) {
    cluster().run().markNotApplicable(why);
  }

  /** Runs a task on a new thread with the given name. An exception there fails the test. */
  default <T extends @Nullable Object> CompletableFuture<T> inBackground(
      String name, Callable<T> task) {
    return cluster().run().fork(name, task);
  }

  /** The run's source of random choices, which its seed determines. */
  default Random random() {
    return cluster().run().random();
  }

  default boolean isSimulated() {
    return cluster().isSimulated();
  }

  // ---- servers

  /** Every server, whether or not it is running. */
  default List<Integer> allServers() {
    return group().all();
  }

  default boolean isRunning(int server) {
    return group().isRunning(server);
  }

  /** Stops servers at once. Only what they have persisted survives. */
  default void crash(int... servers) {
    IntStream.of(servers).forEach(group()::crash);
  }

  default void crashAll() {
    group().crashAll();
  }

  /** Restarts crashed servers from their disks, and connects them. */
  default void restart(int... servers) {
    IntStream.of(servers).forEach(group()::start);
  }

  /** Restarts all servers after {@link #crashAll}. */
  default void startAll() {
    group().startAll();
  }

  /** Crashes all servers, and only then restarts them. */
  default void restartAll() {
    crashAll();
    startAll();
  }

  /** Calls every server's kill(). Unlike a crash, this relies on the server to stop itself. */
  default void killAll() {
    group().killAll();
  }

  /** Freezes all of a server's threads until {@link #resume}. Only a simulation can do this. */
  default void pause(int server) {
    group().pause(server);
  }

  default void resume(int server) {
    group().resume(server);
  }

  /** Starts watching for the nth time that one of these servers reaches such a moment. */
  default Watch watchFor(Collection<Integer> servers, Moment moment, int nth) {
    return cluster().run().crashPoints().watch(servers, moment, nth);
  }

  /** The size of the largest Raft state that a server has persisted, in bytes. */
  default int raftStateSize() {
    return group().raftStateSize();
  }

  default int raftStateSize(int server) {
    return group().raftStateSize(server);
  }

  /** The size of the largest snapshot that a server has persisted, in bytes. */
  default int snapshotSize() {
    return group().snapshotSize();
  }

  default int snapshotSize(int server) {
    return group().snapshotSize(server);
  }

  // ---- the network

  /** The servers that are running and not disconnected, on whichever side of a partition. */
  default List<Integer> connectedServers() {
    return group().connected();
  }

  default boolean isConnected(int server) {
    return group().isConnected(server);
  }

  /** Cuts servers off from all the others. They keep running. */
  default void disconnect(int... servers) {
    IntStream.of(servers).forEach(group()::disconnect);
  }

  default void disconnectAll() {
    allServers().forEach(group()::disconnect);
  }

  /** Connects these servers to every server that is already connected. */
  default void connect(int... servers) {
    IntStream.of(servers).forEach(group()::connect);
  }

  /** Connects a server that can receive requests and reply, but whose own requests are lost. */
  default void connectMuted(int server) {
    group().connectMuted(server);
  }

  /** Connects all running servers to each other, which heals any partition. */
  default void connectAll() {
    group().connectAll();
  }

  /** Lets servers communicate only within their own side. */
  default void partition(Collection<Integer> one, Collection<Integer> other) {
    group().partition(one, other);
  }

  /** Partitions the servers so that the leader is in the minority. */
  default Sides partitionLeader(int leader) {
    return group().partitionLeader(leader);
  }

  /** Partitions the servers into two random sides, one of which may be empty. */
  default void partitionAtRandom() {
    group().partitionAtRandom();
  }

  /** Cuts all links except those between the center and the others, so only it can be elected. */
  default void star(int center, Collection<Integer> others) {
    group().star(center, others);
  }

  /** Loses everything that one server sends to another, but not the other way around. */
  default void cutOneWay(int from, int to) {
    group().cutOneWay(from, to, /* isCut= */ true);
  }

  default void healOneWay(int from, int to) {
    group().cutOneWay(from, to, /* isCut= */ false);
  }

  /** Delays the replies to one server's future requests to another. Zero ends the delay. */
  default void holdReplies(int from, int to, Duration delay) {
    group().holdReplies(from, to, delay);
  }

  /** Starts saving requests, for {@link #redeliverOldRequest}. */
  default void keepOldRequests() {
    group().keepOldRequests();
  }

  /** Delivers a randomly chosen earlier request to a server, either late or as a duplicate. */
  default void redeliverOldRequest(int server) {
    group().bringOldRequest(server);
  }

  /** Stops losing and delaying messages at random. */
  default void makeNetworkReliable() {
    cluster().network().reliable(true);
  }

  /** From now on, holds back most replies for up to about two seconds. */
  default void reorderReplies() {
    cluster().network().longReordering(true);
  }

  /** The number of RPCs that have been sent so far. */
  default int totalRpcs() {
    return cluster().network().totalRpcs();
  }

  /** The size of all requests and replies so far. */
  default long totalBytes() {
    return cluster().network().totalBytes();
  }
}
