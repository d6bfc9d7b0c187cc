package simulated;

import codec.Codec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Ways for a value to reach {@link #arrive}. Each has a decoy, which handles an equal value later.
 */
public final class Journeys {

  private record Pair(long first, long second) {}

  private final Map<String, Long> map = new HashMap<>();
  private final List<Pair> list = new ArrayList<>();
  private final long[] array = new long[40];
  private final CompletableFuture<Long> future = new CompletableFuture<>();
  private final BlockingQueue<Pair> queue = new LinkedBlockingQueue<>();
  private long field;
  private long arrived;
  private volatile long shared;
  private boolean isOverwritten;

  public Journeys() {
    this(0);
    arrived = 0;
  }

  private Journeys(long first) {
    field = first;
  }

  private void arrive(long value) {
    arrived = value;
  }

  private long produce() {
    return arrived + 7;
  }

  private long decoy() {
    return arrived + 7;
  }

  private void store() {
    field = produce();
    shared = produce();
    map.put("key", produce());
    array[30] = produce();
    future.complete(produce());
  }

  private void storeDecoys() {
    new Journeys().field = decoy();
    map.put("other", decoy());
    array[31] = decoy();
    future.complete(decoy());
  }

  private void arriveMuchLater() {
    for (int i = 0; i < 150_000; i++) {
      array[0] = decoy();
    }
    arrive(field);
  }

  private void arriveAfterSwitch(int selector) {
    long chosen =
        switch (selector) {
          case 0 -> produce();
          default -> decoy();
        };
    arrive(chosen);
  }

  private synchronized void arriveAfterNotifying() {
    notifyAll();
    arrive(field);
  }

  /** Tries until another thread has written the field just after this one has read it. */
  private void arriveOvertaken() throws InterruptedException {
    while (true) {
      store();
      isOverwritten = false;
      Thread writer =
          Thread.startVirtualThread(() -> {
            shared = 0;
            isOverwritten = true;
          });
      long seen = shared;
      if (isOverwritten && seen != 0) {
        arrive(seen);
        return;
      }
      writer.join();
    }
  }

  /** Takes the named route. */
  public void travel(String route) throws InterruptedException {
    store();
    storeDecoys();
    long value = produce();
    Pair pair = new Pair(value, decoy());
    switch (route) {
      case "field" -> arrive(field);
      case "switch" -> arriveAfterSwitch(0);
      case "notify" -> arriveAfterNotifying();
      case "volatile" -> arriveOvertaken();
      case "increment" -> arrive(field++);
      case "map" -> arrive(map.getOrDefault("key", 0L));
      case "array" -> arrive(array[30]);
      case "future" -> arrive(future.join());
      case "record" -> arrive(Optional.of(pair).orElseThrow().first());
      case "conditional" -> arrive(value < 0 ? decoy() : value < 10 ? value : field);
      case "thread" -> Thread.startVirtualThread(() -> arrive(value)).join();
      case "codec" -> arrive(Codec.decode(Codec.encode(pair), Pair.class).first);
      case "list" -> {
        list.add(pair);
        list.add(new Pair(decoy(), decoy()));
        arrive(List.copyOf(list).iterator().next().first);
      }
      case "queue" -> {
        Thread _ = Thread.startVirtualThread(() -> queue.add(pair));
        arrive(queue.take().first);
      }
      case "long run" -> arriveMuchLater();
      case "long run after many stores" -> {
        for (int i = 0; i < 200; i++) {
          store();
        }
        arriveMuchLater();
      }
      default -> throw new IllegalArgumentException(route);
    }
  }
}
