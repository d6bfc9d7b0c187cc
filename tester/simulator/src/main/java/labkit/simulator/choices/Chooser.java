package labkit.simulator.choices;

/**
 * A thread or host (simulated machine) for which the simulator makes seeded {@link Choices}, such
 * as whether to inject a delay. Its key is stable across runs and seeds: a thread's key derives
 * from its parent's key and its position among the parent's children, and a host's key from its
 * name.
 */
public abstract class Chooser {

  // These keep child keys and random numbers apart from choice IDs, whose salts use bits 0 to 39.
  private static final long CHILD_SALT = 1L << 40;
  private static final long RANDOM_SALT = 2L << 40;
  private static final int KIND_COUNT = ChoiceKind.values().length;

  private final long key;
  private final int[] choiceCounts = new int[KIND_COUNT];
  private long randomsDrawn;
  private long childrenStarted;

  public Chooser(long key) {
    this.key = key;
  }

  /** The name shown in reports, which includes the server's number. */
  public abstract String displayName();

  /** The file and line at which the choice is made; empty for a host. */
  protected String sourceLocation() {
    return "";
  }

  /** Describes the RPC that the thread is serving or has sent; empty if there is none. */
  protected String currentRpc() {
    return "";
  }

  public final long nextChildKey() {
    return HashRandom.mix(key, CHILD_SALT + childrenStarted++);
  }

  public final long nextChoiceId(ChoiceKind kind) {
    return HashRandom.mix(key, ((long) kind.ordinal() << 32) + choiceCounts[kind.ordinal()]++);
  }

  final long nextRandomId() {
    return HashRandom.mix(key, RANDOM_SALT + randomsDrawn++);
  }
}
