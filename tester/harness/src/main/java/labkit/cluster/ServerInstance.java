package labkit.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import labkit.ProcessGoneException;
import labkit.cluster.ServerFactory.Program;
import labkit.cluster.environment.ProcessControl;
import labkit.events.ServerId;
import labrpc.ClientEnd;
import labrpc.Server;
import org.jspecify.annotations.Nullable;
import raft.Persister;

/**
 * A server from its start to its crash: what an operating system's process is in the course. A
 * server that starts again is a new instance. All threads of the server have it as their owner.
 */
abstract sealed class ServerInstance extends ThreadOwner
    permits RealTimeInstance, SimulatedInstance {

  /** How a server instance ends. */
  enum Ending {
    /** By a power failure. */
    CRASH,
    /** The student's code is asked to stop. */
    SHUT_DOWN,
    /** The same at the end of the test. */
    TEST_OVER
  }

  /** How the names of the threads begin that handle requests. */
  static final String HANDLER = "handler";

  /** A start that takes longer does long-running work, or hangs; its contract forbids both. */
  private static final Duration START_LIMIT = Duration.ofSeconds(10);

  /** A kill() that takes longer does not return promptly, as its contract says. */
  private static final Duration KILL_LIMIT = Duration.ofSeconds(2);

  private static final Duration ONCE_MORE = Duration.ofMillis(500);

  private final String name;
  private final int server;
  private final TestRun run;
  final Persister disk;
  private final List<ClientEnd> peers;
  final Server services;

  /** The types that this instance has registered with its codec. */
  final Set<Class<?>> registered = ConcurrentHashMap.newKeySet();

  final ServiceProgress service = new ServiceProgress();

  private volatile boolean gone;

  private volatile Runnable kill = () -> {};
  private volatile Optional<Program> program = Optional.empty();

  /**
   * @param server its {@link ServerId}
   * @param disk the disk of the instance before; this one gets a copy of it
   * @param peers one end for each server of the group
   */
  ServerInstance(String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    this.name = name;
    this.server = server;
    this.run = run;
    this.disk = own(disk::copy);
    this.peers = peers;
    services = new Server(task -> newThread(Thread.ofVirtual(), HANDLER + " of " + name, task));
  }

  /** Starts the student's code. Throws what that code throws. */
  void start(ServerFactory factory) {
    try {
      callWithLimit(
          "start " + name,
          "starting " + name,
          () -> startOnItsThread(factory),
          run.settings().processes().patience(START_LIMIT));
    } catch (ExecutionException e) {
      throw ServerCall.unwrapped(e);
    } catch (InterruptedException e) {
      if (!run.isDecided()) {
        throw CheckFailedError.interrupted(e);
      }
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the test ended before " + name + " had started");
    }
  }

  private void startOnItsThread(ServerFactory factory) {
    ServerFactory.Replica replica = factory.start(peers, ServerId.numberOf(server), disk);
    UncaughtExceptions.install();
    kill = replica.kill();
    program = replica.program();
    if (this instanceof SimulatedInstance simulated) {
      simulated.host.publish();
    }
    if (gone) { // while it was starting: the test is over
      kill.run();
    }
    replica.services().forEach(services::addService);
    replica
        .raft()
        .ifPresent(raft ->
            Thread.ofVirtual().name(StateSampler.NAME + name).start(new StateSampler(this, raft)));
  }

  /**
   * Runs the program of the server, if it has one.
   *
   * @param atEnd is called on a thread of the server when the program has returned
   */
  void runProgram(Runnable atEnd) {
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
    newThread(Thread.ofVirtual(), "program of " + name, body).start();
  }

  /**
   * Calls the student's code on a thread of this server, so that it cannot hang the test. It is a
   * platform thread, because virtual threads that never block could keep a virtual one from
   * running. The limit counts only the time that the code had to run.
   *
   * @throws CheckFailedError if the code does not return in time
   */
  private void callWithLimit(String threadName, String what, Runnable code, Duration limit)
      throws InterruptedException, ExecutionException {
    ServerCall<String> call =
        new ServerCall<>(() -> {
          code.run();
          return what;
        });
    Thread thread = newThread(Thread.ofPlatform().daemon(), threadName, call);
    thread.start();
    long begin = System.nanoTime();
    Duration next = limit;
    while (true) {
      try {
        call.result().get(next.toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException _) {
        ProcessControl process = process();
        if (process == null || process.hasHad(limit, begin)) {
          throw new CheckFailedError(
              "%s did not return within %d s%s"
                  .formatted(what, limit.toSeconds(), run.otherProcesses().placesOf(name)),
              thread.getStackTrace());
        }
        next = ONCE_MORE;
      }
    }
  }

  /**
   * Calls the student's code for the test. Threads that it starts belong to this server.
   *
   * @return the answer; empty if the server is paused, or has crashed meanwhile
   */
  abstract <T> Optional<T> ask(Supplier<T> question);

  /** Its process; null if it has none of its own. */
  @Nullable ProcessControl process() {
    return null;
  }

  // ---- the end

  /**
   * Ends this instance for everybody else: nothing that it does from now on counts. The network
   * must have been cut before, and {@link #stop} must follow.
   *
   * @return the disk as it is at this moment, for the next instance
   */
  Persister leaveDisk(Ending ending) {
    gone = true; // before the copy: what counts as applied must be on the copied disk
    return disk.copy();
  }

  /**
   * Stops the student's code.
   *
   * @return a complaint if kill() did not return, or threw
   */
  abstract Optional<CheckFailedError> stop(Ending ending);

  /** Asks the threads to end: first by {@code killing}, then by interrupts. */
  final Optional<CheckFailedError> stopThreads(Supplier<Optional<CheckFailedError>> killing) {
    run.crashPoints().isOver(server);
    Optional<CheckFailedError> complaint = killing.get();
    ServerThreads.interrupt(this);
    return complaint;
  }

  final Optional<CheckFailedError> callKill() {
    try {
      callWithLimit("kill " + name, "kill() of " + name, kill, KILL_LIMIT);
      return Optional.empty();
    } catch (CheckFailedError tooLate) {
      return Optional.of(tooLate);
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

  // ---- the owner of threads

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
