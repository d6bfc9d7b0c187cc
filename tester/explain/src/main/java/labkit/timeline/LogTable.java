package labkit.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The inferred logs of a run. A log is a linked list of segments, so that thousands of states can
 * share their common prefixes. Its ID is that of its last segment, and equal logs have equal IDs.
 */
public final class LogTable {

  /** The ID of an empty log. */
  public static final int EMPTY = -1;

  /**
   * The entries {@code first} through {@code last}, all of one term.
   *
   * @param term 0 if it is unknown
   * @param previous the ID of the log before these entries
   */
  public record Segment(int first, int last, int term, int previous) {}

  private final List<Segment> segments = new ArrayList<>();
  private final Map<Segment, Integer> ids = new HashMap<>();

  /** Returns the ID of the log that ends with this segment, cut or extended to {@code last}. */
  int add(Segment open, int last) {
    Segment segment = new Segment(open.first, last, open.term, open.previous);
    if (ids.putIfAbsent(segment, segments.size()) == null) {
      segments.add(segment);
    }
    return ids.getOrDefault(segment, EMPTY);
  }

  public Segment lastSegment(int log) {
    return segments.get(log);
  }

  /** A log's segments, from last to first. */
  public Stream<Segment> segments(int log) {
    return Stream.iterate(log, id -> id != EMPTY, id -> lastSegment(id).previous)
        .map(this::lastSegment);
  }
}
