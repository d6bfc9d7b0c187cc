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

/** What is protected in part: a container but not its contents, one step but not the next. */
public final class RacyObjects {

  /** Each call locks the list; going through it is many calls. */
  private static void whileOneGoesThrough(List<Integer> list) throws Exception {
    Both.run(
        () -> {
          Both.later();
          list.add(1);
        },
        () -> {
          for (int each : list) {
            Thread.sleep(each);
          }
        });
  }

  public void synchronizedList() throws Exception {
    whileOneGoesThrough(Collections.synchronizedList(new ArrayList<>()));
  }

  public void vector() throws Exception {
    whileOneGoesThrough(new Vector<>());
  }

  public void streamOfSynchronizedMap() throws Exception {
    Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>());
    Both.run(
        () -> {
          Both.later();
          map.put(1, 1);
        },
        () -> map.values().stream().mapToInt(i -> i).sum());
  }

  /** The map is made for several threads, the lists in it are not. */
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
    Both.oneAfterOther(
        () -> {
          List<Integer> list = new ArrayList<>();
          latest.set(list);
          list.add(1);
        },
        () -> latest.get().size());
  }

  /** A stream looks when it is used, and then the lock is free. */
  public void streamUsedAfterTheLock() throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    ReentrantLock lock = new ReentrantLock();
    Both.oneAfterOther(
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
    Both.oneAfterOther(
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

  /** Such a map is changed by each look: the latest comes last. */
  public void mapInOrderOfAccess() throws Exception {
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

  /** The monitor is that of a number, and there is another one after each change. */
  public void monitorOfANumber() throws Exception {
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

  /** It was still running when the time was up. */
  public void timedWaitInVain() throws Exception {
    Box box = new Box(0);
    ReentrantLock lock = new ReentrantLock();
    Both.run(
        () -> {
          lock.lock();
          try {
            Both.later();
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
