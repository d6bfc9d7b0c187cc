package labkit.simulator;

/** The virtual time that operations take. If they were free, time would stop in a busy client. */
final class OperationCosts {

  /** A context switch, roughly as fast as between real virtual threads. */
  static final int SWITCH_NANOS = 1_000;

  /** One loop iteration, charged at the loop's backward jump. */
  static final int LOOP_ITERATION_NANOS = 5;

  static final int CLOCK_READ_NANOS = 25;

  /** A message's typical latency divided by its shortest possible one. */
  static final int TYPICAL_TO_MIN_LATENCY_RATIO = 3;

  // The range of times for a write of up to SMALL_WRITE_BYTES to a fast disk.
  static final int MIN_PERSIST_NANOS = 20_000;
  static final int MAX_PERSIST_NANOS = 60_000;
  static final int SMALL_WRITE_BYTES = 4096;

  /**
   * The cost of encoding and writing each byte beyond a small write (40 MB/s). Without it, a Raft
   * that persists its whole log every time would complete as many operations per virtual second as
   * an efficient one, and its run would take minutes of real time.
   */
  static final int PERSIST_NANOS_PER_BYTE = 25;

  private OperationCosts() {}
}
