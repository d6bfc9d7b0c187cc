package labrpc;

import java.util.concurrent.CountDownLatch;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;

/** An echo handler that blocks until the test lets it return. */
final class SlowEcho {

  final CountDownLatch running = new CountDownLatch(1);
  final CountDownLatch mayReturn = new CountDownLatch(1);

  public Pong ping(Ping ping) throws InterruptedException {
    running.countDown();
    mayReturn.await();
    return new Pong(ping.n());
  }
}
