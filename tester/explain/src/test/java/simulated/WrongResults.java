package simulated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Servers that give a wrong answer. In each, the line with the bug is marked. */
public final class WrongResults {

  private WrongResults() {}

  public interface Server {
    int answer() throws InterruptedException;
  }

  /** Does some unrelated work, which a report should not mention. */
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

  public static final class Forgetful implements Server {

    private int vote;

    private void load() {
      vote = 2;
    }

    private void reset() {
      vote = -1; // the bug
    }

    @Override
    public int answer() {
      load();
      reset();
      new Chores().run();
      return vote;
    }
  }

  public static final class Throws implements Server {

    private final int[] slots = new int[2];
    private int next;

    private void advance() {
      next += slots.length; // the bug
    }

    @Override
    public int answer() {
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
    public int answer() {
      int before = total;
      add(5);
      limit = 2;
      check(total + before); // the bug
      return total;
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
    public int answer() {
      deliver();
      giveUp();
      return result.join();
    }
  }

  public static final class Wasteful implements Server {
    private int total;

    @Override
    public int answer() {
      for (int i = 0; i < 20_000; i++) {
        total += new ArrayList<>(List.of(i)).size(); // the bug
      }
      return total;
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
    public int answer() {
      Request request = build();
      append();
      return request.entries().size();
    }
  }

  /** Two threads run one line, and the one that began it first throws. */
  public static final class TwoSenders implements Server {
    private int send(int peer) throws InterruptedException {
      return Outsider.failAfter(peer, 100 * peer);
    }

    @Override
    public int answer() throws InterruptedException {
      Thread.startVirtualThread(() -> {
        try {
          Thread.sleep(50);
          send(2);
        } catch (InterruptedException _) {
          // Nobody interrupts it.
        }
      });
      synchronized (this) {
        return send(1); // the bug
      }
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
    public int answer() {
      return Outsider.countEqual(new Op(1), new Op(2)); // the bug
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
    public int answer() {
      put(1);
      return put(1);
    }
  }

  public static final class HalfChecked implements Server {
    private int vote = -1;

    @Override
    public int answer() {
      boolean isGranted = vote == -1 || vote == 2; // the bug
      return Boolean.hashCode(isGranted);
    }
  }
}
