package simulated.races;

import static java.util.Map.entry;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import simulated.Threads.Code;
import simulated.races.Both.Box;

/** Race-free programs that hand over an object through a thread-safe collection. */
public final class OrderedQueues {

  private static void handOverThrough(BlockingQueue<Box> queue) throws Exception {
    Both.handOver(box -> queue.put(box), () -> queue.take());
  }

  private static void handOverThrough(Queue<Box> queue) throws Exception {
    Both.handOver(box -> queue.add(box), () -> queue.poll());
  }

  private static void handOverThrough(Map<Integer, Box> map) throws Exception {
    Both.handOver(box -> map.put(1, box), () -> map.get(1));
  }

  private static void handOverThrough(List<Box> list) throws Exception {
    Both.handOver(box -> list.add(box), () -> list.isEmpty() ? null : list.get(0));
  }

  private static void handOverThrough(Set<String> set) throws Exception {
    Both.signal(() -> set.add("a"), () -> set.contains("a"));
  }

  public Map<String, Code> collections() {
    return Map.ofEntries(
        entry("linkedBlockingQueue", () -> handOverThrough(new LinkedBlockingQueue<>())),
        entry("linkedBlockingDeque", () -> handOverThrough(new LinkedBlockingDeque<>())),
        entry("arrayBlockingQueue", () -> handOverThrough(new ArrayBlockingQueue<>(1))),
        entry("synchronousQueue", () -> handOverThrough(new SynchronousQueue<>())),
        entry("transferQueue", () -> handOverThrough(new LinkedTransferQueue<>())),
        entry(
            "priorityBlockingQueue",
            () -> handOverThrough(new PriorityBlockingQueue<>(1, (one, other) -> 0))),
        entry("concurrentLinkedQueue", () -> handOverThrough(new ConcurrentLinkedQueue<>())),
        entry("concurrentLinkedDeque", () -> handOverThrough(new ConcurrentLinkedDeque<>())),
        entry("concurrentHashMap", () -> handOverThrough(new ConcurrentHashMap<>())),
        entry("skipListMap", () -> handOverThrough(new ConcurrentSkipListMap<>())),
        entry(
            "synchronizedMap", () -> handOverThrough(Collections.synchronizedMap(new HashMap<>()))),
        entry("hashtable", () -> handOverThrough(new Hashtable<>())),
        entry("vector", () -> handOverThrough(new Vector<>())),
        entry("copyOnWrite", () -> handOverThrough(new CopyOnWriteArrayList<>())),
        entry("skipListSet", () -> handOverThrough(new ConcurrentSkipListSet<>())),
        entry("keySet", () -> handOverThrough(ConcurrentHashMap.newKeySet())));
  }

  private record Key(int first, String second) {}

  public void userDefinedKeys() throws Exception {
    Map<Key, Box> map = new ConcurrentHashMap<>();
    Both.handOver(box -> map.put(new Key(1, "a"), box), () -> map.get(new Key(1, "a")));
  }

  private static final class Ripe implements Delayed {
    private final long at = System.nanoTime() + 5_000_000;
    private final Box box;

    Ripe(Box box) {
      this.box = box;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(at - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(at, ((Ripe) other).at);
    }
  }

  public void delayQueue() throws Exception {
    DelayQueue<Ripe> queue = new DelayQueue<>();
    Both.handOver(box -> queue.add(new Ripe(box)), () -> queue.take().box);
  }

  public void drained() throws Exception {
    LinkedBlockingQueue<Box> queue = new LinkedBlockingQueue<>();
    Deque<Box> boxes = new ArrayDeque<>();
    Both.handOver(
        box -> queue.add(box),
        () -> {
          queue.drainTo(boxes);
          return boxes.poll();
        });
  }

  public void removedIsHandedOver() throws Exception {
    Map<String, Box> map = new ConcurrentHashMap<>(Map.of("a", new Box(1)));
    Both.run(() -> {
      Box taken = map.remove("a");
      if (taken != null) {
        taken.value++;
        map.put("a", taken);
      }
    });
  }

  /** The compute callback has exclusive access to the key's value. */
  public void compute() throws Exception {
    Map<String, List<Integer>> lists = new ConcurrentHashMap<>();
    Both.run(() -> {
      for (int i = 0; i < 5; i++) {
        int number = i;
        lists.compute(
            "a",
            (key, old) -> {
              List<Integer> list = old == null ? new ArrayList<>() : old;
              list.add(number);
              return list;
            });
      }
    });
    lists.get("a").size();
  }

  /** A successful replace publishes the new value to the next reader. */
  public void replace() throws Exception {
    Map<String, Box> latest = new ConcurrentHashMap<>(Map.of("a", new Box(0)));
    Both.run(() -> {
      for (int i = 0; i < 5; i++) {
        Box old = latest.get("a");
        Box next = new Box(0);
        next.value = old.value + 1;
        latest.replace("a", old, next);
      }
    });
    latest.values().forEach(box -> Math.abs(box.value));
  }

  public void computeIfAbsentThenLock() throws Exception {
    Map<String, Box> map = new ConcurrentHashMap<>();
    Both.run(() -> {
      Box box = map.computeIfAbsent("a", key -> new Box(0));
      synchronized (box) {
        box.value++;
      }
    });
  }

  public void iteration() throws Exception {
    Map<String, Box> map = new ConcurrentHashMap<>();
    Both.run(
        () -> map.put("a", new Box(1)),
        () -> {
          while (map.isEmpty()) {
            Thread.sleep(1);
          }
          for (Box each : map.values()) {
            each.value++;
          }
          for (Map.Entry<String, Box> each : map.entrySet()) {
            each.getValue().value++;
          }
          map.forEach((key, box) -> box.value++);
          Iterator<Box> all = map.values().iterator();
          while (all.hasNext()) {
            all.next().value++;
          }
        });
  }

  public void iterationSeesLaterInsertions() throws Exception {
    Map<Integer, Box> map = new ConcurrentHashMap<>(Map.of(1, new Box(1), 40, new Box(4)));
    Both.run(
        () -> {
          Thread.sleep(5);
          map.put(41, new Box(1));
        },
        () -> {
          for (Box each : map.values()) {
            Thread.sleep(10);
            each.value++;
          }
        });
  }
}
