package labkit.grader.grades;

/**
 * The commit that counts as a student's submission. The times are in the deadline's time zone.
 *
 * @param date what the commit itself claims
 * @param firstSeen when the grader first found it in the repository
 * @param deadline including any extension
 */
public record GradedCommit(String id, String date, String firstSeen, String deadline, Basis basis) {

  /** Why this commit counts. */
  public enum Basis {
    /** The grader saw it by the deadline. */
    SEEN_IN_TIME,
    /** The grader first saw it after the deadline, so only its date says that it was on time. */
    DATE_ONLY,
    /** The grader has not looked since the deadline, so a later one may yet count. */
    PROVISIONAL,
    /** Another is dated in time, but was missing when the grader looked after the deadline. */
    LATER_ONE_BACKDATED,
    CHOSEN_BY_STAFF
  }
}
