package bank;

import java.util.concurrent.Executors;
import labkit.checker.Model;
import labkit.junit.SimulatedHistory;
import labkit.junit.SimulatedTest;

class AccountModelTest {

  record Withdraw(int amount) {}

  static class AccountModel implements Model<Integer, Withdraw, Boolean> {
    @Override
    public Integer initial() {
      return 100;
    }

    @Override
    public Step<Integer, Boolean> step(Integer balance, Withdraw withdraw) {
      int rest = balance - withdraw.amount();
      return rest < 0 ? new Step<>(balance, false) : new Step<>(rest, true);
    }
  }

  @SimulatedTest
  void withdrawalsAreAtomic() {
    Account account = new Account();
    account.deposit(100);
    var history = new SimulatedHistory<>(new AccountModel());
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(() -> history.call(0, new Withdraw(70), () -> account.withdraw(70)));
      threads.execute(() -> history.call(1, new Withdraw(50), () -> account.withdraw(50)));
    }
    history.checkLinearizable();
  }
}
