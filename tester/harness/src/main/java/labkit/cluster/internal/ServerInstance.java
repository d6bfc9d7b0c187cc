package labkit.cluster.internal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ProcessGoneException;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerFactory.Program;
import labkit.cluster.ServerObserver;
import labkit.cluster.TestRun;
import labkit.cluster.ThreadOwner;
import labkit.cluster.environment.ProcessControl;
import labkit.events.ServerId;
import labrpc.ClientEnd;
import labrpc.Server;
import org.jspecify.annotations.Nullable;
import raft.Persister;
import raft.RaftPeer;
import raft.RaftState;

/**
 * One incarnation of a server, from its start to its crash, like an operating system process. A
 * restart creates a new instance. The instance owns all of the server's threads.
 */
public abstract sealed class ServerInstance extends ThreadOwner
    permits RealTimeInstance, SimulatedInstance {

  public enum StopMode {
    /** Stops abruptly, as in a power failure, if the server is simulated or a separate process. */
    CRASH,
    /** Only calls kill(), because the test still expects something of the server's threads. */
    SHUT_DOWN,
    /** Calls kill(), and then interrupts the threads. */
    TEST_OVER
  }

  static final String HANDLER_THREAD_PREFIX = "handler";

  // The labs require both starting and kill() to return promptly.
  private static final Duration START_LIMIT = Duration.ofSeconds(10);

  private static final Duration KILL_LIMIT = Duration.ofSeconds(2);

  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(500);

  private final String name;
  private final int server;
  private final TestRun run;
  public final Persister disk;
  private final List<ClientEnd> peers;
  public final Server rpcServer;

  /** The types that this instance has registered with its codec. */
  final Set<Class<?>> codecTypes = ConcurrentHashMap.newKeySet();

  public final ServiceProgress progress = new ServiceProgress();

  /** Set before the server starts. */
  public volatile ServerObserver observer = ServerObserver.NONE;

  private volatile boolean gone; // set by detach(): the test now ignores this instance

  private volatile Runnable kill = () -> {};
  private volatile Optional<Program> program = Optional.empty();
  private volatile Optional<RaftPeer> raft = Optional.empty();

  /**
   * @param server its {@link ServerId}
   * @param disk the previous instance's disk, which is copied
   * @param peers one endpoint for each server in the group
   */
  ServerInstance(String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    this.name = name;
    this.server = server;
    this.run = run;
    this.disk = Ownership.callAs(this, disk::copy);
    this.peers = peers;
    rpcServer =
        new Server(task ->
            Ownership.newThread(
                this, Thread.ofVirtual(), HANDLER_THREAD_PREFIX + " of " + name, task));
  }

  /** Starts the student's code, and rethrows anything that it throws. */
  public void start(ServerFactory factory) {
    try {
      callWithLimit(
          "start " + name,
          "starting " + name,
          () -> createReplica(factory),
          run.settings().processes().timeoutAllowingDebugger(START_LIMIT));
    } catch (ExecutionException e) {
      throw ServerCall.unwrap(e);
    } catch (InterruptedException e) {
      if (!run.isDecided()) {
        throw CheckFailedError.interrupted(e);
      }
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test ended before " + name + " had started");
    }
  }

  private void createReplica(ServerFactory factory) {
    ServerFactory.Replica replica = factory.start(peers, ServerId.numberOf(server), disk);
    UncaughtExceptions.install();
    kill = replica.kill();
    raft = replica.raft();
    program = replica.program();
    if (this instanceof SimulatedInstance simulated) {
      // Tells the race detector that construction happens before all later work.
      simulated.host.publishConstruction();
    }
    if (gone) { // the test ended while the server was starting
      kill.run();
    }
    replica.services().forEach(rpcServer::addService);
    replica
        .raft()
        .ifPresent(raft ->
            Thread.ofVirtual()
                .name(StateSampler.THREAD_NAME_PREFIX + name)
                .start(new StateSampler(this, raft)));
  }

  /** Starts the server's main program, if any, and runs {@code atEnd} if that returns normally. */
  public void runProgram(Runnable atEnd) {
    if (program.isEmpty()) {
      return;
    }
    Program main = program.get();
    Runnable body =
        () -> {
          try {
            main.run();
            atEnd.run();
          } catch (InterruptedException | ProcessGoneException _) {
            // The server was stopped.
          }
        };
    Ownership.newThread(this, Thread.ofVirtual(), "program of " + name, body).start();
  }

  /**
   * Calls the student's code on a new thread, so that it cannot hang the test. A platform thread is
   * used, because spinning virtual threads could starve a virtual one. If the server has its own
   * process, the limit excludes that process's startup and grows with the machine's load.
   *
   * @throws CheckFailedError if the code does not return in time
   */
  private void callWithLimit(String threadName, String action, Runnable code, Duration limit)
      throws InterruptedException, ExecutionException {
    ServerCall<String> call =
        new ServerCall<>(() -> {
          code.run();
          return action; // unused
        });
    Thread thread = Ownership.newThread(this, Thread.ofPlatform().daemon(), threadName, call);
    thread.start();
    long begin = System.nanoTime();
    Duration timeout = limit;
    while (true) {
      try {
        call.result().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException _) {
        ProcessControl process = ownProcess();
        if (process == null || process.hasRunFor(limit, begin)) {
          throw new CheckFailedError(
              "%s did not return within %d s%s"
                  .formatted(
                      action, limit.toSeconds(), run.parts().otherProcesses().locationsOf(name)),
              thread.getStackTrace());
        }
        timeout = RECHECK_INTERVAL;
      }
    }
  }

  /**
   * Calls the student's code on the test's behalf. Threads that it starts belong to this server.
   *
   * @return the result, or empty if the server is paused or crashes during the call
   */
  public abstract <T> Optional<T> ask(Supplier<T> call);

  /** Asks the server's Raft peer, if it has one, for its term and role. */
  public Optional<RaftState> raftState() {
    return raft.flatMap(peer -> ask(() -> readState(peer)));
  }

  RaftState readState(RaftPeer peer) {
    return observer.readState(ServerId.numberOf(server), peer);
  }

  /** Null if the instance runs in the test's process. */
  public @Nullable ProcessControl ownProcess() {
    return null;
  }

  // ---- Stopping

  /**
   * Makes the test ignore everything that this instance does from now on. Disconnect it first, and
   * call {@link #stop} afterward.
   *
   * @return a copy of the disk for the next instance
   */
  public Persister detach(StopMode mode) {
    gone = true; // first, so that the test records nothing newer than the disk's copy
    return disk.copy();
  }

  /** Stops the student's code, and returns a failure if kill() hung or threw. */
  public abstract Optional<CheckFailedError> stop(StopMode mode);

  /** The call's result; empty if its server ran in a process of its own, which has exited. */
  public static <T> Optional<T> unlessProcessIsGone(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (ProcessGoneException _) {
      return Optional.empty();
    }
  }

  /** Interrupts the threads of a stopped instance. */
  public final void interruptThreads() {
    ServerThreads.interrupt(this);
  }

  /** Call this before kill(), which may need a lock that the waiting thread holds. */
  final void leaveCrashPoint() {
    run.crashPoints().onServerStopped(server);
  }

  final Optional<CheckFailedError> callKill() {
    try {
      callWithLimit("kill " + name, "kill() of " + name, kill, KILL_LIMIT);
      return Optional.empty();
    } catch (CheckFailedError timeout) {
      return Optional.of(timeout);
    } catch (ExecutionException e) {
      CheckFailedError failure =
          new CheckFailedError("kill() of %s failed: %s".formatted(name, e.getCause()));
      failure.initCause(e.getCause());
      return Optional.of(failure);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  // ---- ThreadOwner

  @Override
  public int server() {
    return server;
  }

  @Override
  public TestRun testRun() {
    return run;
  }

  @Override
  public boolean isGone() {
    return gone;
  }

  @Override
  public String toString() {
    return name;
  }
}
