package labkit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.ThreadSentence;
import labkit.report.PageData.Mark;
import labkit.report.PageData.MarkKind;
import labkit.timeline.Timeline;
import org.jspecify.annotations.Nullable;

/** Marks of what is wrong, in the lanes of the servers involved. */
final class ProblemMarks {

  private static final int MORE_LINES = 20;
  private static final int MORE_CHARACTERS = 300;
  private static final int MAX_PER_SERVER = 3;

  private ProblemMarks() {}

  /** What a long text says beyond the line that is shown of it; null if nothing. */
  static @Nullable String more(String text, String shown) {
    String more =
        text.strip()
            .lines()
            .limit(MORE_LINES)
            .map(line -> OneLine.of(line, MORE_CHARACTERS))
            .collect(Collectors.joining("\n"));
    return more.isEmpty() || more.equals(shown.strip()) ? null : more;
  }

  /** The marks of the servers' events and of what is wrong, in order of time. */
  static List<Mark> withThoseOf(PageServers servers, Timeline timeline) {
    List<Mark> marks = new ArrayList<>(servers.marks());
    // Shows warnings, which are found at the end, at the time when the run got stuck.
    long stoppedNanos =
        FirstViolation.deadlock(timeline)
            .map(FirstViolation::nanos)
            .orElse(servers.lastProgressNanos());
    marks.addAll(ofWarnings(timeline, stoppedNanos / 1000));
    FirstViolation.found(timeline)
        .ifPresent(wrong ->
            wrong.servers().stream()
                .filter(server -> server < 0 || timeline.servers().contains(server))
                .map(server -> mark(wrong.nanos() / 1000, server, wrong.what(), wrong.evidence()))
                .forEach(marks::add));
    marks.sort(Comparator.comparingLong(Mark::atMicros));
    return marks;
  }

  /** A mark in the lane of each server that a warning names, with what its thread does. */
  private static List<Mark> ofWarnings(Timeline timeline, long atMicros) {
    List<Mark> marks = new ArrayList<>();
    for (Event.Warned warned : timeline.warnings()) {
      // The sentence only sums up the details, if there are any.
      List<ThreadSentence> sentences =
          warned.details().isEmpty() ? List.of(warned.what()) : warned.details();
      marks.addAll(ofEachServer(sentences, timeline.servers(), atMicros));
    }
    Map<Integer, Integer> counts = new HashMap<>();
    return marks.stream()
        .distinct()
        .filter(mark -> counts.merge(mark.server(), 1, Integer::sum) <= MAX_PER_SERVER)
        .toList();
  }

  /**
   * Marks each sentence in the lane of the first server that it names. A server that never comes
   * first gets the first sentence that names it.
   */
  private static List<Mark> ofEachServer(
      List<ThreadSentence> sentences, List<Integer> servers, long atMicros) {
    List<Mark> marks = new ArrayList<>();
    Set<Integer> marked = new LinkedHashSet<>();
    Map<Integer, ThreadSentence> named = new LinkedHashMap<>();
    for (ThreadSentence sentence : sentences) {
      List<Integer> known = sentence.servers().stream().filter(servers::contains).toList();
      known.forEach(server -> named.putIfAbsent(server, sentence));
      if (!known.isEmpty()) {
        marked.add(known.getFirst());
        marks.add(mark(atMicros, known.getFirst(), sentence));
      }
    }
    named.keySet().removeAll(marked);
    named.forEach((server, sentence) -> marks.add(mark(atMicros, server, sentence)));
    return marks;
  }

  private static Mark mark(long atMicros, int server, ThreadSentence sentence) {
    String text =
        sentence.text(thread ->
            thread.server() == server
                ? thread.name()
                : thread.name() + " of " + LogLine.server(thread.server()));
    return mark(atMicros, server, text, text);
  }

  private static Mark mark(long atMicros, int server, String text, String inFull) {
    String shown = OneLine.of(text);
    return new Mark(atMicros, server, MarkKind.ERROR, shown, "", more(inFull, shown));
  }
}
