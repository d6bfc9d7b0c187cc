package bank;

/** A balance that never goes below zero. */
public final class Account {

  private volatile int balance;

  public int balance() {
    return balance;
  }

  public synchronized void deposit(int amount) {
    balance += amount;
  }

  /** Remove the lock from this method to see a test fail. */
  public synchronized boolean withdraw(int amount) {
    if (balance < amount) {
      return false;
    }
    balance -= amount;
    return true;
  }
}
