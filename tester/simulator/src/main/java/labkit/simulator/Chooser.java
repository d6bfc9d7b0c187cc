package labkit.simulator;

/**
 * A thread or a host that makes choices. Its key is the same in all runs of all seeds, whatever
 * others do: that of a thread is made of its parent's key and how many threads the parent has
 * started before, that of a host of its name.
 */
public abstract class Chooser {

  private static final long CHILD = 1L << 40;
  private static final long NUMBER = 2L << 40;
  private static final int KINDS = ChoiceKind.values().length;

  private final long key;
  private final int[] counts = new int[KINDS];
  private long numbers;
  private long children;

  Chooser(long key) {
    this.key = key;
  }

  /** Its name in reports, with its server's number. */
  public abstract String nameForUsers();

  /** File and line where the thread makes a choice; empty if it is none. */
  String placeOfChoice() {
    return "";
  }

  /** The message that the thread serves or has sent; empty if there is none. */
  String message() {
    return "";
  }

  /** The key of the next thread that this one starts. */
  final long childKey() {
    return HashRandom.mix(key, CHILD + children++);
  }

  /** The identity of its next choice of a kind. */
  final long next(ChoiceKind kind) {
    return HashRandom.mix(key, ((long) kind.ordinal() << 32) + counts[kind.ordinal()]++);
  }

  /** The identity of the next random number that its code draws. */
  final long nextNumber() {
    return HashRandom.mix(key, NUMBER + numbers++);
  }
}
