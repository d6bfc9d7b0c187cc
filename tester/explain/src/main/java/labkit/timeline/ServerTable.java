package labkit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.index.Lifetime;
import org.apache.commons.lang3.StringUtils;

/**
 * Formats the servers' state at a test's failure as a table:
 *
 * <pre>
 * server  role      term  votedFor  log      commit  applied
 * S0      leader    7     S0        [1..14]  11      11
 * S1      follower  7     S0        [1..12]  10      10       was told that 11 is committed
 * S2      down      6     S1        [1..9]   9       9
 * </pre>
 *
 * <p>A {@code -} means unknown. The table shows what the recorded events revealed, not what is in
 * the servers' memory. Removed groups are omitted, and so is a column that no server has.
 */
public final class ServerTable {
  private record Column(String heading, List<String> cells) {
    /** Row 0 is the heading. */
    String format(int row) {
      int width = cells.stream().mapToInt(String::length).reduce(heading.length(), Math::max);
      return StringUtils.rightPad(row == 0 ? heading : cells.get(row - 1), width + 2);
    }
  }

  private final Map<Integer, ServerState> states = new TreeMap<>();
  private final List<Column> columns = new ArrayList<>();

  private ServerTable(Timeline timeline) {
    List<RecordedEvent> entries = timeline.untilFailure();
    for (int server : timeline.servers()) {
      RecordedEvent last = entries.getLast();
      Lifetime group = timeline.index.groupAt(ServerId.groupOf(server), last);
      if (group.end().filter(it -> it.number() <= last.number()).isEmpty()) {
        states.put(server, timeline.states().after(server, entries.size() - 1));
      }
    }
  }

  /** Returns no lines if the servers have no logs and are all up and connected. */
  public static List<String> of(Timeline timeline) {
    ServerTable table = new ServerTable(timeline);
    boolean hasLogs = table.states.keySet().stream().anyMatch(timeline.states()::hasLog);
    if (!hasLogs && !table.hasAny(it -> it.isDown() || it.isCutOff())) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(table.lines(hasLogs));
    if (!timeline.recording().log().gaps().isEmpty()) {
      lines.add("(early events were dropped, so a role or a remark may be wrong or missing)");
    }
    return lines;
  }

  private List<String> lines(boolean hasLogs) {
    columns.add(new Column("server", states.keySet().stream().map(LogLine::server).toList()));
    add("role", it -> it.role().label());
    if (hasLogs) {
      add("term", it -> numberOrDash("", it.term()));
      add("votedFor", it -> numberOrDash("S", it.votedFor()));
      if (hasAny(it -> it.snapshotIndex() != 0)) {
        add(
            "snapshot",
            it -> it.snapshotIndex() == 0 ? "none" : numberOrDash("to ", it.snapshotIndex()));
      }
      add("log", ServerTable::describeLog);
      add("commit", it -> numberOrDash("", it.knownCommit()));
      add("applied", it -> numberOrDash("", it.applied()));
    }
    add(hasLogs ? "(inferred; commit is a lower bound)" : "", ServerTable::remark);
    return IntStream.rangeClosed(0, states.size())
        .mapToObj(row -> columns.stream().map(it -> it.format(row)).collect(Collectors.joining()))
        .map(String::stripTrailing)
        .toList();
  }

  private boolean hasAny(Predicate<ServerState> filter) {
    return states.values().stream().anyMatch(filter);
  }

  private void add(String heading, Function<ServerState, String> cell) {
    columns.add(new Column(heading, states.values().stream().map(cell).toList()));
  }

  private static String remark(ServerState state) {
    List<String> remarks = new ArrayList<>();
    if (state.isCutOff()) {
      remarks.add("isolated");
    }
    if (state.appliedBeforeCrash() > Math.max(0, state.applied())) {
      remarks.add("had applied " + state.appliedBeforeCrash() + " before its restart");
    }
    if (state.receivedLeaderCommit() > Math.max(0, state.knownCommit())) {
      remarks.add("was told that " + state.receivedLeaderCommit() + " is committed");
    }
    return String.join(", ", remarks);
  }

  private static String describeLog(ServerState state) {
    if (state.lastIndex() < 0) {
      return "-";
    }
    if (state.snapshotIndex() < 0) {
      return "[..%d]".formatted(state.lastIndex());
    }
    return state.snapshotIndex() >= state.lastIndex()
        ? "empty"
        : "[%d..%d]".formatted(state.snapshotIndex() + 1, state.lastIndex());
  }

  private static String numberOrDash(String prefix, int number) {
    return number < 0 ? "-" : prefix + number;
  }
}
