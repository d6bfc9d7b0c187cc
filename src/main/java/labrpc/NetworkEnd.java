package labrpc;

import labrpc.hooks.NetworkObserver.Loss;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;

/** The caller's side of a call: finds the server, hands it the request, and waits. */
final class NetworkEnd implements Transport {

  private final Network network;
  private final String name;

  // Written by the tester through the network, read by every call.
  private volatile @Nullable String serverName;
  private volatile boolean enabled;
  private volatile boolean deleted;

  // Written through TargetedFaults.
  private volatile boolean losesRequests;
  private volatile boolean losesReplies;
  private volatile int replyDelayMs;

  NetworkEnd(Network network, String name) {
    this.network = network;
    this.name = name;
  }

  @Override
  public boolean isClosed() {
    return network.isClosed();
  }

  @Override
  public byte @Nullable [] exchange(
      String method, String argsType, String replyType, byte[] request)
      throws InterruptedException {
    long number = network.countRequest(request.length);
    network.observer().sent(number, name, String.valueOf(serverName), method, request);
    ServerHost host = reachableHost();
    if (host == null) {
      network.observer().lost(number, name, Loss.UNREACHABLE);
      network.awaitUnreachableTimeout(!deleted);
      return null;
    }
    Handler handler = host.server().handler(method);
    handler.check(argsType, replyType);
    byte[] reply = exchange(new PendingCall(number, network, this, host, handler, request));
    network.throwIfClosed();
    if (reply != null) {
      network.countReply(reply.length);
    }
    return reply;
  }

  /** Runs a call on one of the server's threads and waits for the outcome. */
  private byte @Nullable [] exchange(PendingCall rpc) throws InterruptedException {
    // Record the call first, then look up the host again. A thread that disables the endpoint
    // concurrently either finds the pending call or makes the second lookup fail.
    network.addPending(rpc);
    try {
      if (reachableHost() != rpc.host()) {
        rpc.disconnect();
        return null;
      }
      rpc.host().server().start(rpc);
      return rpc.awaitReply();
    } finally {
      network.removePending(rpc);
    }
  }

  private @Nullable ServerHost reachableHost() {
    String target = serverName;
    return enabled && !losesRequests && target != null ? network.host(target) : null;
  }

  // ---- Used by the network and its calls

  String name() {
    return name;
  }

  void connect(String newServerName) {
    serverName = newServerName;
  }

  void enable(boolean yes) {
    enabled = yes && !deleted;
  }

  void loseRequests(boolean yes) {
    losesRequests = yes;
  }

  void loseReplies(boolean yes) {
    losesReplies = yes;
  }

  void holdReplies(int ms) {
    replyDelayMs = ms;
  }

  int replyDelayMs() {
    return replyDelayMs;
  }

  boolean losesReplies() {
    return losesReplies;
  }

  void delete() {
    deleted = true;
    enabled = false;
  }

  @Override
  public String toString() {
    return name + " to " + serverName;
  }
}
