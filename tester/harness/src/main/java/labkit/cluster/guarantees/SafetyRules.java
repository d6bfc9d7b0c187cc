package labkit.cluster.guarantees;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import labkit.cluster.CheckFailedError;
import labkit.cluster.guarantees.ObservedGroup.Server;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;
import raft.RaftState;
import raft.StartResult;

/**
 * The safety properties that show in the results of getState() and start(), and on the
 * ApplyChannel.
 *
 * <ul>
 *   <li>A running server's term never decreases (Figure 2). After a restart it may be lower,
 *       because a term need not be persisted until the server acts on it.
 *   <li>Election Safety: a term has at most one leader.
 *   <li>Leader Append-Only: a leader gives each index to only one command.
 *   <li>State Machine Safety: all servers apply the same command at an index.
 *   <li>A command is applied only at an index that start() returned for it.
 *   <li>A snapshot has the term that start() returned for its last command.
 * </ul>
 */
final class SafetyRules {

  private record Applied(int server, Object command) {}

  private record Slot(int term, int index) {}

  /** What start() has said about a command, which a test may pass to it several times. */
  private static final class Promises {
    final List<Slot> slots = new ArrayList<>();

    /** A call that a crash cut short may have put the command anywhere. */
    int unansweredCalls;
  }

  private final ObservedGroup group;
  private final Map<Integer, Integer> leaderOfTerm = new HashMap<>();
  private final Map<Integer, Applied> firstApplied = new TreeMap<>();
  private final Set<Slot> givenSlots = new HashSet<>();
  private final Map<Object, Promises> promises = new HashMap<>();

  /** Where each delivered snapshot claims to end, and the first server that delivered it. */
  private final Map<Slot, Integer> snapshotEnds = new LinkedHashMap<>();

  private int startsInProgress;
  private @Nullable String firstViolation;

  SafetyRules(ObservedGroup group) {
    this.group = group;
  }

  private void report(String format, Object... args) {
    if (firstViolation == null) {
      firstViolation = "at " + group.now() + ", " + String.format(format, args);
    }
  }

  /** {@code earlierTerm} is the server's term when this call to getState() began. */
  void onState(Server server, RaftPeer raft, RaftState state, int earlierTerm) {
    if (state.term() < earlierTerm) {
      report(
          "getState() on S%d returned term %d after term %d, but a running server's term must"
              + " never decrease",
          server.number, state.term(), earlierTerm);
    }
    if (state.isLeader()) {
      onLeader(server.number, state.term());
    }
    server.raft = raft;
    if (state.term() >= server.state.term()) {
      server.state = state;
    }
  }

  private void onLeader(int server, int term) {
    int first = leaderOfTerm.computeIfAbsent(term, _ -> server);
    if (first != server) {
      report(
          "S%d claimed to be the leader of term %d, as S%d had, but a term may have only one leader",
          server, term, first);
    }
  }

  void onStartCalled(Object command) {
    startsInProgress++;
    promises.computeIfAbsent(command, _ -> new Promises()).unansweredCalls++;
  }

  void onStartEnded(int server, Object command, Optional<StartResult> result) {
    startsInProgress--;
    if (result.isEmpty()) {
      return;
    }
    Promises promised = promises.computeIfAbsent(command, _ -> new Promises());
    promised.unansweredCalls--;
    if (result.get().isLeader()) {
      promised.slots.add(new Slot(result.get().term(), result.get().index()));
      onAccepted(group.server(server), result.get().term(), result.get().index());
    }
  }

  private void onAccepted(Server server, int term, int index) {
    onLeader(server.number, term);
    if (!givenSlots.add(new Slot(term, index))) {
      report(
          "start() on S%d returned index %d for the second time in term %d, but each command"
              + " needs an index of its own",
          server.number, index, term);
    }
    server.onAccepted(index, term);
  }

  boolean isStartInProgress() {
    return startsInProgress > 0;
  }

  void onCommand(int server, int index, Object command) {
    Applied first = firstApplied.putIfAbsent(index, new Applied(server, command));
    if (first != null && CommandJson.areDifferentValues(first.command, command)) {
      CommandJson own = CommandJson.of(command);
      CommandJson earlier = CommandJson.of(first.command);
      report(
          "S%d applied %s at index %d, but S%d had applied %s there",
          server, own.contrastedWith(earlier), index, first.server, earlier.contrastedWith(own));
    }
  }

  void onSnapshotTerm(int server, int index, int term) {
    snapshotEnds.putIfAbsent(new Slot(term, index), server);
  }

  /** Fails the test for the first violation, if there was one. */
  void checkViolations() {
    if (firstViolation != null) {
      throw CheckFailedError.unsafe("%s", firstViolation);
    }
  }

  void checkPromises() {
    if (!promises.isEmpty()) {
      firstApplied.forEach(this::checkPromised);
      snapshotEnds.forEach(this::checkSnapshotTerm);
    }
  }

  /** Empty if the kit cannot know all of the places that start() has given a command. */
  private Optional<List<Slot>> slotsOf(Applied applied) {
    return Optional.ofNullable(promises.get(applied.command))
        .filter(it -> it.unansweredCalls == 0)
        .map(it -> it.slots);
  }

  private void checkPromised(int index, Applied applied) {
    List<Slot> slots = slotsOf(applied).orElse(null);
    if (slots != null && slots.stream().noneMatch(it -> it.index == index)) {
      throw CheckFailedError.unsafe(
          "S%d applied %s at index %d, but start() had %s",
          applied.server,
          CommandText.describe(applied.command),
          index,
          slots.isEmpty()
              ? "rejected that command"
              : "returned index %d for that command".formatted(slots.getLast().index));
    }
  }

  private void checkSnapshotTerm(Slot end, int server) {
    List<Slot> slots =
        Optional.ofNullable(firstApplied.get(end.index)).flatMap(this::slotsOf).stream()
            .flatMap(List::stream)
            .filter(it -> it.index == end.index)
            .toList();
    if (!slots.isEmpty() && !slots.contains(end)) {
      throw CheckFailedError.fatal(
          "S%d's Raft delivered a snapshot up to index %d with term %d, but that entry has term %d",
          server, end.index, end.term, slots.getLast().term);
    }
  }
}
