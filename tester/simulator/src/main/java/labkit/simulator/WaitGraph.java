package labkit.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.events.ThreadSentence.ServerThread;
import org.jspecify.annotations.Nullable;

/**
 * The threads that wait without a limit, each with what it waits for. A simulated run and one in
 * real time know that in different ways; the search for threads that wait for each other is the
 * same.
 */
public record WaitGraph<T extends WaitGraph.Node>(Map<T, Wait<T>> waits) {

  private static final int MAX_NAMES = 3;

  /** A thread, as sentences name it. */
  public interface Node {
    ServerThread inSentence();

    /** Where it is in the user's code, such as {@code " at Raft.java:120"}; empty if nowhere. */
    String at();
  }

  /** What a thread waits for. */
  public enum What {
    LOCK("a lock"),
    MONITOR("a monitor"),
    REPLY("the reply to an RPC"),
    RECEIVER("another thread to receive its message"),
    OTHER("a signal");

    public final String text;

    What(String text) {
      this.text = text;
    }

    /** Whether one thread holds it and others want it. */
    public boolean isHeld() {
      return this == LOCK || this == MONITOR;
    }
  }

  /**
   * A thread that waits.
   *
   * @param on an object that differs in later waits of the thread, if there is one
   * @param by the thread that holds or owes what it waits for; null if that is not known
   */
  public record Wait<T extends Node>(T waiting, What what, @Nullable Object on, @Nullable T by) {

    private ThreadSentence line(ServerThread other) {
      ServerThread thread = waiting.inSentence();
      String waits = waiting.at() + " waits for ";
      return switch (what) {
        case LOCK, MONITOR ->
            ThreadSentence.of(thread, waits + what.text + " that ", other, " holds");
        case RECEIVER -> ThreadSentence.of(thread, waits, other, " to receive its message");
        case REPLY, OTHER -> ThreadSentence.of(thread, waits + "a reply from ", other);
      };
    }
  }

  /** Threads of which each waits for the next, and the last one for the first. */
  public List<List<Wait<T>>> circles() {
    List<List<Wait<T>>> circles = new ArrayList<>();
    for (Wait<T> first : waits.values()) {
      Set<Wait<T>> path = new LinkedHashSet<>();
      Wait<T> wait = first;
      while (wait != null && path.add(wait)) {
        wait = wait.by == null ? null : waits.get(wait.by);
      }
      if (first.equals(wait)) {
        circles.add(List.copyOf(path));
      }
    }
    return circles;
  }

  /** A circle in one sentence, with a detail for each thread. */
  public static <T extends Node> Event.Warned deadlock(List<Wait<T>> circle) {
    T first = circle.getFirst().waiting;
    List<ThreadSentence> details = new ArrayList<>();
    for (int i = 0; i < circle.size(); i++) {
      T next = circle.get((i + 1) % circle.size()).waiting;
      details.add(circle.get(i).line(next.inSentence()));
    }
    return new Event.Warned(
        Event.Warning.DEADLOCK,
        ThreadSentence.of(
            "deadlock: ",
            first.inSentence(),
            first.at() + " is part of a cycle of threads that wait for each other"),
        details);
  }

  /** The threads for which others wait, except for a reply, each with these waits. */
  public Map<T, List<Wait<T>>> byHolder() {
    Map<T, List<Wait<T>>> byHolder = new LinkedHashMap<>();
    for (Wait<T> wait : waits.values()) {
      if (wait.what != What.REPLY && wait.by != null && !wait.by.equals(wait.waiting)) {
        byHolder.computeIfAbsent(wait.by, _ -> new ArrayList<>()).add(wait);
      }
    }
    return byHolder;
  }

  /** Some of the threads that wait, with their places. */
  public static <T extends Node> String names(List<Wait<T>> waits) {
    int more = waits.size() - MAX_NAMES;
    return waits.stream()
            .limit(MAX_NAMES)
            .map(wait -> wait.waiting.inSentence().fullName() + wait.waiting.at())
            .collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }
}
