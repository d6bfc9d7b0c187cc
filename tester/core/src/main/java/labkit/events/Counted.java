package labkit.events;

/** Numbers in sentences, with the right form of what is counted. */
public final class Counted {

  private Counted() {}

  /** For example {@code 1 entry} or {@code 3 entries}. */
  public static String of(int number, String one, String more) {
    return number + " " + (number == 1 ? one : more);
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
