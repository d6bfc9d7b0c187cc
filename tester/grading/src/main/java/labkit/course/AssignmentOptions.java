package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import labkit.grader.Assignment;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which assignment a command is about. */
final class AssignmentOptions {
  static final String HELP_PLAN =
      "The assignment's name, or its plan's file; needed only if you have several (make: PLAN).";

  @Option(names = "--plan", paramLabel = "PLAN", description = HELP_PLAN)
  private @Nullable String plan;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = {
        "The secret key for the hidden seeds, created for a new assignment;",
        "default: the plan's file name plus .key (make: KEY)."
      })
  private @Nullable Path key;

  /** {@code out} is null for the assignment's usual results folder. */
  Assignment find(@Nullable Path out) throws IOException {
    return MakeVariables.assignments().find(plan, key, out);
  }

  /** For a command that needs the plan and key, but stores no grade. */
  Assignment findWithoutResults() throws IOException {
    return MakeVariables.assignments().findWithoutResults(plan, key);
  }
}
