package labkit.timeline;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;

/** The states of all servers, updated event by event in order of time. */
public final class ServerStates {

  private final Timeline timeline;
  private final Set<Integer> groupsWithoutLog;
  private final boolean areLogLengthsKnown;
  private final boolean areLogsReadable;
  private final Map<Integer, ServerStateBuilder> builders = new HashMap<>();

  /** By server, when its retained events begin; the event log evicted earlier ones. */
  private final Map<Integer, Long> keptFromNanos = new HashMap<>();

  private final Set<Integer> removedGroups = new HashSet<>();

  /** By size in bytes, the last index of each snapshot that the test's stand-in service took. */
  private final Map<Integer, Integer> snapshotIndexBySize = new HashMap<>();

  public ServerStates(Timeline timeline) {
    this.timeline = timeline;
    RecordedRpcs rpcs = timeline.rpcs();
    groupsWithoutLog = timeline.groupsWithoutLog();
    areLogLengthsKnown = !UnrecognizedMessages.areLogLengthsUnknown(rpcs);
    areLogsReadable = areLogLengthsKnown && UnrecognizedMessages.areEntriesReadable(rpcs);
    timeline.servers().forEach(this::resetBuilder);
    for (EventLog.Gap gap : timeline.recording().log().gaps()) {
      keptFromNanos.put(gap.bufferId(), gap.keptFromNanos());
    }
  }

  /** The states at this time, or at the failure if that comes first. */
  public static ServerStates at(Timeline timeline, long nanos) {
    ServerStates states = new ServerStates(timeline);
    timeline.untilFailure().stream().takeWhile(it -> it.nanos() <= nanos).forEach(states::update);
    return states;
  }

  private void resetBuilder(int id) {
    ServerRole role = hasLog(id) ? ServerRole.FOLLOWER : ServerRole.RUNNING;
    builders.put(id, new ServerStateBuilder(id, role, areLogLengthsKnown, snapshotIndexBySize));
  }

  /** The servers whose groups have not been removed. */
  public List<Integer> remainingIds() {
    return timeline.servers().stream()
        .filter(id -> !removedGroups.contains(ServerId.groupOf(id)))
        .toList();
  }

  public ServerState stateOf(int server) {
    return builderOf(server).state();
  }

  private ServerStateBuilder builderOf(int id) {
    return Objects.requireNonNull(builders.get(id), "a server that no event mentions");
  }

  /**
   * The entries of a server's log that follow its snapshot, as segments of equal terms. If the end
   * of the snapshot is unknown, this includes only the entries that are certainly in the log. If a
   * segment is the same object as in an earlier result, so are all segments before it, which lets
   * callers skip unchanged prefixes. Empty unless {@link #areLogsReadable}.
   */
  public List<LogSegment> log(int server) {
    return areLogsReadable ? builderOf(server).log() : List.of();
  }

  /** Whether the solution's RPCs reveal what is in its logs. */
  public boolean areLogsReadable() {
    return areLogsReadable;
  }

  /** A leader's matchIndex, by follower. */
  public Map<Integer, Integer> matchIndex(int server) {
    return Collections.unmodifiableMap(builderOf(server).matchIndex);
  }

  /** Whether the server's group replicates a log. */
  public boolean hasLog(int server) {
    return !groupsWithoutLog.contains(ServerId.groupOf(server));
  }

  public void update(RecordedEvent entry) {
    // The lane server is the one that the event belongs to.
    entry.event().laneServer().ifPresent(server -> update(server, entry));
    switch (entry.event()) {
      case Event.PartitionChanged partition ->
          updateCutOffServers(partition.sides(), timeline.serversIn(partition.group()));
      case Event.GroupAdded(int group, int _) -> {
        removedGroups.remove(group);
        timeline.serversIn(group).forEach(this::resetBuilder);
      }
      case Event.GroupRemoved(int group) -> removedGroups.add(group);
      default -> {}
    }
  }

  private void update(int server, RecordedEvent entry) {
    if (entry.nanos() >= keptFromNanos.getOrDefault(server, Long.MAX_VALUE)) {
      keptFromNanos.remove(server);
      builderOf(server).onEventsDropped();
    }
    builderOf(server).update(entry, timeline.rpcs());
  }

  private void updateCutOffServers(List<List<Integer>> sides, List<Integer> group) {
    group.forEach(server -> builderOf(server).isCutOff = false);
    // If some servers may not vote, a small side may well have the majority.
    boolean allVote = timeline.diagnosis().assumes(Assumption.FIXED_MEMBERSHIP);
    for (List<Integer> side : sides) {
      // A single side holds all running servers, so even as a minority it is not cut off.
      if (sides.size() > 1 && side.size() <= (allVote ? group.size() / 2 : 1)) {
        side.forEach(server -> builderOf(server).isCutOff = true);
      }
    }
  }
}
