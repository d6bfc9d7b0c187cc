package labkit.report;

/**
 * A script with the faults and requests of a run.
 *
 * @param run the command that runs it
 * @param play the command that opens it in the playground
 */
public record ReproScript(String text, String run, String play) {}
