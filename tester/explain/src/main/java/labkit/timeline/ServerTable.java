package labkit.timeline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.events.DroppedEvents;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.index.Lifetime;

/**
 * Formats the servers' state at a test's failure as a table:
 *
 * <pre>
 * server  role       term  votedFor  log        commit  applied
 * S0      leader        7  S0        [1..14]        11       11
 * S1      follower      7  S0        [1..12]        10       10  was told that 11 is committed
 * S2      down          6  S1        [1..9]          9        9
 * </pre>
 *
 * <p>A {@code -} means unknown. The table shows what the recorded events revealed, not what is in
 * the servers' memory. Removed groups are omitted, and a snapshot column appears if any server has
 * a snapshot.
 */
public final class ServerTable {

  private static final String CAVEAT = "(inferred; commit is a lower bound)";
  private static final List<String> HEADINGS =
      List.of("server", "role", "term", "votedFor", "snapshot", "log", "commit", "applied", CAVEAT);

  private static final int LOG_WIDTH = 9;
  private static final int SERVER_WIDTH = 6;
  private static final int ROLE_WIDTH = 9;

  /** With more servers than this in all, a group whose servers agree is collapsed to one row. */
  private static final int MANY_SERVERS = 12;

  private record Row(String name, String role, ServerState state) {

    List<String> cells() {
      return List.of(
          name,
          role,
          numberOrDash("", state.term()),
          numberOrDash("S", state.votedFor()),
          state.snapshotIndex() == 0 ? "none" : numberOrDash("to ", state.snapshotIndex()),
          describeLog(state),
          numberOrDash("", state.knownCommit()),
          numberOrDash("", state.applied()),
          remark(state));
    }
  }

  private ServerTable() {}

  /** Returns no lines if the servers have no logs and are all up and connected. */
  public static List<String> of(Timeline timeline) {
    List<RecordedEvent> entries = timeline.untilFailure();
    Map<Integer, ServerState> shown = new TreeMap<>();
    for (int server : timeline.servers()) {
      RecordedEvent last = entries.getLast();
      Lifetime group = timeline.index.groupAt(ServerId.groupOf(server), last);
      if (group.end().filter(it -> it.number() <= last.number()).isEmpty()) {
        shown.put(server, timeline.states().after(server, entries.size() - 1));
      }
    }
    return shown.keySet().stream().noneMatch(timeline.states()::hasLog)
        ? tableWithoutLogs(shown)
        : tableWithLogs(timeline, rows(shown));
  }

  /** Servers without a log can only be up, down or isolated. */
  private static List<String> tableWithoutLogs(Map<Integer, ServerState> shown) {
    List<String> lines = new ArrayList<>(List.of("server  role"));
    shown.forEach((id, state) ->
        lines.add(
            "%-6s  %-9s  %s"
                .formatted("S" + id, state.role().label(), remark(state))
                .stripTrailing()));
    return shown.values().stream().anyMatch(it -> it.isDown() || it.isCutOff()) ? lines : List.of();
  }

  private static List<String> tableWithLogs(Timeline timeline, List<Row> rows) {
    List<List<String>> cells = new ArrayList<>(List.of(HEADINGS));
    rows.forEach(row -> cells.add(row.cells()));
    boolean areSnapshotsShown = rows.stream().anyMatch(row -> row.state.snapshotIndex() != 0);
    String format =
        columnFormat(cells, "server", SERVER_WIDTH)
            + columnFormat(cells, "role", ROLE_WIDTH)
            + "%4s  %-8s  "
            + (areSnapshotsShown ? "%-8s  " : "%.0s") // %.0s skips the cell
            + columnFormat(cells, "log", LOG_WIDTH)
            + "%6s  %7s  %s";
    List<String> lines = new ArrayList<>();
    cells.forEach(row -> lines.add(format.formatted(row.toArray()).stripTrailing()));
    DroppedEvents.serverSummary(timeline.recording().log()).ifPresent(lines::add);
    return lines;
  }

  /** The format of a column that is as wide as its widest cell. */
  private static String columnFormat(List<List<String>> cells, String heading, int minWidth) {
    int column = HEADINGS.indexOf(heading);
    int width = cells.stream().map(row -> row.get(column).length()).reduce(minWidth, Math::max);
    return "%-" + width + "s  ";
  }

  private static List<Row> rows(Map<Integer, ServerState> shown) {
    List<Row> rows = new ArrayList<>();
    shown.forEach((server, state) -> {
      int group = ServerId.groupOf(server);
      List<ServerState> peers =
          shown.entrySet().stream()
              .filter(it -> ServerId.groupOf(it.getKey()) == group)
              .map(Map.Entry::getValue)
              .toList();
      if (shown.size() <= MANY_SERVERS || peers.size() == 1 || !areAlike(peers)) {
        rows.add(new Row("S" + server, state.role().label(), state));
      } else if (state.isLeader()) {
        rows.add(new Row("group " + group, "S" + server + " leads", state));
      }
    });
    return rows;
  }

  /** Whether one server leads, all agree on term and indexes, and none has a remark. */
  private static boolean areAlike(List<ServerState> states) {
    ServerState first = states.getFirst();
    return states.stream().filter(ServerState::isLeader).count() == 1
        && states.stream()
            .allMatch(state ->
                (state.isLeader() || state.role() == ServerRole.FOLLOWER)
                    && state.term() == first.term()
                    && state.snapshotIndex() == first.snapshotIndex()
                    && state.lastIndex() == first.lastIndex()
                    && state.knownCommit() == first.knownCommit()
                    && state.applied() == first.applied()
                    && remark(state).isEmpty());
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
