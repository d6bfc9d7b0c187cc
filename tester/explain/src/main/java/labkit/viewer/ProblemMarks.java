package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.report.Cause;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Mark;
import labkit.viewer.PageData.MarkKind;
import org.jspecify.annotations.Nullable;

/** Creates error marks (icons in the servers' timeline rows) for violations and warnings. */
final class ProblemMarks {

  private static final int MAX_DETAIL_LINES = 20;
  private static final int MAX_DETAIL_LENGTH = 300;
  private static final int MAX_PER_SERVER = 3;

  private ProblemMarks() {}

  /** The text, truncated; null if it adds nothing to the line that is shown. */
  static @Nullable String extraDetails(String text, String shown) {
    String details =
        text.strip()
            .lines()
            .limit(MAX_DETAIL_LINES)
            .map(line -> OneLine.of(line, MAX_DETAIL_LENGTH))
            .collect(Collectors.joining("\n"));
    return details.isEmpty() || details.equals(shown.strip()) ? null : details;
  }

  /** The servers' own marks plus the error marks, in chronological order. */
  static List<Mark> allMarks(PageServers servers, Timeline timeline) {
    List<Mark> marks = new ArrayList<>(servers.marks());
    // Warnings are found at the end of a run, so show them at the time when it got stuck.
    long stuckNanos =
        Cause.deadlock(timeline).map(Cause::nanos).orElseGet(timeline::lastProgressNanos);
    marks.addAll(warningMarks(timeline, stuckNanos / 1000));
    timeline.topViolation().ifPresent(it -> marks.addAll(violationMarks(timeline, it)));
    marks.sort(Comparator.comparingLong(Mark::atMicros));
    return marks;
  }

  /** Turns the warnings, which say what threads are doing, into marks on the servers they name. */
  private static List<Mark> warningMarks(Timeline timeline, long atMicros) {
    Map<Integer, Integer> counts = new HashMap<>();
    return timeline.warnings().stream()
        .flatMap(it -> sentenceMarks(Cause.sentencesOf(it), timeline.servers(), atMicros).stream())
        .distinct()
        .filter(mark -> counts.merge(mark.server(), 1, Integer::sum) <= MAX_PER_SERVER)
        .toList();
  }

  /**
   * Puts each sentence in the row of the first server that it mentions. A server that is still
   * unmarked then gets the first sentence that mentions it at all.
   */
  private static List<Mark> sentenceMarks(
      List<ThreadSentence> sentences, List<Integer> servers, long atMicros) {
    List<Mark> marks = new ArrayList<>();
    Map<Integer, ThreadSentence> firstMentions = new LinkedHashMap<>();
    for (ThreadSentence sentence : sentences) {
      List<Integer> mentioned = sentence.servers().stream().filter(servers::contains).toList();
      mentioned.forEach(server -> firstMentions.putIfAbsent(server, sentence));
      if (!mentioned.isEmpty()) {
        marks.add(mark(atMicros, mentioned.getFirst(), sentence));
      }
    }
    marks.forEach(mark -> firstMentions.remove(mark.server()));
    firstMentions.forEach((server, sentence) -> marks.add(mark(atMicros, server, sentence)));
    return marks;
  }

  private static Mark mark(long atMicros, int server, ThreadSentence sentence) {
    String text =
        sentence.text(thread ->
            thread.server() == server
                ? thread.name()
                : thread.name() + " of " + LogLine.server(thread.server()));
    String shown = OneLine.of(text);
    return new Mark(atMicros, server, MarkKind.ERROR, shown, "", extraDetails(text, shown), null);
  }

  private static List<Mark> violationMarks(Timeline timeline, Violation violation) {
    String shown = OneLine.of(violation.isSure() ? violation.headline() : violation.title());
    String details = extraDetails(violation.evidence(), shown);
    long atMicros = violation.sinceNanos() / 1000;
    Integer shard = violation.kind().isAboutSharding() ? violation.shard() : null;
    return Cause.of(timeline, violation).culprits().stream()
        .filter(id -> id < 0 || timeline.servers().contains(id)) // -1 is the test's row
        .map(id -> new Mark(atMicros, id, MarkKind.ERROR, shown, /* code= */ "", details, shard))
        .toList();
  }
}
