package labkit.grader.gradebook;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.grader.gradebook.Sheet.Row;
import org.apache.commons.lang3.StringUtils;

/** The names in a sheet. A name can rule out a match, but never makes one. */
record StudentNames(List<Integer> columns) {

  private static final Pattern HEADING =
      Pattern.compile("(?i)student|((student|full|first|last|given|family|sur)[ _]?)?name");
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  static StudentNames in(Sheet sheet) {
    return new StudentNames(sheet.columns(HEADING.asMatchPredicate()));
  }

  /** Empty if the sheet has no names. */
  String of(Row student) {
    return columns.stream().map(student::get).collect(Collectors.joining(" ")).strip();
  }

  /** Whether two names could be one person's, before and after a name change. */
  static boolean areCompatible(String one, String other) {
    return !Collections.disjoint(words(one), words(other));
  }

  private static List<String> words(String name) {
    String plain = StringUtils.stripAccents(name).toLowerCase(Locale.ROOT);
    return WORD.matcher(plain).results().map(MatchResult::group).toList();
  }
}
