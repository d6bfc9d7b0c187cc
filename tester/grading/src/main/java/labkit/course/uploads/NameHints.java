package labkit.course.uploads;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;

/** Guesses from a name's words whether it stands for a person, a group, a batch or coursework. */
public final class NameHints {

  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  private static final String COURSEWORK =
      "labs?|hw|homework|assignment|project|solution|submission|handout|src|main|java|code"
          + "|raft|rsm|kvsrv|kvraft|shardkv|mapreduce|mr|production|cs|course|sec|part";

  private static final String REVISION =
      "final|fix(?:ed)?|new|old|latest|updated?|corrected|revised|backup|copy|draft|version|v|attempt|try";

  private static final Pattern COURSEWORK_WORD = Pattern.compile("(?:" + COURSEWORK + ")++");

  /** A word for coursework or a revision with its number, a date, or a duplicate's suffix. */
  private static final Pattern IMPERSONAL =
      Pattern.compile(
          "(?<!\\p{L})(?:(?:%s|%s)(?:[-_ .]?\\d{1,2}[a-d]?(?![\\d\\p{L}])|\\d(?=\\p{L}))*+)++(?!\\p{L})"
                  .formatted(COURSEWORK, REVISION)
              + "|20\\d\\d-\\d\\d-\\d\\d|\\(\\d+\\)|6\\.?(?:5840|824)");

  private static final Pattern BATCH_WORD =
      Pattern.compile(
          "late|extensions?|regrades?|resubmissions?|submissions|gradebook|export|batch|section");

  private static final Pattern FILLER_WORD =
      Pattern.compile(COURSEWORK + "|work|students|uploads|.");

  private static final Pattern GROUP_WORD =
      Pattern.compile(
          "\\p{L}*(?:groupe?|grupp[aeo]?|grup[ao]|groep|team|[eé]quip[eo]|skupina|ryhmä|группа)"
              + "|pair|\\p{L}*(?:[组組]|グループ|그룹)\\p{L}*");

  /** What Moodle calls every student during anonymous grading. */
  private static final Pattern ANONYMOUS =
      Pattern.compile(
          "(?iu)(?:part[ie]cipant|teilnehme|deelnemer|delta[gk]|osallistuja|uczestnik|участник"
              + "|参与者|参加者|參與者|참여자)\\S*");

  private NameHints() {}

  /** The part that could identify a student: {@code ada} in {@code lab2-ada-final.zip}. */
  public static String personalPart(String name) {
    String stem = ArchiveFormat.withoutSuffix(name).toLowerCase(Locale.ROOT);
    return IMPERSONAL.matcher(stem).replaceAll("").replaceAll("[^\\p{L}\\d]", "");
  }

  /** As in {@code lab2} or {@code final (1)}. */
  public static boolean isImpersonal(String name) {
    return personalPart(name).isEmpty();
  }

  /** As in {@code late} or {@code section 2}, but not {@code ada-late}. */
  public static boolean isBatch(String name) {
    return words(name).stream()
        .filter(COURSEWORK_WORD.asMatchPredicate().negate())
        .findFirst()
        .filter(BATCH_WORD.asMatchPredicate())
        .isPresent();
  }

  /** Also rules out a name such as {@code Late, John}. */
  public static boolean isOnlyBatch(String name) {
    return isBatch(name)
        && words(ArchiveFormat.withoutSuffix(name)).stream()
            .allMatch(BATCH_WORD.asMatchPredicate().or(FILLER_WORD.asMatchPredicate()));
  }

  /** Unlike the other kinds of batch, two sections have different students. */
  static boolean isSection(String name) {
    return isOnlyBatch(name) && words(name).contains("section");
  }

  public static boolean isGroup(String name) {
    return words(name).stream().anyMatch(GROUP_WORD.asMatchPredicate());
  }

  /**
   * Whether two names with the same Moodle number may be one student's, before and after a name
   * change or the end of anonymous grading. Moodle numbers groups and participants independently,
   * and its file names do not say which kind a number is.
   */
  public static boolean mayBeSameStudent(String one, String other) {
    return one.equals(other)
        || !Collections.disjoint(words(one), words(other))
        || (ANONYMOUS.matcher(one).matches() && mayBeFullName(other))
        || (ANONYMOUS.matcher(other).matches() && mayBeFullName(one));
  }

  private static boolean mayBeFullName(String name) {
    return words(name).size() > 1 || !FileNames.isAscii(name);
  }

  private static List<String> words(String name) {
    return WORD.matcher(name.toLowerCase(Locale.ROOT)).results().map(MatchResult::group).toList();
  }
}
