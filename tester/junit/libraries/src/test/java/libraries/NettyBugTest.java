package libraries;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.util.HashedWheelTimer;
import io.netty.util.Timeout;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import labkit.junit.SimulatedTest;

class NettyBugTest {

  @SimulatedTest
  void aCanceledTimeoutIsCountedOnce() throws InterruptedException {
    HashedWheelTimer timer =
        new HashedWheelTimer(
            Executors.defaultThreadFactory(), 10, TimeUnit.MILLISECONDS, 8, false, 100);
    CountDownLatch expiring = new CountDownLatch(1);
    timer.newTimeout(_ -> expiring.countDown(), 25, TimeUnit.MILLISECONDS);
    Timeout timeout = timer.newTimeout(_ -> {}, 25, TimeUnit.MILLISECONDS);
    expiring.await();
    timeout.cancel();
    Thread.sleep(200);
    assertEquals(0, timer.pendingTimeouts());
    timer.stop();
  }
}
