package labkit.cluster.environment;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import labkit.events.Caller;
import labkit.events.EventLog;
import labkit.events.OneLine;
import labkit.events.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * Detects a client that retries one operation endlessly in a simulation. Simulating that up to the
 * test's time limit would take minutes.
 *
 * <p>A correct client may also retry without a pause, during an election or while the test cuts it
 * off. Retries therefore count only while no operation completes and the test does nothing but wait
 * for its clients. Even then, the service must keep committing the requests, and replying with a
 * final result.
 *
 * <p>It needs no events, so a sweep and a replay agree. Threading: simulated threads only, which
 * run one at a time.
 */
public final class LivelockDetector {

  private static final int MAX_COMMITTED_RETRIES = 100;

  /** The results that end an operation, unlike ErrWrongLeader or a solution's own codes. */
  private static final List<String> FINAL_RESULTS =
      List.of("\"OK\"", "\"ErrNoKey\"", "\"ErrVersion\"", "\"ErrMaybe\"");

  private static final int MAX_TEXT_LENGTH = 80;

  /** An operation, and its retries since any operation last completed. */
  private static final class Call {
    final Object operation;
    final Thread thread;
    final long completedBefore;
    final long sinceNanos;
    int requests;
    int committedRetries;
    int lastServer;
    byte[] lastReply = {};

    Call(Object operation, Thread thread, long completedBefore, long nanos) {
      this.operation = operation;
      this.thread = thread;
      this.completedBefore = completedBefore;
      sinceNanos = nanos;
    }
  }

  private static final class Rpc {
    final Call call;
    final int server;
    final int highestAppliedBefore;
    byte @Nullable [] reply;

    Rpc(Call call, int server, int highestAppliedBefore) {
      this.call = call;
      this.server = server;
      this.highestAppliedBefore = highestAppliedBefore;
    }
  }

  private final boolean isOn;
  private final EventLog events;
  private final Predicate<Collection<Thread>> isTestWaitingFor;
  private final Consumer<String> onLivelock;
  private final Map<Integer, Call> callsByClient = new HashMap<>();
  private final Map<Long, Rpc> rpcs = new HashMap<>();
  private long completed;
  private int highestApplied;

  /** With shards, a group also commits requests that it turns away while a shard is moving. */
  private boolean isSharded;

  /**
   * Creates the detector for one run.
   *
   * @param isTestWaitingFor whether the test will do nothing until one of these threads returns
   * @param onLivelock receives a description, on the thread that is retrying
   */
  public LivelockDetector(
      boolean isOn,
      EventLog events,
      Predicate<Collection<Thread>> isTestWaitingFor,
      Consumer<String> onLivelock) {
    this.isOn = isOn;
    this.events = events;
    this.isTestWaitingFor = isTestWaitingFor;
    this.onLivelock = onLivelock;
  }

  /** The calling thread begins a client's operation, which {@code toString()} describes. */
  public void onCalled(int client, Object operation) {
    if (isOn) {
      callsByClient.put(
          client, new Call(operation, Thread.currentThread(), completed(), events.nowNanos()));
    }
  }

  public void onReturned(int client) {
    if (isOn) {
      callsByClient.remove(client);
      completed++;
    }
  }

  public void onApplied(int index) {
    if (isOn) {
      highestApplied = Math.max(highestApplied, index);
    }
  }

  private long completed() {
    return completed + events.details().work().operations();
  }

  void onSent(long rpc, Caller from, int to) {
    if (!isOn) {
      return;
    }
    isSharded |= ServerId.groupOf(to) > 0;
    Call call = from.kind() == Caller.Kind.CLIENT ? callsByClient.get(from.number()) : null;
    if (call == null) {
      return;
    }
    if (call.completedBefore != completed()) {
      call = new Call(call.operation, call.thread, completed(), events.nowNanos());
      callsByClient.put(from.number(), call);
    }
    call.requests++;
    rpcs.put(rpc, new Rpc(call, to, highestApplied));
    if (isCommittedEndlessly(call)) {
      onLivelock.accept(describe(from.number(), call));
    }
  }

  void onAnswered(long rpc, byte[] reply) {
    Rpc found = rpcs.isEmpty() ? null : rpcs.get(rpc);
    if (found != null) {
      found.reply = reply;
    }
  }

  void onArrived(long rpc) {
    Rpc found = rpcs.isEmpty() ? null : rpcs.remove(rpc);
    if (found == null || found.reply == null) {
      return;
    }
    boolean isCommitted =
        highestApplied > found.highestAppliedBefore
            && FINAL_RESULTS.stream().anyMatch(text(found.reply)::contains);
    if (isCommitted) {
      found.call.committedRetries++;
      found.call.lastServer = found.server;
      found.call.lastReply = found.reply;
    }
  }

  void onLost(long rpc) {
    if (!rpcs.isEmpty()) {
      rpcs.remove(rpc);
    }
  }

  private boolean isCommittedEndlessly(Call call) {
    return !isSharded && call.committedRetries >= MAX_COMMITTED_RETRIES && isTestWaiting();
  }

  private boolean isTestWaiting() {
    return isTestWaitingFor.test(callsByClient.values().stream().map(it -> it.thread).toList());
  }

  private String describe(int client, Call call) {
    return String.format(
        Locale.ROOT,
        "livelock: client %d has sent %,d requests in %.1f s for one %s; it retried even after S%d replied %s",
        client,
        call.requests,
        (events.nowNanos() - call.sinceNanos) / 1e9,
        OneLine.of(call.operation.toString(), MAX_TEXT_LENGTH),
        call.lastServer,
        OneLine.of(text(call.lastReply), MAX_TEXT_LENGTH));
  }

  private static String text(byte[] message) {
    return new String(message, StandardCharsets.UTF_8);
  }
}
