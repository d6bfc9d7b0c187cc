package labrpc;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import labrpc.OneServer.Ping;
import labrpc.OneServer.Pong;

/** Answers with the number it gets, and notes it. */
class Echo {

  final Queue<Integer> arrived = new ConcurrentLinkedQueue<>();

  public Pong ping(Ping ping) {
    arrived.add(ping.n());
    return new Pong(ping.n());
  }
}
