package labkit.events;

import java.util.List;

/** Formats counts with the right singular or plural noun. */
public final class Plurals {

  private Plurals() {}

  public static String of(int number, String singular, String plural) {
    return number + " " + (number == 1 ? singular : plural);
  }

  /** Such as {@code 3A, 3B and 3C}. */
  public static String list(List<?> items) {
    List<String> words = items.stream().map(String::valueOf).toList();
    return words.size() < 2
        ? String.join("", words)
        : String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
  }

  /** Such as {@code a, b and 3 more}. */
  public static String abbreviate(List<String> names, int maxListed) {
    String listed = String.join(", ", names.subList(0, Math.min(names.size(), maxListed)));
    return names.size() > maxListed
        ? listed + " and " + (names.size() - maxListed) + " more"
        : listed;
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
