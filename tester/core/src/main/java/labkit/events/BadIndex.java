package labkit.events;

import java.util.Optional;
import java.util.regex.Pattern;

/** The failed lookup in a list or array that caused an exception. */
public sealed interface BadIndex {

  int UNKNOWN_LENGTH = -1;

  record OutOfBounds(int position, int length, boolean isInArray) implements BadIndex {}

  /** A {@code subList} whose start is past its end. */
  record ReversedRange() implements BadIndex {}

  /** The JDK's exceptions have no fields for these numbers, so they come from the message. */
  static Optional<BadIndex> of(Throwable thrown) {
    String text = thrown.toString().lines().findFirst().orElse("");
    if (text.matches(".*fromIndex\\(\\d+\\) > toIndex\\(\\d+\\).*")) {
      return Optional.of(new ReversedRange());
    }
    // Go by the class's name, because an exception from another process is only a copy.
    if (!text.contains(IndexOutOfBoundsException.class.getSimpleName())
        || text.startsWith(StringIndexOutOfBoundsException.class.getName())) {
      return Optional.empty();
    }
    boolean isInArray = text.startsWith(ArrayIndexOutOfBoundsException.class.getName());
    int length = numberAfter("(?:length|Size:?) ", text).orElse(UNKNOWN_LENGTH);
    return numberAfter("(?:Index:?|index) ?=? ?", text)
        .map(position -> new OutOfBounds(position, length, isInArray));
  }

  /** Clamps, because a message from the solution may hold a number that overflows an int. */
  private static Optional<Integer> numberAfter(String regex, String text) {
    return Pattern.compile(regex + "(-?\\d+)")
        .matcher(text)
        .results()
        .findFirst()
        .map(it -> (int) Double.parseDouble(it.group(1)));
  }
}
