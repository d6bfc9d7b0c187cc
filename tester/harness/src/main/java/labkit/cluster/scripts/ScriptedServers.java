package labkit.cluster.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;

import codec.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.cluster.RaftGroup;
import labkit.cluster.ServerGroup;
import labkit.events.ServerId;
import labkit.script.Action;
import labkit.script.Action.Campaign;
import labkit.script.Action.Crash;
import labkit.script.Action.Elect;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectLeader;
import labkit.script.Action.ExpectPersisted;
import labkit.script.Action.Heal;
import labkit.script.Action.Partition;
import labkit.script.Action.Pause;
import labkit.script.Action.Restart;
import labkit.script.Action.Resume;
import raft.RaftState;

/** Executes a scenario script's actions on Raft servers. Each {@code id} is a {@link ServerId}. */
public final class ScriptedServers {

  private static final Optional<String> NO_ERROR = Optional.empty();

  private final Map<Integer, RaftGroup> groups = new TreeMap<>();
  private final ScriptedNetwork network;

  /** The sides of each partitioned group, as server numbers within the group. */
  private final Map<Integer, List<List<Integer>>> partitions = new TreeMap<>();

  public ScriptedServers(List<? extends RaftGroup> raftGroups, ScriptedNetwork network) {
    this.network = network;
    raftGroups.forEach(group -> groups.put(group.servers().number(), group));
    network.messageKinds.addGroups(raftGroups);
  }

  /** Executes one script line, and returns what went wrong; empty on success. */
  public Optional<String> perform(Action.OfServers action) throws InterruptedException {
    return switch (action) {
      case Action.Servers _ -> NO_ERROR; // a setting, not something to execute
      case Partition(var sides) -> partition(sides);
      case Heal() -> heal();
      case Crash(var ids) ->
          ids.stream()
              .flatMap(id -> ifRunning(id, ServerGroup::crash).stream())
              .reduce((first, _) -> first); // unlike findFirst(), this crashes them all
      case Restart(var ids) -> restart(ids);
      case Pause(int id) -> ifRunning(id, ServerGroup::pause);
      case Resume(int id) -> ifRunning(id, ServerGroup::resume);
      case Campaign(int id) -> election(id).campaign();
      case Elect(int id) -> election(id).elect();
      case ExpectLeader(int id, boolean shouldLead) ->
          election(id).isLeader() == shouldLead
              ? NO_ERROR
              : Optional.of(describeLeaders(groupOf(id)));
      case ExpectPersisted(int id, String command) -> expectPersisted(id, command);
      case ExpectAgreement() -> agree();
    };
  }

  /**
   * Searches the persisted state for the command as a JSON value, not a key. Commands can be of any
   * class, so in practice every Raft persists them as JSON, with Codec.
   */
  private Optional<String> expectPersisted(int id, String command) {
    byte[] state = groupOf(id).servers().copyOfDisk(ServerId.numberOf(id)).readRaftState();
    Pattern asValue =
        Pattern.compile(Pattern.quote(new String(Json.encode(command), UTF_8)) + "(?!:)");
    return asValue.matcher(new String(state, UTF_8)).find()
        ? NO_ERROR
        : Optional.of("S%d's persisted state does not contain it".formatted(id));
  }

  private RaftGroup groupOf(int id) {
    return Objects.requireNonNull(groups.get(ServerId.groupOf(id)), "a group of the script");
  }

  private static List<Integer> numbersInGroup(List<Integer> ids) {
    return ids.stream().map(ServerId::numberOf).toList();
  }

  /** Tries to elect a server while no other can send requests. Returns whether it has won. */
  public boolean electUnopposed(int id) throws InterruptedException {
    return election(id).electUnopposed().isEmpty();
  }

  private Election election(int id) {
    return new Election(groupOf(id), network, id);
  }

  public Optional<String> ifRunning(int id, ObjIntConsumer<ServerGroup> action) {
    ServerGroup servers = groupOf(id).servers();
    if (!servers.isRunning(ServerId.numberOf(id))) {
      return Optional.of("S%d is not running".formatted(id));
    }
    action.accept(servers, ServerId.numberOf(id));
    return NO_ERROR;
  }

  private Optional<String> partition(List<List<Integer>> sides) {
    ServerGroup servers = groupOf(sides.getFirst().getFirst()).servers();
    partitions.put(servers.number(), sides.stream().map(ScriptedServers::numbersInGroup).toList());
    applyPartition(servers);
    return NO_ERROR;
  }

  private List<List<Integer>> sides(ServerGroup servers) {
    return partitions.getOrDefault(servers.number(), List.of());
  }

  private void applyPartition(ServerGroup servers) {
    List<Integer> rest = new ArrayList<>(servers.all());
    for (List<Integer> side : sides(servers)) {
      rest.removeAll(side);
      servers.partition(side, rest);
    }
  }

  /** The server's side, or the whole group if there is no partition. */
  private List<Integer> sideOf(ServerGroup servers, int server) {
    return sides(servers).stream()
        .filter(it -> it.contains(server))
        .findFirst()
        .orElse(servers.all());
  }

  /** The running servers on one side of the partition, if they are a majority of the group. */
  public Optional<List<Integer>> connectedMajority(ServerGroup servers) {
    return servers.all().stream()
        .map(server -> sideOf(servers, server).stream().filter(servers::isRunning).toList())
        .filter(side -> side.size() > servers.size() / 2)
        .findFirst();
  }

  private Optional<String> heal() {
    partitions.clear();
    groups.values().forEach(group -> group.servers().connectAll());
    return NO_ERROR;
  }

  private Optional<String> restart(List<Integer> ids) {
    Map<Integer, List<Integer>> byGroup =
        new TreeMap<>(ids.stream().collect(Collectors.groupingBy(ServerId::groupOf)));
    for (List<Integer> members : byGroup.values()) {
      ServerGroup servers = groupOf(members.getFirst()).servers();
      numbersInGroup(members).forEach(servers::crash);
      numbersInGroup(members).forEach(server -> servers.start(server, sideOf(servers, server)));
      applyPartition(servers);
    }
    return NO_ERROR;
  }

  /** Resumes, restarts and reconnects all servers, then has each group agree on a new command. */
  private Optional<String> agree() throws InterruptedException {
    endFaults();
    for (RaftGroup group : groups.values()) {
      group.agree();
    }
    return NO_ERROR;
  }

  public Collection<RaftGroup> groups() {
    return groups.values();
  }

  public void endFaults() {
    partitions.clear();
    for (RaftGroup group : groups.values()) {
      ServerGroup servers = group.servers();
      servers.all().forEach(servers::resume);
      servers.all().stream().filter(server -> !servers.isRunning(server)).forEach(servers::start);
      servers.connectAll();
    }
  }

  /** Resumes, restarts and connects these servers. Any other that is away stays so. */
  public void endFaultsOf(ServerGroup servers, List<Integer> present) {
    present.forEach(servers::resume);
    List<Integer> cutOff =
        servers.all().stream()
            .filter(it -> !present.contains(it) && !sideOf(servers, it).containsAll(present))
            .toList();
    List<Integer> rest = servers.all().stream().filter(it -> !cutOff.contains(it)).toList();
    partitions.put(servers.number(), List.of(rest, cutOff));
    present.stream().filter(it -> !servers.isRunning(it)).forEach(it -> servers.start(it, rest));
    applyPartition(servers);
  }

  /** Whether a server is down, paused or on the minority's side of a partition. */
  public boolean isAway(int id) {
    RaftGroup group = groupOf(id);
    int server = ServerId.numberOf(id);
    return group.state(server).isEmpty()
        || sideOf(group.servers(), server).size() <= group.servers().size() / 2;
  }

  /** Empty if the server has applied as much as any other in its group. */
  public Optional<String> describeLag(int id) {
    ServerGroup servers = groupOf(id).servers();
    int highest = servers.all().stream().mapToInt(servers::applied).max().orElseThrow();
    return applied(id) >= highest
        ? NO_ERROR
        : Optional.of("S%d has applied %d of %d entries".formatted(id, applied(id), highest));
  }

  /** The highest index that a server has applied. */
  public int applied(int id) {
    return groupOf(id).servers().applied(ServerId.numberOf(id));
  }

  /** Such as {@code S0 is the leader of term 3}. */
  private static String describeLeaders(RaftGroup group) {
    List<String> leaders = new ArrayList<>();
    for (int server : group.servers().all()) {
      int id = group.servers().id(server);
      group
          .state(server)
          .filter(RaftState::isLeader)
          .ifPresent(
              state -> leaders.add("S%d is the leader of term %d".formatted(id, state.term())));
    }
    return leaders.isEmpty() ? "there is no leader" : String.join(", ", leaders);
  }
}
