package labkit.cluster.environment;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;

/**
 * The most recent requests to a test's servers. A network may deliver a request late or twice, and
 * a test uses these requests to make that happen at a bad moment.
 *
 * <p>A request becomes old only once its caller has stopped waiting for a reply. If a duplicate
 * arrived earlier, the caller would get the reply to the second execution, which no clerk can
 * handle.
 *
 * <p>Threading: thread-safe.
 */
public final class OldRequests {

  /**
   * The oldest are dropped first: after some elections, a server refuses them for their term alone.
   */
  private static final int MOST = 300;

  public record Old(String endName, int server, String method, byte[] request) {}

  /** A server's reply to a redelivered request, which no caller receives. */
  public record Reply(long nanos, String json) {}

  // Guarded by this.
  private final List<Old> requests = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final Map<Long, Old> underWay = new HashMap<>();
  private boolean areKept;

  public synchronized void keep() {
    areKept = true;
  }

  /** A request was sent to a server. */
  public synchronized void sent(long rpc, Old request) {
    if (areKept) {
      underWay.put(rpc, request);
    }
  }

  /** A request was answered or lost: from now on it is old. */
  public synchronized void settled(long rpc) {
    Old old = underWay.remove(rpc);
    if (old == null) {
      return;
    }
    if (requests.size() == MOST) {
      requests.removeFirst();
    }
    requests.add(old);
  }

  /** A server has answered a request that has come again. */
  public synchronized void answered(long nanos, byte[] reply) {
    if (areKept && replies.size() < MOST) {
      replies.add(new Reply(nanos, new String(reply, UTF_8)));
    }
  }

  /** The first answers to old requests, in their order. */
  public synchronized List<Reply> replies() {
    return List.copyOf(replies);
  }

  /** Draws an old request to a server: first its method, because most requests are heartbeats. */
  public synchronized Optional<Old> draw(int server, Random random) {
    List<Old> toIt = requests.stream().filter(old -> old.server == server).toList();
    List<String> methods = List.copyOf(new TreeSet<>(toIt.stream().map(Old::method).toList()));
    if (methods.isEmpty()) {
      return Optional.empty();
    }
    String method = methods.get(random.nextInt(methods.size()));
    List<Old> ofMethod = toIt.stream().filter(old -> old.method.equals(method)).toList();
    return Optional.of(ofMethod.get(random.nextInt(ofMethod.size())));
  }
}
