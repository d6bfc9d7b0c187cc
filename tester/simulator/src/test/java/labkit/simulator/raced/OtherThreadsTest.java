package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lock operations on real threads must not be attributed to the simulation. */
@Tag("long")
@Tag("raced")
class OtherThreadsTest {

  private static final int SEEDS = 60;

  private volatile boolean isOver;

  @SuppressWarnings("LockNotBeforeTry") // nothing in between can throw
  private void lockRepeatedly() {
    ReentrantLock lock = new ReentrantLock();
    ReentrantReadWriteLock other = new ReentrantReadWriteLock();
    while (!isOver) {
      lock.lock();
      lock.unlock();
      other.writeLock().lock();
      other.writeLock().unlock();
    }
  }

  @Test
  void reportsNoFalseRace() throws InterruptedException {
    Thread busy = Thread.ofPlatform().daemon().start(this::lockRepeatedly);
    try {
      for (int seed = 1; seed <= SEEDS; seed++) {
        for (Programs.Program program : Programs.of(Programs.ORDERED.subList(0, 1))) {
          assertThat(program.run(seed).races()).as("%s", program).isEmpty();
        }
      }
    } finally {
      isOver = true;
      busy.join();
    }
  }
}
