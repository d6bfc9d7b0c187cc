package labkit.monitors.clients;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.KvOperation;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * The lock of Lab 2: says which Get or Put of a client has led to a lock that two clients have, or
 * that nobody gets. Locks may keep their state in any keys and values, so only a lock that two
 * clients have is surely wrong.
 */
public final class LockRules extends Monitor {

  private static final int NOBODY = -1;

  /** After this time a client that gets no free lock will hardly get it. */
  private static final long LONG_NANOS = 2_000_000_000;

  /** What a client calls, or has called last. */
  static final class Client {
    /** The event in which it has first called a lock. */
    private final long firstAt;

    boolean isAcquiring;
    private boolean isReported;
    String lock = "";
    long sinceNanos;

    /** Its last Put since then, and the key that it read last. */
    @Nullable Put last;

    private String read = "";
    private long readNanos;

    /** Who had written the key last when it read it before its last Put; or nobody. */
    private int hasReadOf = NOBODY;

    /** The last Put of its last {@code release()}. */
    @Nullable Put ofRelease;

    private Client(long firstAt) {
      this.firstAt = firstAt;
    }
  }

  static final class Put {
    final String what;
    Event.@Nullable Answer answer;
    private boolean isExecuted;

    private Put(String what) {
      this.what = what;
    }
  }

  /**
   * The last Put that has changed a key, and for which lock its client has made it.
   *
   * @param isTaking whether that client was in {@code acquire()}, which it had called then
   */
  record Written(
      int client, String lock, String what, boolean isTaking, long calledNanos, long nanos) {

    /** Whether another client has written the same, apart from the version. */
    private boolean isSameAs(Put put, int other) {
      return client != other && OperationText.isSameWrite(what, put.what);
    }
  }

  /** A client that was not the holder of a lock has changed its key. */
  private record Freed(int client, String what, long nanos) {}

  private final Map<Integer, Client> clients = new HashMap<>();
  private final Map<Integer, Integer> callers = new HashMap<>();
  private final Map<String, Integer> holders = new HashMap<>();

  /** By lock: what is wrong about how its holder got it, though nobody had it then. */
  private final Map<String, Evidence> doubts = new HashMap<>();

  private final Map<String, Written> written = new HashMap<>();
  private final Map<String, Freed> freed = new HashMap<>();

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Called called -> called(called);
      case Event.Returned returned -> {
        Integer number = callers.remove(returned.operation());
        if (number != null) {
          returned(client(number), number, returned);
        }
      }
      case Event.Answered _ ->
          facts
              .request()
              .filter(this::isExecutedPutOfLock)
              .ifPresent(request -> executed(request.client, request.operation.orElseThrow()));
      default -> {}
    }
    if (facts.hasTimePassed()) {
      clients.forEach(this::lookForVainWaiting);
    }
  }

  private Client client(int number) {
    return clients.computeIfAbsent(number, _ -> new Client(facts.event()));
  }

  private boolean isExecutedPutOfLock(ClientExchange request) {
    Client client = clients.get(request.client);
    return client != null
        && client.firstAt < request.sentAt
        && request.operation.filter(KvOperation::isPut).isPresent()
        && request.isOk();
  }

  private void called(Event.Called called) {
    Optional<OperationText.LockCall> call = OperationText.asLockCall(called.what());
    if (called.key().isEmpty() && call.isPresent()) {
      Client client = client(called.client());
      client.isAcquiring = call.get().isAcquire();
      client.isReported = false;
      client.lock = call.get().lock();
      client.sinceNanos = facts.nanos();
      client.last = null;
      client.read = "";
      callers.put(called.operation(), called.client());
      if (!client.isAcquiring) {
        client.ofRelease = null;
        if (holders.remove(client.lock, called.client())) {
          doubts.remove(client.lock);
        }
      }
    } else if (clients.containsKey(called.client())) {
      Client client = client(called.client());
      if (OperationText.isPut(called.what())) {
        client.last = new Put(called.what());
        if (!client.isAcquiring) {
          client.ofRelease = client.last;
        }
        callers.put(called.operation(), called.client());
      } else {
        client.read = called.key();
        client.readNanos = facts.nanos();
      }
    }
  }

  private void returned(Client client, int number, Event.Returned returned) {
    if (!returned.what().equals(OperationText.HAS_LOCK)) {
      if (client.last != null && client.last.answer == null) {
        client.last.answer = returned.answer();
      }
      return;
    }
    client.isAcquiring = false;
    Integer other = holders.put(client.lock, number);
    if (other != null && other != number) {
      Evidence ofOther = doubts.get(client.lock);
      wrong(ofOther != null ? ofOther : twoHolders(client, number, other));
    }
    freed.remove(client.lock);
    Put last = client.last;
    if (last != null && last.answer == Event.Answer.MAYBE && !last.isExecuted) {
      doubts.put(client.lock, withoutPut(last, number, "").since(facts.nanos()));
    } else {
      doubts.remove(client.lock);
    }
  }

  private Evidence withoutPut(Put last, int number, String who) {
    return written.values().stream()
        .filter(other -> other.isSameAs(last, number))
        .findFirst()
        .map(other ->
            Evidence.of(ViolationKind.LOCK_HOLDERS_INDISTINGUISHABLE, other.client, number))
        .orElse(Evidence.of(ViolationKind.LOCK_ACQUIRED_AFTER_FAILED_PUT, number))
        .because(
            "%s returned %s%s",
            last.what, last.answer == Event.Answer.MAYBE ? "ErrMaybe" : "an error", who);
  }

  private Evidence twoHolders(Client client, int number, int other) {
    Freed guilty = freed.get(client.lock);
    Put last = client.last;
    if (guilty != null) {
      return Evidence.of(ViolationKind.LOCK_RELEASED_BY_OTHER_CLIENT, guilty.client, other)
          .because("after %s, client %d acquired the lock as well", guilty.what, number)
          .since(guilty.nanos);
    }
    if (last == null) {
      return Evidence.of(ViolationKind.LOCK_ACQUIRED_WITHOUT_PUT, number)
          .because(
              "client %d holds the lock, and the stored value does not distinguish the two"
                  + " clients",
              other);
    }
    if (!last.isExecuted) {
      return withoutPut(last, number, "; client %d holds the lock".formatted(other));
    }
    ViolationKind kind =
        client.hasReadOf == other
            ? ViolationKind.LOCK_ACQUIRED_THOUGH_SEEN_HELD
            : ViolationKind.LOCK_ACQUIRED_WHILE_HELD;
    return Evidence.of(kind, number, other).because("%s was executed", last.what);
  }

  private void executed(int number, KvOperation put) {
    Client client = client(number);
    if (client.last != null && client.last.what.equals(put.shown())) {
      client.last.isExecuted = true;
    }
    Written before =
        written.put(
            put.key(),
            new Written(
                number,
                client.lock,
                put.shown(),
                client.isAcquiring,
                client.sinceNanos,
                facts.nanos()));
    if (before != null && client.readNanos > before.nanos) {
      client.hasReadOf = before.client;
    }
    boolean isOverHolder =
        before != null
            && before.client != number
            && before.lock.equals(client.lock)
            && Objects.equals(holders.get(client.lock), before.client);
    if (isOverHolder && !client.isAcquiring) {
      freed.put(client.lock, new Freed(number, put.shown(), facts.nanos()));
    }
  }

  private void lookForVainWaiting(int number, Client client) {
    boolean isInVain =
        client.isAcquiring
            && !client.isReported
            && !holders.containsKey(client.lock)
            && facts.nanos() - client.sinceNanos > LONG_NANOS;
    Written last = isInVain ? written.get(client.read) : null;
    if (last != null) {
      UntakenLock.explain(number, client, last, client(last.client))
          .ifPresent(why -> {
            client.isReported = true;
            long sinceNanos = client.sinceNanos;
            suspicious(why).lastsWhile(() -> client.isAcquiring && client.sinceNanos == sinceNanos);
          });
    }
  }
}
