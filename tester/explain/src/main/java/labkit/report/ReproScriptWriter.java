package labkit.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.ServerId;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.script.ScriptCommand;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/**
 * Turns a run's faults and requests into a script, a scenario that the user can replay and edit in
 * the playground. Message timing differs in the script, so actions that may fail start with {@code
 * try}, which lets the script continue.
 */
public final class ReproScriptWriter {

  /** The snapshot threshold in bytes, as in the course's tests. */
  private static final int MAX_RAFT_STATE = 1000;

  private static final long BACK_TO_BACK_NANOS = 1_000_000;

  /** If more messages were lost, none of them matters, and an unreliable network will do. */
  private static final int MAX_LOSSES = 20;

  private final Timeline timeline;

  private final ScriptNames names;
  private final ScriptClients clients;

  private final ScriptLines lines = new ScriptLines();

  private final Map<Integer, Long> lastReturnNanos = new HashMap<>(); // by client

  /** The RPCs whose requests or replies the script drops. */
  private final List<Rpc> lost;

  /** By group, the current partition line, or an empty string if there is no partition. */
  private final Map<Integer, String> partitionLines = new HashMap<>();

  private int commandCount; // makes each command unique: x1, x2, ...

  private ReproScriptWriter(Timeline timeline) {
    this.timeline = timeline;

    names = new ScriptNames(timeline);
    clients = new ScriptClients(timeline, names);
    Set<Event.Loss> drops = Set.of(Event.Loss.REQUEST_LOST, Event.Loss.REPLY_LOST);
    List<Rpc> all =
        timeline.rpcs().stream()
            .filter(it -> it.loss().filter(drops::contains).isPresent())
            .toList();
    lost = all.size() > MAX_LOSSES ? List.of() : all;
  }

  /** Returns the script to write to {@code file}, or empty if no script can express the run. */
  public static Optional<ReproScript> of(Timeline timeline, RunSummary summary, Path file) {
    ScriptCommand command = summary.scriptCommand();
    boolean isAlreadyScript = timeline.events(Event.ScriptLine.class).findAny().isPresent();
    if (command == null || isAlreadyScript || serverCount(timeline) > ScriptNames.MAX_SERVERS) {
      return Optional.empty();
    }
    List<String> lines = new ArrayList<>();
    RecordedRun run = timeline.recording();
    lines.add(
        "# The faults and requests of %s with seed %d: %s"
            .formatted(run.test(), run.seed(), ResultText.sentence(timeline, summary)));
    lines.add("# Message timing differs from the test, so your code may pass this script.");
    lines.addAll(new ReproScriptWriter(timeline).translateRun());
    return Optional.of(
        new ReproScript(
            String.join("\n", lines) + "\n", command.runCommand(file), command.playCommand(file)));
  }

  /** Counts the servers in group 0, which is the only group unless the lab is sharded. */
  private static int serverCount(Timeline timeline) {
    return timeline.serversIn(0).size();
  }

  private List<String> translateRun() {
    List<RecordedEvent> entries = timeline.untilFailure();
    for (RecordedEvent entry : entries) {
      entry.event().laneServer().ifPresent(server -> addElectionIfWon(entry, server));
      translate(entry);
    }
    List<String> script = new ArrayList<>();
    boolean isReplicated = names.groupCount() > 0 || serverCount(timeline) > 1;
    if (names.groupCount() > 0) {
      script.add("groups " + names.groupCount());
    } else if (isReplicated) {
      script.add("servers " + serverCount(timeline));
    }
    if (isReplicated && usesServiceSnapshots()) {
      script.add("maxraftstate " + MAX_RAFT_STATE);
    }
    script.addAll(lines.linesUntil(entries.isEmpty() ? 0 : entries.getLast().nanos()));
    if (isReplicated) {
      script.add("expect agreement");
    }
    return script;
  }

  /** Whether the solution's own service took snapshots, which record no SnapshotTaken event. */
  private boolean usesServiceSnapshots() {
    return timeline.events(Event.Saved.class).anyMatch(Event.Saved::hasNewSnapshot)
        && timeline.events(Event.SnapshotTaken.class).findAny().isEmpty();
  }

  private void addElectionIfWon(RecordedEvent entry, int server) {
    if (timeline.states().hasNewRoleOrTerm(entry)
        && timeline.states().after(entry).orElseThrow().isLeader()) {
      names.server(server).ifPresent(name -> lines.addElection(entry.nanos(), "try elect " + name));
    }
  }

  private void translate(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Started(int server) when timeline.index.serverAt(server, entry).isRestart() ->
          addServerAction(entry, server, "restart");
      case Event.Crashed(int server) when !isGroupRemoval(entry, ServerId.groupOf(server)) ->
          addServerAction(entry, server, "crash");
      case Event.PartitionChanged partition -> addPartition(entry, partition);
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn)
          when mode == Event.NetworkMode.UNRELIABLE ->
          lines.add(entry.nanos(), isOn ? "network unreliable" : "network reliable");
      case Event.Accepted(int server, int _, int _) ->
          lines.add(entry.nanos(), "try submit S%d x%d".formatted(server, ++commandCount));
      case Event.SnapshotTaken(int server, int _, int _) ->
          addServerAction(entry, server, "try snapshot");
      case Event.Sent sent when sent.from().kind() == Caller.Kind.SERVER ->
          timeline
              .rpcOf(sent)
              .filter(lost::contains)
              .flatMap(
                  rpc -> names.server(sent.from().number()).flatMap(from -> dropLine(rpc, from)))
              .ifPresent(line -> lines.add(entry.nanos(), line));
      case Event.Called called -> addCall(timeline.index.call(called.operation()).orElseThrow());
      case Event.Returned(int operation, Event.Answer _, String _, _) ->
          timeline
              .index
              .call(operation)
              .ifPresent(call -> lastReturnNanos.put(call.called.client(), entry.nanos()));
      case Event.ClientReachChanged change ->
          names
              .assignClient(change.client(), entry.nanos())
              .flatMap(client -> clients.connectionLine(client, change))
              .ifPresent(line -> lines.add(entry.nanos(), line));
      default -> {}
    }
  }

  private void addCall(Call call) {
    long startNanos = call.start.nanos();
    String client = names.assignClient(call.called.client(), startNanos).orElse(null);
    if (client == null) {
      return;
    }
    // A client's back-to-back operations need no wait between them.
    boolean isBackToBack =
        startNanos - lastReturnNanos.getOrDefault(call.called.client(), 0L) < BACK_TO_BACK_NANOS;
    long nanos = isBackToBack ? lines.lastActionNanos(startNanos) : startNanos;
    call.rpcs().stream()
        .filter(lost::contains)
        .flatMap(it -> dropLine(it, client).stream())
        .forEach(line -> lines.add(nanos, line));
    clients.linesForCall(client, call).forEach(line -> lines.add(nanos, line));
  }

  private Optional<String> dropLine(Rpc rpc, String from) {
    String reply = rpc.loss().orElseThrow() == Event.Loss.REPLY_LOST ? "reply to " : "";
    return names
        .server(rpc.to())
        .map(to ->
            "try lose %s%s from %s to %s".formatted(reply, rpc.request().methodName(), from, to));
  }

  private void addServerAction(RecordedEvent entry, int server, String action) {
    names.server(server).ifPresent(name -> lines.add(entry.nanos(), action + " " + name));
  }

  /** Whether the crash is part of removing a group. In a script, such a group keeps running. */
  private boolean isGroupRemoval(RecordedEvent crash, int group) {
    return timeline
        .index
        .groupAt(group, crash)
        .end()
        .filter(it -> it.nanos() == crash.nanos())
        .isPresent();
  }

  /** The event omits stopped servers. They go on the first side, being unreachable anyway. */
  private void addPartition(RecordedEvent entry, Event.PartitionChanged partition) {
    List<List<Integer>> sides = new ArrayList<>(partition.sides().stream().skip(1).toList());
    List<Integer> firstSide = new ArrayList<>(timeline.serversIn(partition.group()));
    sides.forEach(firstSide::removeAll);
    sides.addFirst(firstSide);
    String line =
        sides.size() < 2 || names.server(firstSide.getFirst()).isEmpty()
            ? ""
            : sides.stream()
                .map(names::servers)
                .collect(Collectors.joining(" | ", "partition ", ""));
    if (!line.equals(partitionLines.getOrDefault(partition.group(), ""))) {
      lines.addPartition(entry.nanos(), line.isEmpty() ? "heal" : line);
    }
    partitionLines.put(partition.group(), line);
  }
}
