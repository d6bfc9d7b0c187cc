package simulated;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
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

/** What threads on hosts do, and threads that wait for each other. */
public final class HostSamples {

  private static final long MS = 1_000_000;

  private HostSamples() {}

  /** What is found, in words. */
  static List<String> found() {
    return Simulation.findings().stream()
        .flatMap(finding -> Stream.concat(Stream.of(finding.what()), finding.details().stream()))
        .map(ThreadSentence::text)
        .toList();
  }

  /** Runs code on a thread of a new host, and waits for its end. */
  static void onHost(Code code) throws InterruptedException {
    start(Simulation.newHost("m"), code).join();
  }

  static Thread start(SimulatedHost host, Code code) {
    return Threads.start(() -> {
      host.adoptCurrentThread();
      code.run();
    });
  }

  /** A thread that is to write one word each 10 ms, on a host that crashes after 35 ms. */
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
    Thread child = startedFrom(host, () -> words.add("child"));
    Thread.sleep(35);
    host.crash();
    writer.interrupt();
    Thread.sleep(Duration.ofMinutes(1));
    words.add(writer.isAlive() && child.isAlive() ? "both stopped" : "one has ended");
    start(host, () -> words.add("after the crash"));
    Thread.sleep(10);
    return words;
  }

  /** A thread that a thread of a host starts, and that sleeps for 50 ms first. */
  private static Thread startedFrom(SimulatedHost host, Runnable code) throws InterruptedException {
    Runnable later =
        () -> {
          Threads.sleep(50);
          code.run();
        };
    List<Thread> started = new ArrayList<>();
    start(host, () -> started.add(Thread.ofPlatform().start(later))).join();
    return started.getFirst();
  }

  /** How much later than asked for a thread of a host wakes up from short sleeps, at worst. */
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

  /** How much a host's clock shows in percent of the test's, while it sleeps for ten seconds. */
  public static long clockPercent() throws InterruptedException {
    long[] ofMachine = {0};
    long before = System.nanoTime();
    onHost(() -> {
      long start = System.nanoTime();
      Threads.sleep(10_000);
      ofMachine[0] = System.nanoTime() - start;
    });
    return Math.round(100.0 * ofMachine[0] / (System.nanoTime() - before));
  }

  /** How long a hundred writes of so many bytes take. */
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

  /** Two threads that take a monitor and a lock, each in the other order; what is found then. */
  public static List<Event.Warned> deadlock() throws InterruptedException {
    return monitorAndLock(lock -> lock.lock());
  }

  /** The same, but one of the two gives up after a while; looked at before that. */
  public static List<Event.Warned> noDeadlock() throws InterruptedException {
    return monitorAndLock(lock -> {
      boolean _ = lock.tryLock(30, TimeUnit.SECONDS);
    });
  }

  /** Takes a lock. */
  private interface Taking {
    void take(ReentrantLock lock) throws InterruptedException;
  }

  private static List<Event.Warned> monitorAndLock(Taking second) throws InterruptedException {
    Object monitor = new Object();
    ReentrantLock lock = new ReentrantLock();
    CountDownLatch bothHold = new CountDownLatch(2);
    Threads.start(() -> {
      Thread.currentThread().setName("first");
      synchronized (monitor) {
        meet(bothHold);
        second.take(lock);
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
    return Simulation.findings();
  }

  /** An applier that sends with its lock held, to a service that calls back; what is found. */
  public static List<String> circleThroughTheChannel() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    ApplyChannel channel = new ApplyChannel();
    SimulatedHost host = Simulation.newHost("m");
    start(host, () -> sendAll(lock, channel)).setName("applier");
    start(host, () -> receiveAll(lock, channel)).setName("service");
    Thread.sleep(Duration.ofSeconds(5));
    return found();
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

  /** A service that does not receive again, because it waits for a signal; who is in demand. */
  public static List<String> receiverThatWaits() throws InterruptedException {
    ApplyChannel channel = new ApplyChannel();
    SimulatedHost host = Simulation.newHost("m");
    start(host, () -> sendAll(new ReentrantLock(), channel)).setName("applier");
    start(host, () -> receiveOne(channel)).setName("service");
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.inDemand().stream().map(found -> found.what().text()).toList();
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

  /** The only service that {@link #joinsWhileLocked} calls. */
  public static final class Echo {

    /** What it gets, and answers with. */
    public record Text(String text) {}

    /** Answers with what it gets. */
    public Text echo(Text text) {
      return text;
    }
  }

  /** A thread that holds a lock, or none, and joins a future that calls; what is found. */
  public static List<String> joinsWhileLocked(boolean locked) throws InterruptedException {
    Network network = new Network(new Random(1));
    network.addServer(
        "s", new Server(Thread.ofVirtual()::unstarted).addService(Service.of("Echo", new Echo())));
    ClientEnd end = network.makeEnd("e");
    network.connect("e", "s");
    network.enable("e", true);
    ReentrantLock lock = new ReentrantLock();
    onHost(() -> {
      if (locked) {
        lock.lock();
      }
      CompletableFuture.supplyAsync(
              () -> end.call("Echo.echo", new Echo.Text("x"), Echo.Text.class))
          .join();
    });
    return found();
  }

  /** Two locks on two hosts, which are servers 4 and 2. */
  public static List<Event.Warned> deadlockOfServers() throws InterruptedException {
    ReentrantLock lock = new ReentrantLock();
    ReentrantLock other = new ReentrantLock();
    CountDownLatch bothHold = new CountDownLatch(2);
    start(Simulation.newHost("four", 4), () -> lockBoth(lock, other, bothHold)).setName("first");
    start(Simulation.newHost("two", 2), () -> lockBoth(other, lock, bothHold)).setName("second");
    Thread.sleep(Duration.ofSeconds(5));
    return Simulation.findings();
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

  /** Starts threads until it cannot; what it is told then. */
  public static String leakOfThreads() throws InterruptedException {
    for (int i = 0; i < 60_000; i++) {
      Thread.startVirtualThread(() -> {}).join(); // those that have ended do not count
    }
    List<Thread> leak = new ArrayList<>();
    try {
      while (true) {
        leak.add(Thread.startVirtualThread(LockSupport::park));
      }
    } catch (OutOfMemoryError e) {
      leak.forEach(Thread::interrupt);
      return e.getMessage();
    }
  }

  /** The same with threads that never wait. */
  public static String leakOfBusyThreads() {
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
