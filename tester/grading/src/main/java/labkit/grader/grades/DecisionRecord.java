package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.grader.grades.Facts.Fact;
import org.jspecify.annotations.Nullable;

/**
 * A fact about a row: someone has set its grade, or withdrawn a decision.
 *
 * @param decision null for a withdrawal
 */
public record DecisionRecord(@Nullable DecisionFile decision, List<String> replaces)
    implements Facts.Replacing {

  private static final String KIND = "decision";

  /** Replaces every decision that the row has now. */
  public static void add(Path row, Optional<DecisionFile> decision) throws IOException {
    Facts facts = new Facts(row);
    facts.add(KIND, new DecisionRecord(decision.orElse(null), facts.names(KIND)));
  }

  /** Oldest first. There are several only if people have decided in separate folders. */
  public static List<DecisionRecord> standing(Path row) throws IOException {
    return new Facts(row).standing(KIND, DecisionRecord.class).stream().map(Fact::content).toList();
  }

  public static List<DecisionFile> decisionsIn(List<DecisionRecord> records) {
    return records.stream().flatMap(it -> Optional.ofNullable(it.decision).stream()).toList();
  }

  /** Applies the standing decisions if they agree, and otherwise asks for a review. */
  public static SubmissionResult apply(
      List<DecisionRecord> standing, IntakeFile current, SubmissionResult result) {
    List<DecisionFile> decisions = decisionsIn(standing);
    if (decisions.isEmpty()) {
      return result;
    }
    if (decisions.size() == standing.size()
        && decisions.stream().map(DecisionFile::points).distinct().count() == 1) {
      return decisions.getLast().applyTo(current, result);
    }
    return result.forReview(
        standing.stream()
            .map(it ->
                it.decision == null
                    ? "the points from the tests"
                    : PlainText.formatScore(it.decision.points(), it.decision.maxPoints()))
            .distinct()
            .collect(
                Collectors.joining(
                    " and ", "members of staff have made different decisions: ", "")));
  }
}
