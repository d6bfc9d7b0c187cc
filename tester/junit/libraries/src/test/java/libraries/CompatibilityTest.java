package libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.lmax.disruptor.BatchEventProcessor;
import com.lmax.disruptor.RingBuffer;
import io.reactivex.Observable;
import io.reactivex.schedulers.Schedulers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import labkit.junit.SimulatedTest;
import org.slf4j.LoggerFactory;

/** Correct uses of common libraries. These pass with either set of versions. */
class CompatibilityTest {

  static class Inventory {
    private static int instances;

    Inventory() {
      instances++;
    }

    synchronized int count(String item) {
      return instances;
    }
  }

  @SimulatedTest
  void mockitoMocksAClass() throws Exception {
    Inventory inventory = mock();
    when(inventory.count("nails")).thenReturn(12);
    Concurrently.Task count = () -> assertEquals(12, inventory.count("nails"));
    Concurrently.run(count, count);
    verify(inventory, times(2)).count("nails");
    assertEquals(1, new Inventory().count("screws"));
  }

  @SimulatedTest
  void mockitoWaitsInVirtualTime() {
    Runnable alarm = mock();
    Executors.newScheduledThreadPool(1).schedule(alarm, 2, TimeUnit.SECONDS);
    verify(alarm, after(1000).never()).run();
    verify(alarm, timeout(2000)).run();
  }

  @SimulatedTest
  void awaitilityWaitsForCaffeineOnTheCommonPool() {
    Cache<Object, String> cache = Caffeine.newBuilder().weakValues().maximumSize(2).build();
    List.of(1, 2, 3, 4).forEach(key -> cache.put(key, "value " + key));
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          cache.cleanUp();
          assertThat(cache.asMap()).hasSize(2);
        });
  }

  @SimulatedTest
  void logbackStartsFreshForEachSeed() throws Exception {
    Logger log = (Logger) LoggerFactory.getLogger("orders");
    assertThat(log.iteratorForAppenders()).isExhausted();
    ListAppender<ILoggingEvent> events = new ListAppender<>();
    events.start();
    log.addAppender(events);
    Concurrently.run(() -> log.info("packed"), () -> log.info("shipped"));
    assertThat(events.list).hasSize(2);
  }

  @SimulatedTest
  void rxJavaSchedulersUseVirtualTime() {
    Observable<Long> ticks = Observable.interval(20, TimeUnit.SECONDS).observeOn(Schedulers.io());
    assertEquals(List.of(0L, 1L), ticks.take(2).toList().blockingGet());
  }

  @SimulatedTest
  void disruptorDeliversInOrder() throws InterruptedException {
    RingBuffer<int[]> ring = new RingBuffer<>(() -> new int[1], 2);
    BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
    BatchEventProcessor<int[]> consumer =
        new BatchEventProcessor<>(ring, ring.newBarrier(), (slot, _, _) -> received.add(slot[0]));
    ring.setGatingSequences(consumer.getSequence());
    new Thread(consumer).start();
    for (int value = 0; value < 4; value++) {
      long sequence = ring.next();
      ring.get(sequence)[0] = value;
      ring.publish(sequence);
      assertEquals(value, received.take());
    }
  }
}
