package labkit.events;

/** Formats counts with the right singular or plural noun. */
public final class Plurals {

  private Plurals() {}

  /** For example {@code 1 entry} or {@code 3 entries}. */
  public static String of(int number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }

  public static String entries(int number) {
    return of(number, "entry", "entries");
  }

  /** For example {@code once} or {@code 3 times}. */
  public static String times(int number) {
    return switch (number) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> number + " times";
    };
  }
}
