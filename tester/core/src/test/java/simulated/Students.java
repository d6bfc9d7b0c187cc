package simulated;

/** Code that is taken for a student's, in which something happens. */
public final class Students {

  private Students() {}

  /** Does it. */
  public static void save(Runnable saving) {
    saving.run();
  }

  /** Has it done by another method. */
  public static void persist(Runnable saving) {
    save(saving);
  }
}
