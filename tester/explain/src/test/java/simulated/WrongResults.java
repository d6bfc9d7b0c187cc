package simulated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Servers that give a wrong answer. In each, the line with the bug is marked. */
public final class WrongResults {

  private WrongResults() {}

  public interface Server {
    int answer(Wire wire) throws InterruptedException;
  }

  /** Does some unrelated work, which a report should not prefer to the bug. */
  static final class Chores {

    private int swept;
    private int washed;
    private int cooked;

    void run() {
      for (int i = 0; i < 20; i++) {
        sweep(i);
        wash(i);
        cook(i);
      }
    }

    private void sweep(int i) {
      swept += i % 2 == 0 ? 1 : 2;
    }

    private void wash(int i) {
      washed += i % 3 == 0 ? 1 : swept;
    }

    private void cook(int i) {
      cooked += i % 5 == 0 ? cooked : washed;
    }
  }

  public static final class Overwritten implements Server {

    private Map<String, Integer> data = new HashMap<>();

    private void load() {
      data = new HashMap<>(Map.of("k", 7));
    }

    private void reset() {
      data = new HashMap<>(); // the bug
    }

    @Override
    public int answer(Wire wire) {
      load();
      reset();
      new Chores().run();
      return data.getOrDefault("k", 0);
    }
  }

  public static final class OverwrittenTwice implements Server {

    private Map<String, Integer> data = new HashMap<>();

    private void install(Map<String, Integer> snapshot) {
      data = new HashMap<>(snapshot); // the bug: the snapshot may be stale
    }

    @Override
    public int answer(Wire wire) {
      install(Map.of("k", 7));
      install(Map.of());
      return data.getOrDefault("k", 0);
    }
  }

  public static final class Forgetful implements Server {

    private int vote;

    private void load() {
      vote = 2;
    }

    private void reset() {
      vote = -1; // the bug
    }

    @Override
    public int answer(Wire wire) {
      load();
      reset();
      new Chores().run();
      return vote;
    }
  }

  public static final class Truncated implements Server {

    private final List<Integer> entries = new ArrayList<>(List.of(1, 2, 3));

    private void stepDown() {
      entries.subList(1, entries.size()).clear(); // the bug
    }

    @Override
    public int answer(Wire wire) {
      stepDown();
      for (int i = 0; i < 100; i++) {
        entries.add(i);
      }
      new Chores().run();
      return entries.get(1);
    }
  }

  public static final class Rewrapped implements Server {

    record Reply(int value, boolean isFound) {}

    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();

    private void execute() {
      replies.add(new Reply(0, false));
    }

    private Reply handle() throws InterruptedException {
      Thread.startVirtualThread(this::execute);
      Reply reply = replies.take();
      return new Reply(reply.value(), true); // the bug
    }

    @Override
    public int answer(Wire wire) throws InterruptedException {
      Reply reply = handle();
      new Chores().run();
      return reply.isFound() ? reply.value() : -1;
    }
  }

  public static final class Relayed implements Server {

    private int total;

    private void add(int amount) {
      total -= amount; // the bug
    }

    private void relay(int amount) {
      add(amount);
    }

    private void relayAll(List<Integer> amounts) {
      for (int amount : amounts) {
        relay(amount);
      }
    }

    @Override
    public int answer(Wire wire) {
      relayAll(List.of(1, 2));
      return total;
    }
  }

  public static final class Remote implements Server {

    private int version;

    private void bump() {
      version += 2; // the bug
    }

    @Override
    public int answer(Wire wire) throws InterruptedException {
      bump();
      int reply = wire.call(this::handle);
      new Chores().run();
      return reply;
    }

    private int handle() {
      return 10 * version;
    }
  }

  public static final class NeverUpdated implements Server {

    private int term = 1;

    private void observe(int newTerm) {
      if (newTerm < term) { // the bug
        term = newTerm;
      }
    }

    @Override
    public int answer(Wire wire) {
      observe(2);
      new Chores().run();
      return term;
    }
  }

  public static final class Throws implements Server {

    private final int[] slots = new int[2];
    private int next;

    private void advance() {
      next += slots.length; // the bug
    }

    @Override
    public int answer(Wire wire) {
      advance();
      new Chores().run();
      return slots[next];
    }
  }

  /** The first half of the condition leads to the change either way. */
  public static final class ChangedAnyway implements Server {
    private int limit = 1;
    private int total;

    private void add(int amount) {
      if (amount > 0 && amount < limit) {
        return;
      }
      total += amount;
    }

    private void check(int amount) {
      if (amount > limit) {
        throw new IllegalArgumentException();
      }
    }

    @Override
    public int answer(Wire wire) {
      int before = total;
      add(5);
      limit = 2;
      check(total + before); // the bug
      return total;
    }
  }

  public static final class Copied implements Server {
    private Map<String, Integer> data = new HashMap<>(Map.of("k", 7));

    @Override
    public int answer(Wire wire) {
      data = Map.copyOf(data); // the bug
      return data.size();
    }
  }

  public static final class HandedOver implements Server {
    private final CompletableFuture<Integer> result = new CompletableFuture<>();

    private void deliver() {
      result.complete(1); // the bug
    }

    private void giveUp() {
      result.complete(0);
    }

    @Override
    public int answer(Wire wire) {
      deliver();
      giveUp();
      return result.join();
    }
  }

  public static final class Wasteful implements Server {
    private int total;

    @Override
    public int answer(Wire wire) {
      for (int i = 0; i < 20_000; i++) {
        total += new ArrayList<>(List.of(i)).size(); // the bug
      }
      return total;
    }
  }

  public static final class TwoKeys implements Server {
    private final Map<String, Integer> versions = new HashMap<>();

    private void putMine() {
      versions.put("mine", versions.size() + 7); // the bug
    }

    private void putTheirs() {
      versions.put("theirs", versions.size());
    }

    @Override
    public int answer(Wire wire) {
      putMine();
      putTheirs();
      return versions.getOrDefault("mine", 0);
    }
  }

  public static final class StaleView implements Server {
    record Request(List<Integer> entries) {}

    private final List<Integer> log = new ArrayList<>(List.of(1, 2));

    private Request build() {
      return new Request(log.subList(1, 2)); // the bug
    }

    private void append() {
      log.add(3);
    }

    @Override
    public int answer(Wire wire) {
      Request request = build();
      append();
      return request.entries().size();
    }
  }

  public static final class Compared implements Server {
    record Op(int id) {
      @Override
      public boolean equals(@Nullable Object other) {
        return other instanceof Op op && op.id == id;
      }

      @Override
      public int hashCode() {
        return id;
      }
    }

    @Override
    public int answer(Wire wire) {
      return Outsider.countEqual(new Op(1), new Op(2)); // the bug
    }
  }

  /** Only the store that is never called could have changed the total. */
  public static final class TwoStores implements Server {
    interface Store {
      void put();
    }

    private final Store store = () -> {};
    private int total;
    public int limit;

    final class Counting implements Store {
      @Override
      public void put() {
        total++;
      }
    }

    private void update() {
      if (limit > 0) {
        store.put();
      }
    }

    @Override
    public int answer(Wire wire) {
      update();
      return total; // the bug
    }
  }

  public static final class LeftBehind implements Server {
    private final Map<String, Integer> versions = new HashMap<>();

    private int put(int version) {
      Integer found = versions.get("k");
      if (found == null) {
        versions.put("k", version - 1); // the bug
        return 404;
      }
      if (found != version) {
        return 409;
      }
      return 200;
    }

    @Override
    public int answer(Wire wire) {
      put(1);
      return put(1);
    }
  }

  public static final class HalfChecked implements Server {
    private int vote = -1;

    @Override
    public int answer(Wire wire) {
      boolean isGranted = vote == -1 || vote == 2; // the bug
      return Boolean.hashCode(isGranted);
    }
  }
}
