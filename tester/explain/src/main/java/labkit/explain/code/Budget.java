package labkit.explain.code;

/**
 * Limits the work for {@code FIELD=}, so that a run ends promptly even if it changes a field in a
 * busy loop. It counts comparisons rather than time, so every replay stops at the same point.
 */
final class Budget {

  // Costs, in comparisons of two references.
  static final int PER_READ = 50;
  static final int PER_CHANGE = 6_000;
  private static final int PER_VALUE = 50;
  private static final long MAX_COST = 3_000_000_000L;

  /** About 64 MB. */
  static final int MAX_VALUES = 1_000_000;

  static final class ExceededException extends RuntimeException {

    ExceededException(String reason) {
      super(reason);
    }
  }

  private long cost;
  private int values;

  void spend(long more) {
    cost += more;
    if (cost > MAX_COST) {
      throw new ExceededException("the fields are used too often");
    }
  }

  /** Counts the values that the selected fields hold. */
  void replaceValues(int removed, int added) {
    spend((long) PER_VALUE * added);
    values += added - removed;
    if (values > MAX_VALUES) {
      throw new ExceededException("the fields hold more than a million values");
    }
  }
}
