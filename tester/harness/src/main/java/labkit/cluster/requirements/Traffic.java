package labkit.cluster.requirements;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.MessageJson;
import org.jspecify.annotations.Nullable;

/**
 * Knows when the network last lost or delayed a message. It watches the messages themselves, so it
 * sees every way in which a test can interfere with them.
 */
final class Traffic {

  /** More than the latency of any network that is not holding messages back. */
  static final long LATE_NANOS = Duration.ofMillis(60).toNanos();

  /** An RPC that has not ended. */
  static final class Flight {
    final Caller from;
    final int to;
    MessageJson reply = MessageJson.NONE;

    /** Its loss is no fault of the network's, because the receiver was down or cut off. */
    private final boolean isHopeless;

    private long departedNanos;
    private boolean isInHandler;

    private Flight(Caller from, int to, boolean isHopeless, long nanos) {
      this.from = from;
      this.to = to;
      this.isHopeless = isHopeless;
      departedNanos = nanos;
    }

    boolean isLate(long nanos) {
      return !isInHandler && nanos - departedNanos > LATE_NANOS;
    }
  }

  private final Map<Long, Flight> flights = new HashMap<>();
  private final Map<Long, Long> troubleByLink = new HashMap<>();
  private final Map<Integer, Long> troubleByClient = new HashMap<>();

  void onSent(long rpc, Caller from, int to, boolean isHopeless, long nanos) {
    flights.put(rpc, new Flight(from, to, isHopeless, nanos));
  }

  /** Null for a duplicate, or if the caller has crashed. */
  @Nullable Flight flight(long rpc) {
    return flights.get(rpc);
  }

  void onDelivered(Flight flight, long nanos) {
    checkLate(flight, nanos);
    flight.isInHandler = true;
  }

  void onAnswered(long rpc, MessageJson reply, long nanos) {
    Flight flight = flights.get(rpc);
    if (flight != null) {
      flight.isInHandler = false;
      flight.reply = reply;
      flight.departedNanos = nanos;
    }
  }

  void onArrived(long rpc, Flight flight, long nanos) {
    checkLate(flight, nanos);
    flights.remove(rpc);
  }

  void onLost(long rpc, long nanos) {
    Flight flight = flights.remove(rpc);
    if (flight != null) {
      recordTrouble(flight, nanos);
    }
  }

  /** A crashed server's calls never end. */
  void onCrashed(int server) {
    flights.values().removeIf(it -> it.from.equals(Caller.server(server)));
  }

  /** Counts the messages that are still being held back. */
  void checkFlights(long nanos) {
    for (Flight flight : flights.values()) {
      checkLate(flight, nanos);
    }
  }

  /** Whether the network is holding back an RPC of this server, or its reply. */
  boolean isKeptWaiting(int server, long nanos) {
    return flights.values().stream()
        .anyMatch(
            it -> it.from.equals(Caller.server(server)) && !it.isHopeless && it.isLate(nanos));
  }

  private void checkLate(Flight flight, long nanos) {
    if (flight.isLate(nanos)) {
      recordTrouble(flight, nanos);
    }
  }

  private void recordTrouble(Flight flight, long nanos) {
    if (flight.isHopeless) {
      return;
    }
    if (flight.from.kind() == Caller.Kind.SERVER) {
      troubleByLink.put(link(flight.from.number(), flight.to), nanos);
    } else {
      onClientTrouble(flight.from.number(), nanos);
    }
  }

  void onClientTrouble(int client, long nanos) {
    troubleByClient.put(client, nanos);
  }

  long lastTroubleNanos(int from, int to) {
    return troubleByLink.getOrDefault(link(from, to), 0L);
  }

  long lastTroubleNanos(int client) {
    return troubleByClient.getOrDefault(client, 0L);
  }

  private static long link(int from, int to) {
    return (long) from * Integer.MAX_VALUE + to;
  }
}
