package simulated;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.simulator.SimulatedHost;
import labkit.simulator.Simulation;
import labrpc.ClientEnd;
import labrpc.Network;
import labrpc.Server;
import labrpc.Service;
import raft.ApplyChannel;
import raft.ApplyMsg;
import raft.Persister;
import simulated.Threads.Code;

/** Samples with hosts that crash or suffer faults, and with threads that block each other. */
public final class HostSamples {

  private static final long MS = 1_000_000;

  private HostSamples() {}

  /** The text of every finding and its details. */
  static List<String> findingLines() {
    return Simulation.warnings().stream()
        .flatMap(finding -> Stream.concat(Stream.of(finding.summary()), finding.details().stream()))
        .map(ThreadSentence::text)
        .toList();
  }

  /** Runs code on a new host, and waits for it to finish. */
  static void onHost(Code code) throws InterruptedException {
    start(Simulation.newHost("m"), code).join();
  }

  static Thread start(SimulatedHost host, Code code) {
    return Threads.start(() -> {
      host.adoptCurrentThread();
      code.run();
    });
  }

  /**
   * A host crashes while one of its threads holds a shared lock and another is queued for it. A
   * live thread asks for that lock before or after the crash.
   */
  public static List<String> crashInSharedLock(String kind, long askAfterMs)
      throws InterruptedException {
    Lock lock = new ReentrantLock();
    List<String> log = new ArrayList<>();
    Consumer<Code> locked =
        code -> {
          if (kind.equals("monitor")) {
            synchronized (log) {
              Threads.locked(new ReentrantLock(), code);
            }
          } else {
            Threads.locked(lock, code);
          }
        };
    SimulatedHost host = Simulation.newHost("m");
    for (int i = 0; i < 2; i++) {
      start(
          host,
          () -> {
            locked.accept(() -> Threads.sleep(20));
            Threads.sleep(1);
            log.add("outlived the crash");
          });
    }
    Thread live =
        Threads.start(() -> {
          Threads.sleep(askAfterMs);
          locked.accept(() -> log.add("acquired"));
        });
    Threads.sleep(10);
    host.crash();
    live.join(1000);
    Threads.sleep(100);
    return log;
  }

  /** A thread writes a word every 10 ms, on a host that crashes after 35 ms. */
  public static List<String> crash() throws InterruptedException {
    SimulatedHost host = Simulation.newHost("m");
    List<String> words = new ArrayList<>();
    Thread writer =
        start(
            host,
            () -> {
              try {
                for (int i = 0; i < 10; i++) {
                  Threads.sleep(10);
                  words.add("word");
                }
              } finally {
                words.add("finally");
              }
            });
    Thread child = startChild(host, () -> words.add("child"));
    Thread.sleep(35);
    host.crash();
    writer.interrupt();
    Thread.sleep(Duration.ofMinutes(1));
    words.add(writer.isAlive() && child.isAlive() ? "both stopped" : "one has ended");
    start(host, () -> words.add("after the crash"));
    Thread.sleep(10);
    return words;
  }

  /** Has a thread on the host start a child, which sleeps for 50 ms before running the code. */
  private static Thread startChild(SimulatedHost host, Runnable code) throws InterruptedException {
    Runnable later =
        () -> {
          Threads.sleep(50);
          code.run();
        };
    List<Thread> started = new ArrayList<>();
    start(host, () -> started.add(Thread.ofPlatform().start(later))).join();
    return started.getFirst();
  }

  /** The worst oversleep in a series of short sleeps on a host. */
  public static long longestDelayMs() throws InterruptedException {
    long[] longest = {0};
    onHost(() -> {
      for (int i = 0; i < 2000; i++) {
        long before = System.nanoTime();
        Threads.sleep(10);
        longest[0] = Math.max(longest[0], (System.nanoTime() - before) / MS - 10);
      }
    });
    return longest[0];
  }

  /** The rate of a host's clock as a percentage of the test's, measured over ten seconds. */
  public static long clockPercent() throws InterruptedException {
    long[] onHostClock = {0};
    long before = System.nanoTime();
    onHost(() -> {
      long start = System.nanoTime();
      Threads.sleep(10_000);
      onHostClock[0] = System.nanoTime() - start;
    });
    return Math.round(100.0 * onHostClock[0] / (System.nanoTime() - before));
  }

  /** How long a hundred writes of the given size take. */
  public static long writesMs(int bytes) throws InterruptedException {
    long before = System.nanoTime();
    onHost(() -> {
      Persister disk = new Persister();
      for (int i = 0; i < 100; i++) {
        disk.save(new byte[bytes], new byte[0]);
      }
    });
    return (System.nanoTime() - before) / MS;
  }

  /** Two threads take a monitor and a lock in opposite orders. */
  public static List<Event.Warned> deadlock() throws InterruptedException {
    return monitorAndLock(lock -> lock.lock());
  }

  /** Like {@link #deadlock}, but one thread's wait has a timeout, which has not expired yet. */
  public static List<Event.Warned> noDeadlock() throws InterruptedException {
    return monitorAndLock(lock -> {
      boolean _ = lock.tryLock(30, TimeUnit.SECONDS);
    });
  }

  private interface LockAction {
    void acquire(ReentrantLock lock) throws InterruptedException;
  }

  private static List<Event.Warned> monitorAndLock(LockAction second) throws InterruptedException {
    Object monitor = new Object();
    ReentrantLock lock = new ReentrantLock();
    CountDownLatch bothHold = new CountDownLatch(2);
    Threads.start(() -> {
      Thread.currentThread().setName("first");
      synchronized (monitor) {
        meet(bothHold);
        second.acquire(lock);
      }
    });
    Threads.start(() -> {
      Thread.currentThread().setName("second");
      lock.lock();
      meet(bothHold);
      synchronized (monitor) {
        lock.unlock();
      }
    });
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.warnings();
  }

  /** An applier sends while holding its lock, and the service then asks for that lock. */
  public static List<String> deadlockThroughTheChannel() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    ApplyChannel channel = new ApplyChannel();
    SimulatedHost host = Simulation.newHost("m");
    start(host, () -> sendAll(lock, channel)).setName("applier");
    start(host, () -> receiveAll(lock, channel)).setName("service");
    Thread.sleep(Duration.ofSeconds(5));
    return findingLines();
  }

  private static void sendAll(ReentrantLock lock, ApplyChannel channel)
      throws InterruptedException {
    lock.lock();
    for (int index = 1; index < 3; index++) {
      channel.send(new ApplyMsg.Command("x", index));
    }
    lock.unlock();
  }

  private static void receiveAll(ReentrantLock lock, ApplyChannel channel)
      throws InterruptedException {
    while (channel.receive().isPresent()) {
      lock.lock(); // as snapshot() does
      lock.unlock();
    }
  }

  /** A service stops receiving because it is waiting for a signal. */
  public static List<String> blockedReceiver(Duration time) throws InterruptedException {
    ApplyChannel channel = new ApplyChannel();
    SimulatedHost host = Simulation.newHost("m");
    start(host, () -> sendAll(new ReentrantLock(), channel)).setName("applier");
    start(host, () -> receiveOne(channel)).setName("service");
    Thread.sleep(time);
    return Simulation.blockers().stream().map(found -> found.summary().text()).toList();
  }

  /** The same on several servers, which all block at the same place. */
  public static List<String> blockedReceivers(int servers) throws InterruptedException {
    for (int i = 1; i < servers; i++) {
      blockedReceiver(Duration.ZERO);
    }
    return blockedReceiver(Duration.ofSeconds(5));
  }

  private static void receiveOne(ApplyChannel channel) throws InterruptedException {
    if (channel.receive().isPresent()) {
      new CountDownLatch(1).await();
    }
  }

  /** Starts many threads, one after another. */
  public static void startThreads() throws InterruptedException {
    for (int i = 0; i < 10_000; i++) {
      Thread.startVirtualThread(() -> {}).join();
    }
  }

  /** The only service that {@link #echoRpc} calls. */
  public static final class Echo {

    public record Text(String text) {}

    public Text echo(Text text) {
      return text;
    }
  }

  private static Supplier<Object> echoRpc() {
    Network network = new Network(new Random(1));
    network.addServer(
        "s", new Server(Thread.ofVirtual()::unstarted).addService(Service.of("Echo", new Echo())));
    ClientEnd end = network.makeEnd("e");
    network.connect("e", "s");
    network.enable("e", true);
    return () -> end.call("Echo.echo", new Echo.Text("x"), Echo.Text.class);
  }

  /** A thread joins a future that makes an RPC, optionally while holding a lock. */
  public static List<String> joinsWhileLocked(boolean locked) throws InterruptedException {
    Supplier<Object> rpc = echoRpc();
    ReentrantLock lock = new ReentrantLock();
    onHost(() -> {
      if (locked) {
        lock.lock();
      }
      CompletableFuture.supplyAsync(rpc, Thread::startVirtualThread).join();
    });
    return findingLines();
  }

  /** A thread makes an RPC inside the monitor of an object whose class belongs to the JDK. */
  public static List<String> callsInsideMonitor() throws InterruptedException {
    Supplier<Object> rpc = echoRpc();
    List<Object> replies = new ArrayList<>();
    onHost(() -> {
      synchronized (replies) {
        replies.add(rpc.get());
      }
    });
    return findingLines();
  }

  /** A server runs one of several kinds of task in the common pool. */
  public static List<String> usesCommonPool(String kind) throws InterruptedException {
    Supplier<Object> rpc = echoRpc();
    Executor later = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);
    onHost(() -> {
      Future<?> task =
          switch (kind) {
            case "RPC" -> CompletableFuture.supplyAsync(rpc);
            case "delayed RPC" -> CompletableFuture.supplyAsync(rpc, later);
            case "submitted RPC" -> ForkJoinPool.commonPool().submit(rpc::get);
            case "sleep" -> CompletableFuture.runAsync(() -> Threads.sleep(3000));
            case "join" ->
                CompletableFuture.supplyAsync(CompletableFuture.supplyAsync(() -> 1, later)::join);
            default -> CompletableFuture.supplyAsync(() -> 1, later);
          };
      while (!task.isDone()) {
        Thread.sleep(100);
      }
    });
    return findingLines();
  }

  /** Threads on servers 4 and 2 take two locks in opposite orders. */
  public static List<Event.Warned> deadlockOfServers() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    ReentrantLock other = new ReentrantLock();
    CountDownLatch bothHold = new CountDownLatch(2);
    start(Simulation.newHost("four", 4), () -> lockBoth(lock, other, bothHold)).setName("first");
    start(Simulation.newHost("two", 2), () -> lockBoth(other, lock, bothHold)).setName("second");
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.warnings();
  }

  /** One thread takes a lock and then calls a synchronized method, and the other the reverse. */
  public static String deadlockAtSynchronizedMethod() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    CountDownLatch bothHold = new CountDownLatch(2);
    SimulatedHost host = Simulation.newHost("m");
    start(host, () -> lockInsideMethod(lock, bothHold)).setName("first");
    start(
            host,
            () -> {
              lock.lock();
              meet(bothHold);
              lockInsideMethod(lock, bothHold);
            })
        .setName("second");
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.warnings().getFirst().summary().text();
  }

  /** One thread holds a lock while it joins another, which needs that lock. */
  public static List<Event.Warned> deadlockThroughAJoin() throws InterruptedException {
    Object monitor = new Object();
    Threads.start(() -> {
      Thread.currentThread().setName("killer");
      synchronized (monitor) {
        Thread.ofVirtual()
            .name("reader")
            .start(() -> {
              synchronized (monitor) {
                monitor.notifyAll();
              }
            })
            .join();
      }
    });
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.warnings();
  }

  private static synchronized void lockInsideMethod(Lock lock, CountDownLatch bothHold)
      throws InterruptedException {
    meet(bothHold);
    lock.lock();
  }

  private static void lockBoth(Lock lock, Lock then, CountDownLatch bothHold)
      throws InterruptedException {
    lock.lock();
    meet(bothHold);
    then.lock();
  }

  private static void meet(CountDownLatch latch) throws InterruptedException {
    latch.countDown();
    latch.await();
  }

  /** Starts threads until that fails, and returns the error message. */
  public static String leakThreads() throws InterruptedException {
    for (int i = 0; i < 60_000; i++) {
      Thread.startVirtualThread(() -> {}).join(); // ended threads do not count
    }
    try {
      while (true) {
        Thread.startVirtualThread(LockSupport::park);
      }
    } catch (OutOfMemoryError e) {
      return e.getMessage();
    }
  }

  /** Like {@link #leakThreads}, but the threads never block. */
  public static String leakBusyThreads() {
    AtomicBoolean isOver = new AtomicBoolean();
    try {
      while (true) {
        Thread.startVirtualThread(() -> {
          while (!isOver.get()) {
            Thread.onSpinWait();
          }
        });
      }
    } catch (OutOfMemoryError e) {
      isOver.set(true);
      return e.getMessage();
    }
  }
}
