package labkit.monitors.clients;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.Request;
import labkit.events.Response.Code;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Get or Put that caused a Lab 2 lock to have two holders, or never to be acquired. A
 * lock may be built on any keys and values, so the only certain violation is having two holders.
 */
public final class LockRules extends Monitor {

  private static final int NOBODY = -1;

  /** A client that cannot acquire a free lock in this time probably never will. */
  private static final long ACQUIRE_TIMEOUT_NANOS = 2_000_000_000;

  /** A client, with the state of its current or most recent call to acquire() or release(). */
  final class Client {
    private final long firstCallEventNumber = facts.eventNumber();

    boolean isAcquiring;

    /** The write that its starvation has been blamed on, if any. */
    private @Nullable Write blamedWrite;

    String lock = "";
    long calledNanos;

    /** The last Put in this call. */
    @Nullable Put lastPut;

    private String lastReadKey = "";
    private long readNanos;

    /** The client whose write this client read just before its last Put, or NOBODY. */
    private int seenWriterId = NOBODY;

    /** The client's last Put outside acquire(), which is normally the one in release(). */
    @Nullable Put releasePut;
  }

  static final class Put {
    final KvOperation operation;
    Event.@Nullable Answer answer; // null until the Put returns
    private boolean isExecuted;

    private Put(KvOperation operation) {
      this.operation = operation;
    }
  }

  /** The last Put that changed a key, and the lock call that sent it. */
  record Write(
      int client,
      String lock,
      KvOperation put,
      boolean isFromAcquire,
      long lockCalledNanos,
      long executedNanos) {

    /** Whether another client's Put has the same key and value as this write. */
    private boolean matchesPutByOther(Put attempt, int other) {
      return client != other
          && put.key().equals(attempt.operation.key())
          && put.value().equals(attempt.operation.value());
    }
  }

  /** A Put by which a client released a lock that it did not hold. */
  private record ForeignRelease(int client, KvOperation put, long nanos) {}

  private final Map<Integer, Client> clients = new HashMap<>();
  private final Map<Integer, Integer> clientByOperation = new HashMap<>();
  private final Map<String, Integer> holderByLock = new HashMap<>();

  /** By lock, evidence of an unsafe acquisition. Reported if a second holder appears. */
  private final Map<String, Evidence> unsafeAcquisitions = new HashMap<>();

  private final Map<String, Write> lastWriteByKey = new HashMap<>();
  private final Map<String, ForeignRelease> foreignReleaseByLock = new HashMap<>();

  @Override
  public void onEvent(Event event) {
    switch (event) {
      case Event.Called called -> onCall(called);
      case Event.Returned returned -> {
        Integer clientId = clientByOperation.remove(returned.operation());
        if (clientId != null) {
          onReturn(client(clientId), clientId, returned);
        }
      }
      default -> {}
    }
    if (facts.isPeriodicCheckDue()) {
      clients.forEach(this::checkStarvation);
    }
  }

  private Client client(int clientId) {
    return clients.computeIfAbsent(clientId, _ -> new Client());
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    Client client = clients.get(request.client);
    if (client != null
        && client.firstCallEventNumber < request.sentEventNumber
        && request.operation != null
        && request.operation.isPut()
        && request.isOk()) {
      onPutExecuted(request.client, request.operation);
    }
  }

  private void onCall(Event.Called called) {
    if (called.request() instanceof Request.Lock call) {
      Client client = client(called.client());
      client.isAcquiring = call.isAcquire();
      client.blamedWrite = null;
      client.lock = call.lock();
      client.calledNanos = facts.nowNanos();
      client.lastPut = null;
      client.lastReadKey = "";
      clientByOperation.put(called.operation(), called.client());
      if (!client.isAcquiring) {
        client.releasePut = null;
        if (holderByLock.remove(client.lock, called.client())) {
          unsafeAcquisitions.remove(client.lock);
        }
      }
    } else if (clients.containsKey(called.client())) {
      Client client = client(called.client());
      if (called.request() instanceof KvOperation put && put.isPut()) {
        client.lastPut = new Put(put);
        if (!client.isAcquiring) {
          client.releasePut = client.lastPut;
        }
        clientByOperation.put(called.operation(), called.client());
      } else {
        client.lastReadKey = called.key();
        client.readNanos = facts.nowNanos();
      }
    }
  }

  private void onReturn(Client client, int clientId, Event.Returned returned) {
    if (!returned.response().equals(Code.HAS_LOCK)) {
      if (client.lastPut != null && client.lastPut.answer == null) {
        client.lastPut.answer = returned.answer();
      }
      return;
    }
    client.isAcquiring = false;
    Integer other = holderByLock.put(client.lock, clientId);
    if (other != null && other != clientId) {
      Evidence earlierCause = unsafeAcquisitions.get(client.lock);
      reportViolation(earlierCause != null ? earlierCause : twoHolders(client, clientId, other));
    }
    foreignReleaseByLock.remove(client.lock);
    Put last = client.lastPut;
    if (last != null && last.answer == Event.Answer.MAYBE && !last.isExecuted) {
      unsafeAcquisitions.put(
          client.lock, acquiredAfterFailedPut(last, clientId, "").since(facts.nowNanos()));
    } else {
      unsafeAcquisitions.remove(client.lock);
    }
  }

  private Evidence acquiredAfterFailedPut(Put last, int clientId, String extraDetails) {
    return lastWriteByKey.values().stream()
        .filter(other -> other.matchesPutByOther(last, clientId))
        .findFirst()
        .map(other ->
            Evidence.of(ViolationKind.LOCK_HOLDERS_INDISTINGUISHABLE, other.client, clientId))
        .orElse(Evidence.of(ViolationKind.LOCK_ACQUIRED_AFTER_FAILED_PUT, clientId))
        .because(
            "%s returned %s%s",
            last.operation,
            last.answer == Event.Answer.MAYBE ? "ErrMaybe" : "an error",
            extraDetails);
  }

  private Evidence twoHolders(Client client, int clientId, int other) {
    ForeignRelease release = foreignReleaseByLock.get(client.lock);
    Put last = client.lastPut;
    if (release != null) {
      return Evidence.of(ViolationKind.LOCK_RELEASED_BY_OTHER_CLIENT, release.client, other)
          .because("after %s, client %d acquired the lock as well", release.put, clientId)
          .since(release.nanos);
    }
    if (last == null) {
      return Evidence.of(ViolationKind.LOCK_ACQUIRED_WITHOUT_PUT, clientId)
          .because("client %d holds the lock; does the stored value say who holds it?", other);
    }
    if (!last.isExecuted) {
      return acquiredAfterFailedPut(last, clientId, "; client %d holds the lock".formatted(other));
    }
    ViolationKind kind =
        client.seenWriterId == other
            ? ViolationKind.LOCK_ACQUIRED_THOUGH_SEEN_HELD
            : ViolationKind.LOCK_ACQUIRED_WHILE_HELD;
    return Evidence.of(kind, clientId, other).because("its %s was executed", last.operation);
  }

  private void onPutExecuted(int clientId, KvOperation put) {
    Client client = client(clientId);
    if (client.lastPut != null && client.lastPut.operation.equals(put)) {
      client.lastPut.isExecuted = true;
    }
    Write write =
        new Write(
            clientId, client.lock, put, client.isAcquiring, client.calledNanos, facts.nowNanos());
    Write previous = lastWriteByKey.put(put.key(), write);
    client.seenWriterId =
        previous != null && client.readNanos > previous.executedNanos ? previous.client : NOBODY;
    boolean overwritesHolder =
        previous != null
            && previous.client != clientId
            && previous.lock.equals(client.lock)
            && Objects.equals(holderByLock.get(client.lock), previous.client);
    if (overwritesHolder && !client.isAcquiring) {
      foreignReleaseByLock.put(client.lock, new ForeignRelease(clientId, put, facts.nowNanos()));
    }
  }

  /** While the lock's key keeps changing, a waiting client may only be losing the race for it. */
  private void checkStarvation(int clientId, Client client) {
    Write lastWrite = lastWriteByKey.get(client.lastReadKey);
    if (!client.isAcquiring
        || holderByLock.containsKey(client.lock)
        || lastWrite == null
        || lastWrite.equals(client.blamedWrite)
        || facts.nowNanos() - Math.max(client.calledNanos, lastWrite.executedNanos)
            <= ACQUIRE_TIMEOUT_NANOS) {
      return;
    }
    Evidence cause = LockStarvation.explain(clientId, client, lastWrite, client(lastWrite.client));
    if (cause != null) {
      client.blamedWrite = lastWrite;
      long sinceNanos = client.calledNanos;
      reportSuspicion(cause)
          .lastsWhile(() -> client.isAcquiring && client.calledNanos == sinceNanos)
          .withdrawnIf(() -> !lastWrite.equals(lastWriteByKey.get(lastWrite.put.key())));
    }
  }
}
