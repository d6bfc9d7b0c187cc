package labkit.course;

import java.util.Locale;
import labkit.events.Plurals;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import org.apache.commons.lang3.StringUtils;

/** Counts submissions by status, and formats the lines that report them. */
final class GradingSummary {

  private int total;
  private int graded;
  private int needingAttention; // rejected, not compiled or awaiting the instructor's review
  private boolean isAborted;

  /** Changes the total. Any new submissions count as incomplete until their results are added. */
  synchronized void expect(int submissions) {
    total += submissions;
  }

  synchronized void add(SubmissionResult result) {
    if (result.status() == Status.GRADED) {
      graded++;
    } else if (result.status() != Status.INCOMPLETE) {
      needingAttention++;
    }
  }

  /** Records that an error, such as a full disk, stopped grading. */
  synchronized void markAborted() {
    isAborted = true;
  }

  synchronized boolean isAborted() {
    return isAborted;
  }

  synchronized int exitStatus() {
    if (isAborted || graded + needingAttention < total) {
      return GraderCommand.EXIT_INCOMPLETE;
    }
    return needingAttention > 0 ? GraderCommand.EXIT_PARTIALLY_GRADED : GraderCommand.EXIT_OK;
  }

  synchronized String totalsLine() {
    return "%d graded; %d refused, not compiled or awaiting review; %d incomplete"
        .formatted(graded, needingAttention, total - graded - needingAttention);
  }

  static String lineFor(SubmissionResult result) {
    String grade = StringUtils.defaultIfEmpty(result.score(), "no grade");
    String why = result.why().isEmpty() ? "" : ": " + result.why().getFirst();
    return "%s\t%s\t%s\t%s%s"
        .formatted(
            result.id(),
            result.status().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            grade,
            Plurals.of(result.cost().runs(), "run", "runs"),
            why);
  }
}
