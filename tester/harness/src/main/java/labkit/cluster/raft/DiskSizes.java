package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.events.Act;
import labkit.events.Harm;
import org.apiguardian.api.API;

/**
 * Lists the servers whose disks hold too much. Each line starts with a newline, to be appended to a
 * failure message from MIT's tests, which gives only the largest size.
 */
@API(status = MAINTAINED)
public final class DiskSizes {

  private DiskSizes() {}

  /** The servers whose Raft state exceeds the limit, and how much of the log each has applied. */
  public static String ofLargeStates(ServerGroup servers, int limitBytes) {
    TestRun.current().events().diagnosis().subjects().suspect(Act.DID_NOT_TAKE_SNAPSHOT);
    int maxApplied = servers.all().stream().mapToInt(servers::applied).max().orElse(0);
    return lines(
        servers,
        server -> servers.raftStateSize(server) > limitBytes,
        server -> {
          int snapshotBytes = servers.snapshotSize(server);
          return format(
                  "%,d bytes and %s",
                  servers.raftStateSize(server),
                  snapshotBytes == 0
                      ? "no snapshot"
                      : format("a snapshot of %,d bytes", snapshotBytes))
              + describeProgress(servers.applied(server), maxApplied);
        });
  }

  private static String describeProgress(int applied, int maxApplied) {
    if (maxApplied == 0) {
      return "";
    }
    return applied == maxApplied
        ? format("; it has applied all %d entries", maxApplied)
        : format("; it has applied %d of %d entries", applied, maxApplied);
  }

  /** Call this only for a failure, whose report will then look for what fills the snapshots. */
  public static String ofLargeSnapshots(ServerGroup servers, int limitBytes) {
    TestRun.current().events().diagnosis().ranker().setFailureHarm(Harm.SPACE);
    TestRun.current().events().diagnosis().subjects().suspect(Act.TOOK_SNAPSHOT);
    return lines(
        servers,
        server -> servers.snapshotSize(server) > limitBytes,
        server -> format("a snapshot of %,d bytes", servers.snapshotSize(server)));
  }

  private static String lines(
      ServerGroup servers, IntPredicate isIncluded, IntFunction<String> description) {
    return servers.all().stream()
        .filter(isIncluded::test)
        .map(server -> "\nS" + servers.id(server) + " has " + description.apply(server))
        .collect(Collectors.joining());
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
