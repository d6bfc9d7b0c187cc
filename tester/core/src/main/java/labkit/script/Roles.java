package labkit.script;

import static labkit.script.ArgumentReader.IDS_PER_GROUP;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Which server plays which role: it seats the first few servers of each group around a table,
 * starting anywhere and going either way.
 */
record Roles(int first, boolean isReversed, int servers) {

  static List<Roles> all(int servers) {
    return IntStream.range(0, 2 * servers)
        .mapToObj(i -> new Roles(i % servers, i >= servers, servers))
        .toList();
  }

  /** The server's number within its group. */
  int serverFor(int role) {
    return role < servers ? Math.floorMod(isReversed ? first - role : first + role, servers) : role;
  }

  /** A sharded service's store keeps its name. */
  Scenario cast(Scenario scenario) {
    boolean hasStore = scenario.setting("groups").isPresent();
    return scenario.withServers(id -> {
      int role = id % IDS_PER_GROUP;
      return hasStore && id < IDS_PER_GROUP ? id : id - role + serverFor(role);
    });
  }
}
