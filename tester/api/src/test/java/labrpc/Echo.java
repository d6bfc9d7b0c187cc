package labrpc;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;

/** Echoes each request's number, and records it. */
class Echo {

  final Queue<Integer> arrived = new ConcurrentLinkedQueue<>();

  public Pong ping(Ping ping) {
    arrived.add(ping.n());
    return new Pong(ping.n());
  }
}
