package labkit.checker;

/**
 * Limits the time and memory of a search. It counts work instead of reading a clock or the heap's
 * size, so a verdict does not depend on the machine's speed or load.
 */
final class SearchBudget {

  private static final long MAX_BYTES = 192L << 20;
  private static final long MAX_WORK = 120_000_000;

  /** The work of calling the model on a small state, measured in comparisons. */
  private static final int STEP_WORK = 20;

  /** A search node, the headers of its arrays, and its entry in a hash table. */
  private static final int NODE_BYTES = 128;

  private static final int STATE_HEADER_BYTES = 32;
  private static final int STATES_PER_SAMPLE = 64;

  private long bytesLeft = MAX_BYTES;
  private long workLeft = MAX_WORK;
  private int states;
  private long stateBytes;

  boolean isExhausted() {
    return bytesLeft < 0 || workLeft < 0;
  }

  void chargeComparisons(int count) {
    workLeft -= count;
  }

  void chargeStep() {
    workLeft -= STEP_WORK + stateBytes / Long.BYTES;
  }

  /** Returns the bytes charged, for {@link #refund}. */
  long chargeNode(long contentBytes) {
    bytesLeft -= NODE_BYTES + contentBytes;
    return NODE_BYTES + contentBytes;
  }

  void refund(long bytes) {
    bytesLeft += bytes;
  }

  /** A state can be any object, so the length of its text stands in for its size. */
  long estimateBytes(Object state) {
    if (states++ % STATES_PER_SAMPLE == 0) {
      stateBytes = state.toString().length() * (state instanceof String ? 1L : 6L);
    }
    return STATE_HEADER_BYTES + stateBytes;
  }
}
