package labkit.cluster.environment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.apiguardian.api.API;

/**
 * The most recent requests to a test's servers, which the test redelivers at a bad moment, as a
 * network that delays or duplicates them might. Thread-safe.
 *
 * <p>A request becomes old only once it has been answered or lost. If a copy overtook the original,
 * the original would run second and the caller would get that reply, which no clerk (client) can
 * handle.
 */
@API(status = MAINTAINED)
public final class OldRequests {

  /** Limits each list. Old requests are evicted, as servers reject their terms anyway. */
  private static final int CAPACITY = 300;

  /** A request, with the name of the network endpoint from which it was sent. */
  public record OldRequest(String endName, int server, String method, byte[] request) {}

  /** A server's reply to a redelivered request, which no caller receives. */
  public record Reply(long nanos, String json) {}

  // Guarded by this.
  private final List<OldRequest> requests = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final Map<Long, OldRequest> inFlight = new HashMap<>();
  private boolean isRecording;

  public synchronized void startRecording() {
    isRecording = true;
  }

  public synchronized void onSent(long rpcId, OldRequest request) {
    if (isRecording) {
      inFlight.put(rpcId, request);
    }
  }

  /** Marks a request as answered or lost, which makes it eligible for redelivery. */
  public synchronized void onSettled(long rpcId) {
    OldRequest old = inFlight.remove(rpcId);
    if (old == null) {
      return;
    }
    if (requests.size() == CAPACITY) {
      requests.removeFirst();
    }
    requests.add(old);
  }

  public synchronized void onRedeliveryAnswered(long nanos, byte[] reply) {
    if (isRecording && replies.size() < CAPACITY) {
      replies.add(new Reply(nanos, new String(reply, UTF_8)));
    }
  }

  /** The earliest replies to redelivered requests, in order. */
  public synchronized List<Reply> replies() {
    return List.copyOf(replies);
  }

  /** Picks a random old request, choosing its RPC method first so heartbeats do not dominate. */
  public synchronized Optional<OldRequest> pickRandom(int server, Random random) {
    List<OldRequest> candidates = requests.stream().filter(old -> old.server == server).toList();
    List<String> methods =
        List.copyOf(new TreeSet<>(candidates.stream().map(OldRequest::method).toList()));
    if (methods.isEmpty()) {
      return Optional.empty();
    }
    String method = methods.get(random.nextInt(methods.size()));
    List<OldRequest> matching =
        candidates.stream().filter(old -> old.method.equals(method)).toList();
    return Optional.of(matching.get(random.nextInt(matching.size())));
  }
}
