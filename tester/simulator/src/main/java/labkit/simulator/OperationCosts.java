package labkit.simulator;

/** How much virtual time operations take: else a client could do any number in a second. */
final class OperationCosts {

  /** A switch from thread to thread: about what one of virtual threads takes. */
  static final int SWITCH_NANOS = 1_000;

  /** An iteration of a loop. */
  static final int BACK_EDGE_NANOS = 5;

  /** A look at a clock. */
  static final int CLOCK_NANOS = 25;

  /** The typical time of a message divided by that of the fastest. */
  static final int MESSAGE_SPREAD = 3;

  /** A small write to a fast disk. */
  static final int LEAST_PERSIST_NANOS = 20_000;

  static final int MAX_PERSIST_NANOS = 60_000;

  static final int SMALL_WRITE_BYTES = 4096;

  /**
   * For each byte beyond a small write, to encode and write it: 40 MB in a second. Without this
   * cost a Raft that saves its whole log each time would do as many operations in a virtual second
   * as one that saves little, and its run would take minutes of real time.
   */
  static final int PERSIST_NANOS_PER_BYTE = 25;

  private OperationCosts() {}
}
