package labkit.course;

/**
 * The CPU time that the {@link PublicSeedSearch} may spend on one submission. Each test gets an
 * equal share of what is left when its search starts. Thread-safe.
 */
final class SearchBudget {

  private long remainingMs;
  private int testsLeft;

  SearchBudget(long totalMs) {
    remainingMs = totalMs;
  }

  synchronized void divideAmong(int tests) {
    testsLeft = tests;
  }

  synchronized long takeShareMs() {
    long shareMs = Math.max(0, remainingMs) / Math.max(1, testsLeft--);
    remainingMs -= shareMs;
    return shareMs;
  }

  /** Passes unused time, or an overdraft, on to the tests that have yet to start. */
  synchronized void returnRemainder(long leftMs) {
    remainingMs += leftMs;
  }
}
