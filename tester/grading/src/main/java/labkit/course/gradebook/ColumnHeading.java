package labkit.course.gradebook;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A roster's heading, split into the assignment's title and what it says about the grades.
 *
 * @param scale the points for full credit, or else whatever hints at another scale, such as {@code
 *     (Letter)}; empty if the heading is only a title
 * @param isFromLms whether an LMS identifies an assignment by this heading
 */
record ColumnHeading(String title, String scale, boolean isFromLms) {

  private static final String NUMBER = "(\\d[\\d.,]*)";
  private static final String POINTS = "(?:points?|pts\\.?|marks)";

  private static final List<Pattern> LMS_HEADINGS =
      List.of(
          // Blackboard, in any language: Lab 2 [Total Pts: 50 Score] |130077
          compile("(.*?) ?(\\[[^\\[\\]]*\\])? ?\\| ?\\d+"),
          compile("(.*?) ?(\\[Total Pts:[^\\]]*\\])"),
          // Brightspace: Lab 2 Points Grade <Numeric MaxPoints:50 Weight:10>
          compile("(.*?) (Scheme Symbol(?: <[^<>]+>)?)"),
          compile("(.*?)(?: (?:Points |Text )?Grade)? (<[^<>]+>)"),
          // Moodle's gradebook: Assignment: Lab 2 (Real)
          compile("(?:Assignment|Quiz): (.*) (\\((?:Real|Percentage|Letter)\\))"));

  private static final String HINT = "(?:\\d|%|real|percent|letter)";

  /** Lab 2 (50 pts), Lab 2 [50], Lab 2 /50, Lab 2 out of 50, Lab 2 % */
  private static final Pattern OWN_HEADING =
      compile(
          "(.+?) ?([(\\[](?=[^()\\[\\]]*%s)[^()\\[\\]]*[)\\]]|(?:(?<!\\d)/ ?|out of )%s|%%)"
              .formatted(HINT, NUMBER));

  /** Each has the points as its only group. A calculated or letter grade matches none. */
  private static final List<Pattern> MAXIMUMS =
      List.of(
          compile("\\[[^:\\d]+: ?%s(?: (?:Score|Punktzahl))?\\]".formatted(NUMBER)),
          compile("<Numeric (?:.* )?Max ?Points: ?%s(?: .*)?>".formatted(NUMBER)),
          compile("\\[%s\\]".formatted(NUMBER)),
          compile("[(\\[]%s ?%s[)\\]]".formatted(NUMBER, POINTS)),
          compile(
              "[(\\[]?(?:/|out of|max(?:imum|\\.)?(?: %2$s)?:?) ?%1$s(?: ?%2$s)?[)\\]]?"
                  .formatted(NUMBER, POINTS)));

  private static final Pattern PERCENT = compile("[(\\[]?%[)\\]]?");

  private static Pattern compile(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  static ColumnHeading parse(String heading) {
    for (Pattern pattern : LMS_HEADINGS) {
      Matcher lms = pattern.matcher(heading);
      if (lms.matches()) {
        String note = lms.group(2) == null ? heading.substring(lms.end(1)).strip() : lms.group(2);
        return new ColumnHeading(lms.group(1), scaleIn(note), /* isFromLms= */ true);
      }
    }
    Matcher own = OWN_HEADING.matcher(heading);
    return own.matches()
        ? new ColumnHeading(own.group(1), scaleIn(own.group(2)), /* isFromLms= */ false)
        : new ColumnHeading(heading, "", /* isFromLms= */ false);
  }

  private static String scaleIn(String note) {
    return MAXIMUMS.stream()
        .map(pattern -> pattern.matcher(note))
        .filter(Matcher::matches)
        .map(maximum -> maximum.group(1))
        .findFirst()
        .orElse(PERCENT.matcher(note).matches() ? "100" : note);
  }

  /** Ignores case, spaces, hyphens and underscores. */
  boolean hasTitle(String wanted) {
    return simplify(title).equals(simplify(wanted));
  }

  /** A longer title, such as "Lab 4: Quiz", may be another assignment's. */
  static boolean isNamedAfter(String title, String assignment) {
    return simplify(title).equals(simplify(assignment));
  }

  boolean statesPoints() {
    return GradeColumn.parse(scale).isPresent();
  }

  private static String simplify(String title) {
    return title.replaceAll("[ _]|(?<!\\d)-", "").toLowerCase(Locale.ROOT);
  }
}
