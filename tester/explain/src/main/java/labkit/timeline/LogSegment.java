package labkit.timeline;

/** The log entries {@code first} through {@code last}, all of one term (0 if it is unknown). */
public record LogSegment(int first, int last, int term) {}
