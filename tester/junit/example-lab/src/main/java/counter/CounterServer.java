package counter;

import java.util.HashMap;
import java.util.Map;

/** A counter whose increments are idempotent, so that clients can retry them. */
public final class CounterServer {

  public record AddArgs(int requestId) {}

  public record AddReply(int total) {}

  private final Map<Integer, AddReply> replies = new HashMap<>();
  private int total;

  public synchronized AddReply add(AddArgs args) {
    return replies.computeIfAbsent(args.requestId(), _ -> new AddReply(++total));
  }
}
