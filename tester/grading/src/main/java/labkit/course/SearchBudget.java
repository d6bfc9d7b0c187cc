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

  synchronized Share takeShare() {
    long shareMs = Math.max(0, remainingMs) / Math.max(1, testsLeft--);
    remainingMs -= shareMs;
    return new Share(shareMs);
  }

  /** One test's part of the budget, for use by a single thread. */
  final class Share {

    private long leftMs;
    private boolean hasRun;

    private Share(long leftMs) {
      this.leftMs = leftMs;
    }

    /**
     * The first run is always allowed, because it reproduces any failure that happens each time.
     */
    boolean allowsAnotherRun() {
      return !hasRun || leftMs > 0;
    }

    void charge(long cpuMs) {
      hasRun = true;
      leftMs -= cpuMs;
    }

    /** Passes unused time, or an overdraft, on to the tests that have yet to start. */
    void returnRemainder() {
      synchronized (SearchBudget.this) {
        remainingMs += leftMs;
      }
    }
  }
}
