package labkit.cluster.scripts;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import labkit.cluster.Cluster;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.events.Caller;
import labkit.script.Action.HoldAll;
import labkit.script.Action.HoldRequests;
import labrpc.hooks.RpcFault;

/** Messages that a scenario script holds back, to deliver them at a bad moment. Thread-safe. */
public final class HeldMessages {

  /** Longer than any test. */
  private static final Duration UNTIL_DELIVERED = Duration.ofHours(1);

  private final Cluster cluster;
  private final MessageKinds kinds;
  private final Queue<Request> withHeldReply = new ConcurrentLinkedQueue<>();
  private final Queue<Request> heldCopies = new ConcurrentLinkedQueue<>();

  // What to hold back between two servers from now on, whatever the solution calls its RPCs.
  private final List<HoldAll> links = new CopyOnWriteArrayList<>();
  private final List<HoldRequests> requests = new CopyOnWriteArrayList<>();
  private volatile CountDownLatch delivery = new CountDownLatch(1);

  HeldMessages(Cluster cluster, MessageKinds kinds) {
    this.cluster = cluster;
    this.kinds = kinds;
  }

  public void add(HoldAll link) {
    links.add(link);
  }

  public void add(HoldRequests kind) {
    requests.add(kind);
  }

  public void stopHolding() {
    links.clear();
    requests.clear();
  }

  /** Runs on the sender's thread, which it blocks for as long as the request is held. */
  void onRequest(Request request) {
    if (request.from().kind() != Caller.Kind.SERVER || (links.isEmpty() && requests.isEmpty())) {
      return;
    }
    int from = request.from().number();
    if (links.contains(new HoldAll(from, request.to()))
        || requests.stream()
            .anyMatch(kind ->
                kind.from() == from
                    && kind.to() == request.to()
                    && kinds.matchesExceptPreVote(kind.method(), request))) {
      try {
        delivery.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    } else if (links.contains(new HoldAll(request.to(), from))) {
      holdReply(request);
    }
  }

  void holdReply(Request request) {
    cluster
        .network()
        .targetedFaults()
        .plan(request.rpc(), new RpcFault(RpcFault.Kind.HOLDS_REPLY, UNTIL_DELIVERED));
    withHeldReply.add(request);
  }

  /** Keeps a duplicate of a request for later. The original is delivered as usual. */
  void holdCopy(Request request) {
    heldCopies.add(request);
  }

  /** Describes the first request passed to {@link #holdReply} that its server has not answered. */
  Optional<String> describeMissingReply() {
    return withHeldReply.stream()
        .filter(request -> !cluster.network().targetedFaults().isReplyHeld(request.rpc()))
        .findFirst()
        .map(request -> "S%d has not replied to %s".formatted(request.to(), request.method()));
  }

  void deliver() {
    stopHolding();
    delivery.countDown();
    delivery = new CountDownLatch(1);
    for (Request request = withHeldReply.poll(); request != null; request = withHeldReply.poll()) {
      cluster.network().targetedFaults().deliverHeldReply(request.rpc());
    }
    for (Request request = heldCopies.poll(); request != null; request = heldCopies.poll()) {
      deliverCopy(request);
    }
  }

  void deliverCopyAfter(Duration delay, Request request) {
    Callable<Request> deliverLater =
        () -> {
          Thread.sleep(delay);
          deliverCopy(request);
          return request;
        };
    var _ = cluster.run().fork("brings a late request", deliverLater);
  }

  private void deliverCopy(Request request) {
    cluster
        .network()
        .arrivesLate(request.endName(), request.server(), request.method(), request.bytes());
  }
}
