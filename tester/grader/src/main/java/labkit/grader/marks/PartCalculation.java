package labkit.grader.marks;

import java.util.ArrayList;
import java.util.List;

/**
 * How a part's points are computed from the tests that count.
 *
 * @param earned what the tests earn, of {@code most}
 * @param floor what they earn without this part
 * @param of the maximum of the part's points
 * @param left the share that failed runs leave
 */
record PartCalculation(double earned, double most, double floor, double of, double left) {

  /** With no floors and no excluded tests, the part's points are the sum of its tests'. */
  private boolean isSum() {
    return floor == 0 && most == of;
  }

  double points() {
    double share = isSum() ? earned : (earned - floor) / (most - floor) * of;
    return earned <= floor ? 0 : Math.min(Marks.rounded(share * left), of);
  }

  List<String> inWords(String part) {
    List<String> words = new ArrayList<>();
    words.add(
        "The tests that count in this part earned %s of %s points."
            .formatted(text(earned), text(most)));
    if (floor > 0) {
      String without = "Even a solution that skips %s would earn %s".formatted(part, text(floor));
      words.add(
          earned <= floor
              ? without + ", and only points above that count."
              : "%s, so that much is subtracted from both numbers, leaving %s of %s."
                  .formatted(without, text(earned - floor), text(most - floor)));
    }
    if (earned <= floor) {
      return words;
    }
    String product =
        isSum()
            ? text(earned)
            : "%s / %s × %s".formatted(text(earned - floor), text(most - floor), text(of));
    if (left < 1) {
      words.add(
          "Because at least one run failed, the score is reduced by %s%%."
              .formatted(text(100 * (1 - left))));
      product += " × " + text(left);
    }
    words.add("The score for %s is %s = %s points.".formatted(part, product, text(points())));
    return words;
  }

  private static String text(double number) {
    return PlainText.number(number, 2);
  }
}
