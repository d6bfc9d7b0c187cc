package labkit.timeline;

/**
 * The log entries from index {@code first} through {@code last}, which all have the same term.
 *
 * @param term 0 if it is unknown
 */
public record LogSegment(int first, int last, int term) {}
