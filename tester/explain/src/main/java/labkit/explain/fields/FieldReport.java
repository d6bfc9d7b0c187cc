package labkit.explain.fields;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.FieldChange;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.execution.RunEvidence;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.timeline.FieldHistory;
import labkit.timeline.RunSummary;
import labkit.verdict.WorkerSetup;
import org.apache.commons.lang3.StringUtils;

/** What the terminal shows for {@code FIELD=}: the changes near the focus, among the restarts. */
public record FieldReport(FieldQuery query, FieldHistory history, FieldFocus focus) {

  private static final int MAX_CHANGES = 8;
  private static final int MIN_CHANGES_PER_NAME = 3;
  private static final int MIN_ASSIGNMENTS_PER_NAME = 2;
  private static final int CHANGES_PER_LATER_CHANGE = 4;
  private static final int MAX_LIFECYCLE_EVENTS = 10;
  private static final int OWNER_WIDTH = 4;
  private static final String INDENT = "    ";
  private static final String ORIGIN_INDENT = " ".repeat(INDENT.length() + LogLine.TIME_WIDTH + 1);

  private record Row(long nanos, long event, int change, List<String> lines) {}

  /** The history if the user asked for it. */
  public static List<String> linesFor(RunEvidence run, WorkerSetup setup, RunSummary summary) {
    EventLog log = run.log().orElse(null);
    if (log == null || setup.simulation() == null || !log.retainsEvents()) {
      return List.of();
    }
    return setup
        .fields()
        .map(query -> new FieldReport(query, FieldHistory.of(log), FieldFocus.of(run, summary)))
        .map(report -> report.lines(summary.replayCommand()))
        .orElse(List.of());
  }

  /** The changes' numbers hold only for the run that {@code replayCommand} repeats. */
  List<String> lines(String replayCommand) {
    List<FieldChange> all = history.numberedChanges();
    SortedSet<FieldChange> shown = new TreeSet<>(Comparator.comparingInt(FieldChange::number));
    List<String> notes = new ArrayList<>();
    // Each name gets its share, so that a busy field does not hide a quiet one.
    for (Selector selector : query.selectors()) {
      List<FieldChange> own = focus.narrow(all.stream().filter(selector::covers).toList());
      int count = Math.max(MIN_CHANGES_PER_NAME, MAX_CHANGES / query.selectors().size());
      List<FieldChange> earlier = own.stream().filter(focus::isAfter).toList();
      int end = Math.max(count, earlier.size() + Math.ceilDiv(count, CHANGES_PER_LATER_CHANGE));
      shown.addAll(last(own.stream().limit(end).toList(), count));
      // Replacing a whole collection matters long after the changes to its elements have begun.
      shown.addAll(
          last(
              earlier.stream().filter(it -> it.kind() == FieldChange.Kind.ASSIGNMENT).toList(),
              MIN_ASSIGNMENTS_PER_NAME));
      if (own.isEmpty() && (history.notes().isEmpty() || !all.isEmpty())) {
        notes.add(whyNoChanges(selector));
      }
    }
    notes.addAll(history.notes());
    List<String> lines = new ArrayList<>();
    if (!shown.isEmpty()) {
      lines.add(INDENT + heading(shown.size(), all.getLast().number()));
      List<Row> rows = new ArrayList<>(lifecycleRows(shown));
      shown.forEach(change -> rows.add(rowOf(change)));
      if (focus.hasMoment()) {
        String marker =
            INDENT + LogLine.time(focus.nanos()) + " ---- the moment that the report blames";
        rows.add(new Row(focus.nanos(), focus.event(), 0, List.of(marker)));
      }
      rows.sort(
          Comparator.comparingLong(Row::nanos)
              .thenComparingLong(Row::event)
              .thenComparingInt(Row::change));
      rows.forEach(row -> lines.addAll(row.lines));
    }
    notes.forEach(note -> lines.add(INDENT + "note: " + note));
    if (!shown.isEmpty() && query.stop() == null) {
      int stop = focus.closest(List.copyOf(shown)).number();
      lines.add(INDENT + "debug: " + replayCommand + " DEBUG=1 STOP=" + stop);
    }
    return lines;
  }

  private String heading(int shown, int total) {
    return "history of FIELD="
        + query.names()
        + (shown == total
            ? ":"
            : String.format(
                Locale.ROOT, " (%d of %,d changes; more in the .log file):", shown, total));
  }

  private String whyNoChanges(Selector selector) {
    Integer server = selector.server();
    return server == null || history.lifecycle().stream().anyMatch(it -> serverOf(it) == server)
        ? "no change was recorded for FIELD=" + selector
        : "this run has no server S" + server;
  }

  private Row rowOf(FieldChange change) {
    String first = line(change.nanos(), change.owner(), history.describe(change));
    return new Row(
        change.nanos(),
        change.afterEvent(),
        change.number(),
        List.of(first, ORIGIN_INDENT + change.origin()));
  }

  /** Each server's stops and restarts, from the restart that precedes its first change shown. */
  private List<Row> lifecycleRows(SortedSet<FieldChange> shown) {
    Map<Caller, Long> firstChanges = new HashMap<>();
    shown.forEach(change -> firstChanges.putIfAbsent(change.owner(), change.afterEvent()));
    long endNanos = Math.max(focus.nanos(), shown.last().nanos());
    List<Row> rows = new ArrayList<>();
    firstChanges.forEach((server, firstChange) -> {
      List<RecordedEvent> own =
          history.lifecycle().stream()
              .filter(it -> Caller.server(serverOf(it)).equals(server))
              .filter(it -> it.nanos() <= endNanos)
              .toList();
      long earlier = own.stream().filter(it -> it.number() <= firstChange).count();
      for (RecordedEvent entry : own.stream().skip(Math.max(1, earlier - 1)).toList()) {
        String text =
            switch (entry.event()) {
              case Event.Started _ -> "restarts";
              case Event.Crashed _ -> "crashes";
              default -> "exits";
            };
        rows.add(
            new Row(entry.nanos(), entry.number(), 0, List.of(line(entry.nanos(), server, text))));
      }
    });
    rows.sort(Comparator.comparingLong(Row::event));
    if (rows.size() > MAX_LIFECYCLE_EVENTS + 1) {
      List<Row> omitted = rows.subList(0, rows.size() - MAX_LIFECYCLE_EVENTS);
      String text = "(the next %d crashes and restarts are not shown)".formatted(omitted.size());
      Row first = omitted.getFirst();
      Row summary = new Row(first.nanos, first.event, 0, List.of(ORIGIN_INDENT + text));
      omitted.clear();
      rows.addFirst(summary);
    }
    return rows;
  }

  private static int serverOf(RecordedEvent entry) {
    return entry.event().laneServer().orElseThrow();
  }

  private static String line(long nanos, Caller owner, String text) {
    return INDENT
        + LogLine.time(nanos)
        + " "
        + StringUtils.rightPad(owner.toString(), OWNER_WIDTH)
        + " "
        + text;
  }

  private static <T> List<T> last(List<T> list, int count) {
    return list.subList(Math.max(0, list.size() - count), list.size());
  }
}
