package labkit.verdict;

/**
 * The run at which an {@link Exploration} has stopped.
 *
 * @param description what had happened in its scenario by then; may be empty
 * @param replay the command that repeats only this run
 */
public record FailedScenario(Search.Run run, String description, String replay) {}
