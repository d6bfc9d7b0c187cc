package labkit.cluster.raft;

import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import labkit.cluster.ServerGroup;

/**
 * Lists the servers whose disks hold too much, one per line. Append the result to a message that
 * gives only the largest size.
 */
public final class DiskSizes {

  private DiskSizes() {}

  /** The servers whose Raft state exceeds the limit, and how much of the log each has applied. */
  public static String ofLargeStates(ServerGroup servers, int limitBytes) {
    int most = servers.all().stream().mapToInt(servers::applied).max().orElse(0);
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
              + applied(servers.applied(server), most);
        });
  }

  private static String applied(int applied, int most) {
    if (most == 0) {
      return "";
    }
    return applied == most
        ? format("; it has applied all %d entries", most)
        : format("; it has applied %d of %d entries", applied, most);
  }

  /** The servers whose snapshot exceeds the limit. */
  public static String ofLargeSnapshots(ServerGroup servers, int limitBytes) {
    return lines(
        servers,
        server -> servers.snapshotSize(server) > limitBytes,
        server -> format("a snapshot of %,d bytes", servers.snapshotSize(server)));
  }

  private static String lines(
      ServerGroup servers, IntPredicate isMeant, IntFunction<String> words) {
    return servers.all().stream()
        .filter(isMeant::test)
        .map(server -> "\nS" + servers.id(server) + " has " + words.apply(server))
        .collect(Collectors.joining());
  }

  private static String format(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
