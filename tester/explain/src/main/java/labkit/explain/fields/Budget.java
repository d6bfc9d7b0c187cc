package labkit.explain.fields;

/**
 * Limits the recorder's work, so that a run ends promptly even if it changes a field in a busy
 * loop. It counts steps rather than time, so that every replay stops recording at the same point.
 */
final class Budget {

  // Costs in steps. A step is about as much work as comparing two references.
  static final int PER_HOOK = 50;
  static final int PER_CHANGE = 2_000;
  private static final int PER_COPY = 20;
  private static final long MAX_STEPS = 1_000_000_000;

  /** About 64 MB. */
  private static final int MAX_MIRRORS = 1_000_000;

  static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ExceededException(String reason) {
      super(reason);
    }
  }

  private long steps;
  private int mirrors;

  void spend(int moreSteps) {
    steps += moreSteps;
    if (steps > MAX_STEPS) {
      throw new ExceededException("the fields are used too often");
    }
  }

  void addMirror() {
    spend(PER_COPY);
    if (++mirrors > MAX_MIRRORS) {
      throw new ExceededException("the fields hold more than a million values");
    }
  }

  void removeMirror() {
    mirrors--;
  }
}
