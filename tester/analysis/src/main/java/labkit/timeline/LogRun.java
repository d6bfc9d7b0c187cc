package labkit.timeline;

/**
 * Consecutive log entries from the same term.
 *
 * @param term 0 if it is unknown
 */
public record LogRun(int first, int last, int term) {}
