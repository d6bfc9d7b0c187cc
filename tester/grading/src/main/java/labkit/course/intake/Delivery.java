package labkit.course.intake;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import labkit.course.uploads.Sender;
import labkit.course.uploads.StoredUpload;
import labkit.course.uploads.SubmissionNames;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Facts.Fact;
import labkit.grader.grades.Plan;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Lms;
import org.jspecify.annotations.Nullable;

/**
 * A fact about a row: what one batch held for its student.
 *
 * @param assignment the plan's name
 * @param batch the absolute path of the folder or zip
 * @param replaces null unless the instructor has said that only this batch counts
 */
public record Delivery(
    String assignment,
    String batch,
    Sender sender,
    List<StoredUpload> uploads,
    @Nullable List<String> replaces)
    implements Facts.Replacing {

  static final String KIND = "upload";

  /** The deliveries that count, oldest first. */
  static List<Fact<Delivery>> standing(Facts facts, Plan plan) throws IOException {
    return facts.standing(KIND, Delivery.class).stream()
        .filter(fact -> fact.content().assignment.equals(plan.name()))
        .toList();
  }

  /** Whether this says nothing new after the other. */
  boolean repeats(Delivery other) {
    return batch.equals(other.batch)
        && sender.equals(other.sender)
        && uploads.size() == other.uploads.size()
        && IntStream.range(0, uploads.size())
            .allMatch(i -> uploads.get(i).repeats(other.uploads.get(i)));
  }

  /** Whether this is the student's ID, or one that may have been taken from a file's name. */
  boolean mayBeFrom(String id) {
    return id.equals(sender.id())
        || uploads.stream()
            .map(StoredUpload::summary)
            .filter(upload -> upload.timing().lms() != Lms.NONE)
            .anyMatch(upload -> SubmissionNames.occursIn(id, FileNames.lastPart(upload.name())));
  }
}
