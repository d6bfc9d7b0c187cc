package labkit.verdict;

/**
 * The run at which an {@link Exploration} has stopped.
 *
 * @param description what had happened in its scenario by then; may be empty
 * @param script the name of the script that repeats only this run
 */
public record FailedScenario(Search.Run run, String description, String script) {}
