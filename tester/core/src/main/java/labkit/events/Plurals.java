package labkit.events;

/** Formats counts with the right singular or plural noun. */
public final class Plurals {

  private Plurals() {}

  public static String of(int number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }

  public static String entries(int number) {
    return of(number, "entry", "entries");
  }

  public static String times(int number) {
    return switch (number) {
      case 1 -> "once";
      case 2 -> "twice";
      default -> number + " times";
    };
  }
}
