package labkit.timeline;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import labkit.events.DroppedEvents;
import labkit.events.ServerId;

/**
 * Prints the state of the servers at the failure of a test as a table:
 *
 * <pre>
 * server  role       term  votedFor  log        commit  applied
 * S0      leader        7  S0        [1..14]        11       11
 * S1      follower      7  S0        [1..12]        10       10  was told that 11 is committed
 * S2      down          6  S1        [1..9]          9        9
 * </pre>
 *
 * <p>Servers of groups that have left for good are not shown. If there are many servers, a group in
 * which all have the same log has one line: {@code group 3 S302 leads}. If a server has a snapshot,
 * a column before the log has the last entry that it covers.
 *
 * <p>A {@code -} means unknown. The table is derived from messages and from what the services
 * applied, so it shows what the servers have said, not what is in their memory. A last line says
 * which events the log has dropped, if any.
 */
public final class ServerTable {

  private static final List<String> HEADINGS =
      List.of("server", "role", "term", "votedFor", "snapshot", "log", "commit", "applied", "");

  private static final int LOG_WIDTH = 9;
  private static final int SERVER_WIDTH = 6;
  private static final int ROLE_WIDTH = 9;

  /** With more servers, a group whose servers are all alike has one line. */
  private static final int MANY_SERVERS = 12;

  /** A server, or a whole group. */
  private record Row(String who, String role, ServerState state) {

    static Row of(int server, ServerState state) {
      return new Row("S" + server, state.role().label(), state);
    }

    List<String> cells() {
      return List.of(
          who,
          role,
          number("", state.term()),
          number("S", state.votedFor()),
          state.snapshot() == 0 ? "none" : number("to ", state.snapshot()),
          log(state),
          number("", state.commit()),
          number("", state.applied()),
          remark(state));
    }
  }

  private ServerTable() {}

  /** The lines of the table; none if all servers just run, and replicate nothing. */
  public static List<String> of(Timeline timeline) {
    ServerStates servers = new ServerStates(timeline);
    timeline.untilFailure().forEach(servers::take);
    List<Integer> shown = servers.remaining();
    return shown.stream().noneMatch(servers::haveLog)
        ? ofPlainServers(servers, shown)
        : ofReplicas(timeline, servers, shown);
  }

  /** Servers without a log are up or down, or cut off. */
  private static List<String> ofPlainServers(ServerStates servers, List<Integer> shown) {
    List<String> lines = new ArrayList<>(List.of("server  role"));
    boolean isAnyOther = false;
    for (int server : shown) {
      ServerState state = servers.of(server);
      isAnyOther |= state.isDown() || state.isCutOff();
      lines.add(
          "%-6s  %-9s  %s"
              .formatted("S" + server, state.role().label(), remark(state))
              .stripTrailing());
    }
    return isAnyOther ? lines : List.of();
  }

  private static List<String> ofReplicas(
      Timeline timeline, ServerStates servers, List<Integer> shown) {
    List<Row> rows = rows(servers, shown);
    List<List<String>> cells = new ArrayList<>(List.of(HEADINGS));
    rows.forEach(row -> cells.add(row.cells()));
    boolean areSnapshotsShown = rows.stream().anyMatch(row -> row.state.snapshot() != 0);
    String format =
        column(cells, "server", SERVER_WIDTH)
            + column(cells, "role", ROLE_WIDTH)
            + "%4s  %-8s  "
            + (areSnapshotsShown ? "%-8s  " : "%.0s")
            + column(cells, "log", LOG_WIDTH)
            + "%6s  %7s  %s";
    List<String> lines = new ArrayList<>();
    cells.forEach(row -> lines.add(format.formatted(row.toArray()).stripTrailing()));
    DroppedEvents.ofServers(timeline.recording().log()).ifPresent(lines::add);
    return lines;
  }

  /** The format of a column that is as wide as its widest cell. */
  private static String column(List<List<String>> cells, String heading, int least) {
    int at = HEADINGS.indexOf(heading);
    return "%-" + cells.stream().map(row -> row.get(at).length()).reduce(least, Math::max) + "s  ";
  }

  private static List<Row> rows(ServerStates servers, List<Integer> shown) {
    Map<Integer, List<Integer>> groups =
        shown.stream()
            .collect(
                Collectors.groupingBy(ServerId::groupOf, LinkedHashMap::new, Collectors.toList()));
    List<Row> rows = new ArrayList<>();
    groups.forEach((group, its) -> {
      List<ServerState> states = its.stream().map(servers::of).toList();
      if (shown.size() > MANY_SERVERS && its.size() > 1 && areAlike(states)) {
        int leader = its.stream().filter(id -> servers.of(id).isLeader()).findFirst().orElseThrow();
        rows.add(new Row("group " + group, "S" + leader + " leads", servers.of(leader)));
      } else {
        its.forEach(server -> rows.add(Row.of(server, servers.of(server))));
      }
    });
    return rows;
  }

  /** Whether one leads, the others follow, and there is nothing else to tell of them. */
  private static boolean areAlike(List<ServerState> states) {
    ServerState first = states.getFirst();
    return states.stream().filter(ServerState::isLeader).count() == 1
        && states.stream()
            .allMatch(state ->
                (state.isLeader() || state.role() == ServerRole.FOLLOWER)
                    && state.term() == first.term()
                    && state.first() == first.first()
                    && state.last() == first.last()
                    && state.commit() == first.commit()
                    && state.applied() == first.applied()
                    && remark(state).isEmpty());
  }

  private static String remark(ServerState state) {
    List<String> remarks = new ArrayList<>();
    if (state.isCutOff() && !state.isDown()) {
      remarks.add("isolated");
    }
    if (state.appliedBefore() > Math.max(0, state.applied())) {
      remarks.add("had applied " + state.appliedBefore() + " before its restart");
    }
    if (state.wasToldMore()) {
      remarks.add("was told that " + state.told() + " is committed");
    }
    return String.join(", ", remarks);
  }

  private static String log(ServerState state) {
    if (state.last() < 0) {
      return "-";
    }
    if (state.first() < 0) {
      return "[..%d]".formatted(state.last());
    }
    return state.first() > state.last()
        ? "empty"
        : "[%d..%d]".formatted(state.first(), state.last());
  }

  private static String number(String before, int number) {
    return number < 0 ? "-" : before + number;
  }
}
