package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import labkit.junit.SimulatedTest;

class AccountTest {

  private final Account account = new Account();

  @SimulatedTest
  void neverOverdraws() {
    account.deposit(100);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(() -> account.withdraw(100));
      threads.execute(() -> account.withdraw(100));
    }
    assertEquals(0, account.balance());
  }

  @SimulatedTest(races = true, limitSeconds = 4 * 3600)
  void hoursPassInAnInstant() throws InterruptedException {
    try (var timer = Executors.newSingleThreadScheduledExecutor()) {
      timer.scheduleAtFixedRate(() -> account.deposit(10), 1, 1, TimeUnit.HOURS);
      Thread.sleep(Duration.ofMinutes(210));
    }
    assertEquals(30, account.balance());
  }
}
