package simulated.races;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import simulated.Threads;
import simulated.races.Both.Box;

/** Programs that are only partly protected: a container but not its contents, for example. */
public final class RacyObjects {

  /** Each call locks the list, but an iteration takes many calls. */
  private static void addWhileIterating(List<Integer> list) throws Exception {
    Both.run(
        () -> {
          Both.letTimePass();
          list.add(1);
        },
        () -> {
          for (int each : list) {
            Thread.sleep(each);
          }
        });
  }

  public void synchronizedList() throws Exception {
    addWhileIterating(Collections.synchronizedList(new ArrayList<>()));
  }

  public void vector() throws Exception {
    addWhileIterating(new Vector<>());
  }

  public void streamOfSynchronizedMap() throws Exception {
    Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>());
    Both.run(
        () -> {
          Both.letTimePass();
          map.put(1, 1);
        },
        () -> map.values().stream().mapToInt(i -> i).sum());
  }

  /** The map is thread-safe, but its lists are not. */
  public void listInAConcurrentMap() throws Exception {
    ConcurrentHashMap<String, List<Integer>> lists = new ConcurrentHashMap<>();
    Both.run(() -> lists.computeIfAbsent("a", key -> new ArrayList<>()).add(1));
  }

  public void contentsOfCopyOnWriteList() throws Exception {
    CopyOnWriteArrayList<Box> boxes = new CopyOnWriteArrayList<>(List.of(new Box(1)));
    Both.run(() -> boxes.forEach(box -> box.value++));
  }

  public void changedAfterPublication() throws Exception {
    AtomicReference<List<Integer>> latest = new AtomicReference<>(List.of());
    Both.staggered(
        () -> {
          List<Integer> list = new ArrayList<>();
          latest.set(list);
          list.add(1);
        },
        () -> latest.get().size());
  }

  /** A stream reads lazily, after the lock has been released. */
  public void streamUsedAfterTheLock() throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    ReentrantLock lock = new ReentrantLock();
    Both.staggered(
        () -> {
          Stream<Integer> all;
          lock.lock();
          try {
            all = list.stream().filter(i -> i > 1);
          } finally {
            lock.unlock();
          }
          all.forEach(i -> {});
        },
        () -> Threads.locked(lock, () -> list.add(3)));
  }

  public void iteratorUsedAfterTheLock() throws Exception {
    Map<Integer, Integer> map = new TreeMap<>(Map.of(1, 2));
    ReentrantLock lock = new ReentrantLock();
    Both.staggered(
        () -> {
          Iterator<Integer> all;
          lock.lock();
          try {
            all = map.values().iterator();
          } finally {
            lock.unlock();
          }
          all.next();
        },
        () -> Threads.locked(lock, () -> map.put(3, 4)));
  }

  /** In an access-ordered map, get() is a write. */
  public void accessOrderedMap() throws Exception {
    Map<String, Integer> latest = new LinkedHashMap<>(16, 0.75f, true);
    latest.put("a", 1);
    latest.put("b", 2);
    ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    Both.run(() -> Threads.locked(lock.readLock(), () -> latest.get("a")));
  }

  public void valueOfAnEntry() throws Exception {
    Map<String, Integer> map = new HashMap<>(Map.of("a", 1));
    Both.run(
        () -> {
          for (Map.Entry<String, Integer> entry : map.entrySet()) {
            entry.setValue(2);
          }
        },
        () -> map.get("a"));
  }

  public void enumMap() throws Exception {
    Map<TimeUnit, Integer> map = new EnumMap<>(TimeUnit.class);
    Both.run(() -> map.put(TimeUnit.DAYS, 1), () -> map.get(TimeUnit.DAYS));
  }

  /** Each increment replaces the Integer, and with it the monitor. */
  public void monitorOfABoxedInteger() throws Exception {
    Counter counter = new Counter();
    Both.run(counter::increment, counter::increment);
  }

  private static final class Counter {
    private Integer count = 1000;

    @SuppressWarnings({"SynchronizeOnNonFinalField", "identity"})
    void increment() {
      synchronized (count) {
        count++;
      }
    }
  }

  /** The other thread still holds the lock when tryLock times out. */
  public void timedOutTryLock() throws Exception {
    Box box = new Box(0);
    ReentrantLock lock = new ReentrantLock();
    Both.run(
        () -> {
          lock.lock();
          try {
            Both.letTimePass();
            box.value++;
          } finally {
            lock.unlock();
          }
        },
        () -> {
          Thread.sleep(10);
          boolean hasLock = lock.tryLock(10, TimeUnit.MILLISECONDS);
          box.value++;
          if (hasLock) {
            lock.unlock();
          }
        });
  }
}
