package labkit.cluster;

import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import labrpc.ClientEnd;
import org.apiguardian.api.API;

/**
 * A test's client for a service with a leader. It tries its servers in turn until one answers, and
 * starts each call with the server that answered last. Wrap a call in a history's {@code call} to
 * record all of its attempts as one operation:
 *
 * <pre>{@code
 * RetryingClerk clerk = new RetryingClerk(cluster.makeClerkEnds(client).ends());
 * history.call(
 *     client,
 *     input,
 *     () -> clerk.call("Server.add", args, AddReply.class, AddReply::isLeader),
 *     answer -> answer.reply().total());
 * }</pre>
 *
 * <p>An attempt that fails may still take effect. The service must therefore deduplicate requests,
 * or the test must allow for {@link Answer#wasRetried}.
 *
 * <p>Threading: one call at a time, so give each client its own clerk.
 */
@API(status = STABLE)
public final class RetryingClerk {

  /**
   * The result of a call.
   *
   * @param <R> the type of the reply
   * @param reply the reply that ended the call
   * @param wasRetried whether the request was sent more than once
   */
  public record Answer<R>(R reply, boolean wasRetried) {}

  private static final Duration RETRY_PAUSE = Duration.ofMillis(10);

  private final List<ClientEnd> servers;
  private int next;

  /** Creates a clerk that asks only these servers, of which there must be at least one. */
  public RetryingClerk(List<ClientEnd> servers) {
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("a clerk needs at least one server");
    }
    this.servers = List.copyOf(servers);
  }

  /**
   * Sends a request until it gets an answer. The first three parameters are the same as in {@link
   * ClientEnd#call}, and likewise an attempt lasts for as long as the handler blocks.
   *
   * @param isAnswer false for a reply such as "wrong leader", which sends the clerk elsewhere
   * @return empty only if the thread is interrupted, which happens when the test ends
   */
  public <R> Optional<Answer<R>> call(
      String method, Object args, Class<R> replyType, Predicate<? super R> isAnswer) {
    try {
      for (boolean isRetry = false; ; isRetry = true) {
        Optional<R> reply = servers.get(next).call(method, args, replyType).filter(isAnswer);
        if (reply.isPresent()) {
          return Optional.of(new Answer<>(reply.get(), isRetry));
        }
        next = (next + 1) % servers.size();
        Thread.sleep(RETRY_PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
