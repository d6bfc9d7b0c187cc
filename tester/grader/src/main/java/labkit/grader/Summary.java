package labkit.grader;

import java.util.Locale;
import labkit.grader.marks.PlainText;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.SubmissionResult.Status;

/** Counts submissions by status, and formats a line for each. */
final class Summary {

  private int all;
  private int graded;
  private int others;
  private boolean hasFailed;

  /** Counts more submissions, which are incomplete until they have another result. */
  synchronized void expect(int submissions) {
    all += submissions;
  }

  synchronized void add(SubmissionResult result) {
    if (result.status() == Status.GRADED) {
      graded++;
    } else if (result.status() != Status.INCOMPLETE) {
      others++;
    }
  }

  /** An error has ended the grading, for example because the disk is full. */
  synchronized void fail() {
    hasFailed = true;
  }

  synchronized int status() {
    if (hasFailed || graded + others < all) {
      return GraderCommand.INCOMPLETE;
    }
    return others > 0 ? GraderCommand.SOME_NOT : GraderCommand.ALL_GRADED;
  }

  synchronized String line() {
    return "%d graded; %d refused, not compiled or awaiting review; %d incomplete"
        .formatted(graded, others, all - graded - others);
  }

  /** The line of a submission in the log. */
  static String lineOf(SubmissionResult result) {
    String mark =
        result.points().isPresent()
            ? PlainText.number(result.points().getAsDouble(), 2)
                + " of "
                + PlainText.number(result.of(), 2)
            : "no grade";
    String why = result.why().isEmpty() ? "" : ": " + result.why().getFirst();
    return "%s\t%s\t%s\t%d runs%s"
        .formatted(
            result.id(),
            result.status().name().toLowerCase(Locale.ROOT).replace('_', ' '),
            mark,
            result.cost().runs(),
            why);
  }
}
