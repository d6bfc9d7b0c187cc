package labkit.grader.grades;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes the points for a part of a lab, such as 4A, and explains the arithmetic.
 *
 * @param earned the points earned, out of {@code possible}, on the tests that are scored
 * @param floor the points that those tests would earn even if the part were unimplemented
 * @param maxPoints what the whole part is worth
 * @param multiplier the penalty factor for failed runs; 1 if there is no penalty
 */
record PartCalculation(
    double earned, double possible, double floor, double maxPoints, double multiplier) {

  /** If there is no floor and every test counts, the part's points are the sum over its tests. */
  private boolean isSum() {
    return floor == 0 && possible == maxPoints;
  }

  double points() {
    double unpenalized = isSum() ? earned : (earned - floor) / (possible - floor) * maxPoints;
    return earned <= floor ? 0 : Math.min(Scorer.rounded(unpenalized * multiplier), maxPoints);
  }

  List<String> explain(String part) {
    if (possible <= floor) {
      return List.of(
          "No solution can earn points in %s, because its scored tests also pass if that part is skipped. Please tell the course staff."
              .formatted(part));
    }
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "You earned %s of %s points on this part's scored tests."
            .formatted(format(earned), format(possible)));
    if (floor > 0) {
      String floorSentence =
          "Even a solution that skips %s would earn %s".formatted(part, format(floor));
      sentences.add(
          earned <= floor
              ? floorSentence + ", and you need more than that to get credit, so your score is 0."
              : "%s, so those points are subtracted, leaving %s out of %s."
                  .formatted(floorSentence, format(earned - floor), format(possible - floor)));
    }
    if (earned <= floor) {
      return sentences;
    }
    String formula =
        isSum()
            ? format(earned)
            : "%s / %s × %s"
                .formatted(format(earned - floor), format(possible - floor), format(maxPoints));
    if (multiplier < 1) {
      sentences.add(
          "Because at least one run failed, the score is reduced by %s%%."
              .formatted(format(100 * (1 - multiplier))));
      formula += " × " + format(multiplier);
    }
    sentences.add("The score for %s is %s = %s points.".formatted(part, formula, format(points())));
    return sentences;
  }

  private static String format(double number) {
    return PlainText.formatNumber(number, 2);
  }
}
