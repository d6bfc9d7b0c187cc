package shardkv;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import labkit.cluster.clients.RequestRelay;
import labkit.cluster.clients.RequestRelay.Request;
import labrpc.Servers;
import org.apache.commons.lang3.StringUtils;

/** What controllers have sent to groups: the steps of their moves, which can arrive once more. */
final class StepTestLog {

  private static final String STORE = "server-0-";

  /** A request to a group, and its reply. */
  record Step(Request request, String reply) {}

  /** Guarded by this. */
  private final List<Step> steps = new ArrayList<>();

  static boolean isToStore(Request request) {
    return request.server().startsWith(STORE);
  }

  /** Remembers the steps that this relay sends. */
  RequestRelay around(RequestRelay relay) {
    return request -> {
      byte[] reply = relay.relay(request);
      if (!isToStore(request)) {
        add(new Step(request, reply == null ? "" : new String(reply, UTF_8)));
      }
      return reply;
    };
  }

  private synchronized void add(Step step) {
    steps.add(step);
  }

  synchronized List<Step> all() {
    return List.copyOf(steps);
  }

  /** Whether a request to this group has ended, with or without a reply. */
  synchronized boolean hasStepAt(int group) {
    List<String> servers = ShardTestCluster.serversOf(group);
    return steps.stream().anyMatch(step -> servers.contains(step.request.server()));
  }

  synchronized Optional<Step> any(Random random) {
    return steps.isEmpty()
        ? Optional.empty()
        : Optional.of(steps.get(random.nextInt(steps.size())));
  }

  /** Sends all steps once more, in their order. */
  void sendAgain(Servers connections) throws InterruptedException {
    for (Step step : all()) {
      sendAgain(step, connections);
    }
  }

  /** Sends a step to all servers of its group, as whoever does not know the leader. */
  static List<String> sendAgain(Step step, Servers connections) throws InterruptedException {
    Request old = step.request;
    int group = Integer.parseInt(StringUtils.split(old.server(), '-')[1]);
    List<String> replies = new ArrayList<>();
    for (String server : ShardTestCluster.serversOf(group)) {
      byte[] reply =
          new Request(server, old.method(), old.argsType(), old.replyType(), old.message())
              .sendBy(connections);
      replies.add(reply == null ? "" : new String(reply, UTF_8));
    }
    return replies;
  }
}
