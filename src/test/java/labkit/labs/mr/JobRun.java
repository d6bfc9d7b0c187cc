package labkit.labs.mr;

import static labkit.cluster.Expect.expect;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.ProcessGoneException;
import labkit.cluster.ServerFactory.Replica;
import labkit.cluster.ServerGroup.ProgramEnd;
import labkit.cluster.ServersFolder;
import labkit.cluster.environment.CrashPoints;
import labkit.cluster.environment.CrashPoints.Moment;
import labkit.labs.mr.CallLog.End;
import labkit.processes.remote.ServerPrograms;
import labrpc.ClientEnd;
import labrpc.Service;
import mr.Application;
import mr.JobCoordinator;
import mr.JobWorker;
import raft.Persister;

/**
 * A job and the processes that run it. Server 0 is the coordinator, and servers 1, 2, ... are the
 * workers.
 *
 * <p>Threading: the test's thread only.
 */
public final class JobRun {

  public static final int REDUCE_TASKS = 10;

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RESTART = Duration.ofMillis(500);
  private static final Duration JOB_LIMIT = Duration.ofSeconds(100);

  /** How long workers may keep running after the coordinator exits. */
  private static final Duration WORKERS_LIMIT = Duration.ofSeconds(15);

  private final long begin = System.nanoTime();
  private final Cluster cluster;
  private final CallLog calls;
  private final Map<String, String> input;
  private final int reduceTasks;
  private final JobOutput output;
  private final JobCoordinator.Factory coordinators;
  private final JobWorker.Factory workers;
  private final IntFunction<Application> applications;

  private final RecordedWorker.Job shared;
  private final Map<Integer, RecordedWorker> started = new ConcurrentHashMap<>();
  private final Set<Integer> running = new HashSet<>();
  private boolean restarts;
  private IntConsumer beforeFileAccess = _ -> {};

  /**
   * Starts the coordinator.
   *
   * @param most the maximum number of workers
   * @param input the contents of each input file, by name
   * @param applications returns the application that a worker runs, given its number
   */
  public JobRun(
      MrSolution solution,
      String title,
      int most,
      Map<String, String> input,
      int reduceTasks,
      IntFunction<Application> applications) {
    this.input = new TreeMap<>(input);
    this.reduceTasks = reduceTasks;
    this.applications = applications;
    coordinators =
        ServerPrograms.servers(JobCoordinator.Factory.class, solution.coordinator(), most + 1);
    workers = ServerPrograms.servers(JobWorker.Factory.class, solution.worker(), most + 1);
    cluster = new Cluster(most + 1, Net.RELIABLE, this::start);
    ServersFolder folder = new ServersFolder(cluster.run());
    output = new JobOutput(folder, this.input, reduceTasks);
    calls = new CallLog(cluster.run(), input.keySet());
    List<String> files = List.copyOf(this.input.keySet());
    shared =
        new RecordedWorker.Job(
            cluster,
            folder,
            calls,
            new WorkerCrashes(cluster),
            worker -> beforeFileAccess.accept(worker),
            files,
            reduceTasks);
    input.forEach(folder::write);
    cluster.begin(title);
    start(0);
  }

  public Cluster cluster() {
    return cluster;
  }

  public JobOutput output() {
    return output;
  }

  public WorkerCrashes crashes() {
    return shared.crashes();
  }

  // ---- the processes

  private Replica start(List<ClientEnd> ends, int me, Persister disk) {
    if (me == 0) {
      JobCoordinator coordinator = coordinators.make(List.copyOf(input.keySet()), reduceTasks);
      return new Replica(List.of(Service.of("Coordinator", coordinator)), () -> {})
          .running(() -> awaitEndOf(coordinator));
    }
    RecordedWorker worker = new RecordedWorker(shared, me, applications.apply(me));
    started.put(me, worker);
    return Replica.of()
        .running(workers.make(ends.getFirst(), worker.application(), worker.folder())::run);
  }

  private void awaitEndOf(JobCoordinator coordinator) throws InterruptedException {
    do {
      Thread.sleep(POLL_INTERVAL);
    } while (!coordinator.isDone());
    output
        .missing()
        .ifPresent(name -> breaksRule("isDone() is true, but %s does not exist yet", name));
    Thread.sleep(POLL_INTERVAL);
  }

  private void breaksRule(String format, Object... values) {
    cluster.run().breaksRule(format.formatted(values));
  }

  private void start(int server) {
    running.add(server);
    cluster.servers().start(server);
  }

  /** Starts the given workers, which are numbered from 1. */
  public void startWorkers(int... numbers) {
    IntStream.of(numbers).forEach(this::start);
  }

  public void crashWorker(int worker) {
    cluster.servers().crash(worker);
    onEnded(worker, End.CRASHED);
    running.remove(worker);
  }

  /**
   * Has each worker run an action before it reads, writes or renames a file. Call this before they
   * start.
   */
  public void beforeEachFileAccess(IntConsumer action) {
    beforeFileAccess = action;
  }

  /** Restarts every worker that stops from now on, until the coordinator exits. */
  public void restartWorkers() {
    restarts = true;
  }

  /** Crashes the worker whose application calls this. */
  public void exit() {
    cluster.servers().exit();
  }

  /** Makes an application take some time. */
  public static void pause(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException _) {
      throw new ProcessGoneException(); // in real time, this means the worker has crashed
    }
  }

  /** Records that a worker has stopped, along with whatever it was doing. */
  private void onEnded(int worker, End how) {
    calls.ended(worker, how);
    output
        .unfinished()
        .ifPresent(name ->
            breaksRule(
                "S%d left %s among the output files; the names of other files must not"
                    + " start with %s",
                worker, name, JobOutput.NAME));
    Optional.ofNullable(started.remove(worker)).ifPresent(RecordedWorker::onStopped);
  }

  /** Whether no process has exited yet, and the job still has time. */
  public boolean isInProgress() {
    return running.stream().allMatch(cluster.servers()::isRunning)
        && System.nanoTime() - begin < JOB_LIMIT.toNanos();
  }

  /**
   * Waits until a worker has written this many more pieces of files, however long that takes, and
   * holds it there during the action. Returns false if the job ends first.
   */
  public boolean afterPieces(int worker, int pieces, CrashPoints.Action action)
      throws InterruptedException {
    return cluster
        .run()
        .crashPoints()
        .watch(List.of(worker), Moment.WRITTEN, pieces)
        .awaitWhile(this::isInProgress, action);
  }

  // ---- the end

  /** Waits for all processes to exit. The output must be complete when the first one exits. */
  public void awaitComplete() throws InterruptedException {
    List<String> early = await();
    List<String> late = output.lines();
    expect(
        early.equals(late),
        "reduce output changed: %d lines when the first process exited, %d at the end",
        early.size(),
        late.size());
  }

  /**
   * Waits for all processes to exit.
   *
   * @return the output at the moment when the first one exited
   */
  public List<String> await() throws InterruptedException {
    long deadline = begin + JOB_LIMIT.toNanos();
    List<String> early = null;
    while (!running.isEmpty()) {
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      if (left.isNegative()) { // even if workers keep exiting and restarting
        throw CheckFailedError.fatal("%s", whoIsLate());
      }
      ProgramEnd end =
          cluster
              .servers()
              .awaitProgramEnd(left)
              .orElseThrow(() -> CheckFailedError.fatal("%s", whoIsLate()));
      if (early == null && end.hasReturned()) {
        early = output.lines();
      }
      if (end.hasReturned() && end.server() > 0 && running.contains(0)) {
        output
            .missing()
            .ifPresent(
                name -> breaksRule("S%d exits, but %s does not exist yet", end.server(), name));
      }
      running.remove(end.server());
      onEnded(end.server(), end.hasReturned() ? End.RETURNED : End.CRASHED);
      if (end.server() == 0) {
        restarts = false;
        deadline = System.nanoTime() + WORKERS_LIMIT.toNanos();
      } else if (restarts) {
        Thread.sleep(RESTART);
        start(end.server());
      } else if (running.equals(Set.of(0))) {
        deadline = Math.min(deadline, System.nanoTime() + 3 * POLL_INTERVAL.toNanos());
      }
    }
    return early == null ? List.of() : early;
  }

  private String whoIsLate() {
    if (!running.contains(0)) {
      return "worker S%d is still running %d s after the coordinator exited"
          .formatted(running.iterator().next(), WORKERS_LIMIT.toSeconds());
    }
    String why =
        cluster
            .run()
            .callTest(
                () -> calls.delay(output.missing(), cluster.servers().repliesToOldRequests()));
    return running.size() == 1
        ? "all workers have exited, but isDone() is false: " + why
        : "the job is not complete after %d s: %s".formatted(JOB_LIMIT.toSeconds(), why);
  }
}
