package simulated.races;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Logger;
import simulated.Threads;
import simulated.races.Both.Box;

/** Race-free programs that synchronize through a variable, or use separate variables. */
public final class OrderedVariables {

  private static final VarHandle PLAIN;
  private static final VarHandle STATIC;
  private static final AtomicIntegerFieldUpdater<OrderedVariables> STATE =
      AtomicIntegerFieldUpdater.newUpdater(OrderedVariables.class, "state");
  private static final AtomicReferenceFieldUpdater<OrderedVariables, Box> BOX =
      AtomicReferenceFieldUpdater.newUpdater(OrderedVariables.class, Box.class, "box");

  static {
    try {
      MethodHandles.Lookup lookup = MethodHandles.lookup();
      PLAIN = lookup.findVarHandle(OrderedVariables.class, "plain", int.class);
      STATIC = lookup.findStaticVarHandle(OrderedVariables.class, "global", int.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static int global;
  private static volatile boolean isStaticDone;
  private int x;
  private int y;
  private int plain;
  private volatile boolean isDone;
  private volatile int state;
  private volatile Box box;

  // ---- Signaling through a variable

  public void volatileFlag() throws Exception {
    Both.signal(() -> isDone = true, () -> isDone);
  }

  public void volatileStaticFlag() throws Exception {
    isStaticDone = false;
    Both.signal(() -> isStaticDone = true, () -> isStaticDone);
  }

  public void atomicArray() throws Exception {
    AtomicIntegerArray flags = new AtomicIntegerArray(3);
    Both.signal(() -> flags.set(1, 1), () -> flags.get(1) == 1);
  }

  public void varHandle() throws Exception {
    Both.signal(() -> PLAIN.setRelease(this, 1), () -> (int) PLAIN.getAcquire(this) == 1);
  }

  public void varHandleOfStatic() throws Exception {
    STATIC.setVolatile(0);
    Both.signal(() -> STATIC.setRelease(1), () -> (int) STATIC.getAcquire() == 1);
  }

  public void varHandleLock() throws Exception {
    Both.count(
        () -> {
          while (!PLAIN.compareAndSet(this, 0, 1)) {
            Thread.sleep(1);
          }
        },
        () -> PLAIN.setVolatile(this, 0));
  }

  public void fieldUpdaterAndField() throws Exception {
    Both.signal(() -> STATE.incrementAndGet(this), () -> state == 1);
  }

  public void fieldAndFieldUpdater() throws Exception {
    Both.handOver(made -> box = made, () -> BOX.getAndSet(this, null));
  }

  public void volatileField() throws Exception {
    Both.handOver(made -> box = made, () -> box);
  }

  public void atomicReference() throws Exception {
    AtomicReference<Box> slot = new AtomicReference<>();
    Both.handOver(made -> slot.set(made), () -> slot.get());
  }

  public void markedReference() throws Exception {
    AtomicMarkableReference<Box> latest = new AtomicMarkableReference<>(null, false);
    Both.handOver(
        made -> latest.set(made, true), () -> latest.isMarked() ? latest.getReference() : null);
  }

  /** Copy on write: a published list is never modified. */
  public void replacedLists() throws Exception {
    AtomicReference<List<Integer>> list = new AtomicReference<>(List.of());
    Both.run(() -> {
      for (int i = 0; i < 5; i++) {
        int number = i;
        list.updateAndGet(old -> {
          List<Integer> longer = new ArrayList<>(old);
          longer.add(number);
          return longer;
        });
      }
    });
  }

  public void ticketsByAtomic() throws Exception {
    int[] each = new int[8];
    AtomicInteger next = new AtomicInteger();
    Both.run(() -> {
      for (int i = 0; i < 4; i++) {
        each[next.getAndIncrement()]++;
      }
    });
  }

  /** The thread that counts down to zero owns all the results. */
  public void lastOneOut() throws Exception {
    int[] parts = new int[2];
    AtomicInteger left = new AtomicInteger(2);
    Both.run(() -> leave(parts, 0, left), () -> leave(parts, 1, left));
  }

  private static void leave(int[] parts, int mine, AtomicInteger left) {
    parts[mine] = 1;
    if (left.decrementAndGet() == 0) {
      parts[1 - mine]++;
    }
  }

  public void parkedUntilFlag() throws Exception {
    AtomicBoolean isReady = new AtomicBoolean();
    Thread waiting =
        Threads.start(() -> {
          while (!isReady.get()) {
            LockSupport.park();
          }
          x++;
        });
    x = 5;
    isReady.set(true);
    LockSupport.unpark(waiting);
    waiting.join();
  }

  // ---- Separate variables, or no writes

  public void otherFields() throws Exception {
    Both.run(() -> x++, () -> y++);
  }

  public void otherElements() throws Exception {
    int[] all = new int[3];
    Both.run(() -> all[1] = 1, () -> all[2]++);
  }

  public void otherElementsOfAList() throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    Both.run(() -> list.set(0, 3), () -> list.set(1, 5));
  }

  public void valueOfAnExistingKey() throws Exception {
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 2, 3, 4));
    Both.run(() -> map.put(1, 4), () -> map.get(3));
  }

  public void twoReaders() throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    x = 3;
    Both.run(() -> Thread.sleep(list.get(0) + list.size() + x));
  }

  public void pollOfEmptyQueue() throws Exception {
    Queue<String> empty = new ArrayDeque<>();
    Both.run(empty::poll);
  }

  public void referenceWithoutAccess() throws Exception {
    List<Integer> list = new ArrayList<>();
    List<List<Integer>> kept = List.of(list);
    Both.run(() -> list.add(1), () -> List.of(kept.get(0)));
  }

  public void finalFields() throws Exception {
    record Pair(List<Integer> list, int[] array) {}
    AtomicReference<Pair> slot = new AtomicReference<>();
    Both.run(
        () -> slot.set(new Pair(new ArrayList<>(List.of(1)), new int[] {1})),
        () -> {
          Pair found = slot.get();
          while (found == null) {
            Thread.sleep(1);
            found = slot.get();
          }
          found.list().add(found.array()[0]);
        });
  }

  /** Using an element does not access the list that it came from. */
  public void listFromAList() throws Exception {
    ReentrantLock lock = new ReentrantLock();
    List<List<Integer>> rows = new ArrayList<>(List.of(List.of(1, 2)));
    Both.run(
        () -> {
          List<Integer> last = List.of();
          lock.lock();
          for (List<Integer> row : rows) {
            last = row;
          }
          lock.unlock();
          last.size();
        },
        () -> {
          lock.lock();
          rows.add(List.of(3));
          lock.unlock();
        });
  }

  // ---- Class initialization happens-before every use of the class

  private static final class Names {
    private static final Map<Integer, String> BY_NUMBER = new HashMap<>();

    static {
      BY_NUMBER.put(1, "one");
      BY_NUMBER.put(2, "two");
    }
  }

  public void staticTable() throws Exception {
    Both.run(() -> Names.BY_NUMBER.forEach((number, name) -> name.length()));
  }

  private enum Kind {
    ONE,
    OTHER;

    private final int[] values = {ordinal(), 2};
  }

  public void constantsOfAnEnum() throws Exception {
    Both.run(() -> Thread.sleep(Kind.ONE.values[1]), () -> Thread.sleep(Kind.ONE.values[0]));
  }

  // ---- Printing creates no edges, but a printed object's own lock does

  private static final class Account {
    private int balance;

    synchronized void add(int amount) {
      balance += amount;
    }

    @Override
    public synchronized String toString() {
      return "balance " + balance;
    }
  }

  public void printedUnderItsMonitor() throws Exception {
    Account account = new Account();
    Both.run(
        () -> {
          for (int i = 0; i < 3; i++) {
            account.add(i);
          }
        },
        () -> {
          System.out.println(account);
          System.out.printf("%s%n", account);
          Logger.getLogger("accounts").info(() -> "now " + account);
        });
  }
}
