package labkit.course;

import labkit.UsageException;
import labkit.course.reports.Visibility;
import picocli.CommandLine.Option;

/** The {@code --visibility} option of the commands that export to Gradescope. */
final class VisibilityOption {

  @Option(
      names = "--visibility",
      paramLabel = "WHEN",
      description = {
        "When Gradescope shows students their results; default: ${DEFAULT-VALUE}.",
        "One of ${COMPLETION-CANDIDATES}."
      })
  private Visibility visibility = Visibility.VISIBLE;

  /** Refuses to export results that the instructor wants hidden in a format that shows them. */
  Visibility get(boolean isForGradescope) {
    if (!isForGradescope && visibility != Visibility.VISIBLE) {
      throw new UsageException("--visibility applies only to gradescope");
    }
    return visibility;
  }
}
