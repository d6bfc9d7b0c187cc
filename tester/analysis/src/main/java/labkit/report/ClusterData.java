package labkit.report;

import com.google.gson.JsonArray;
import java.util.List;
import java.util.Map;
import labkit.timeline.LogCommands;
import labkit.timeline.ServerRole;
import org.jspecify.annotations.Nullable;

/**
 * What the cluster view needs to draw any moment of a run. An {@code event} is a position in the
 * run's list of events. It orders changes that share a timestamp, as several script lines often do.
 *
 * @param logs the runs of entries that {@link State#log} refers to
 * @param calledEvents for each of {@link PageData#operations}, the event of its call
 * @param returnedEvents likewise, the event of its return; -1 if it never returned
 * @param script null if the run is a test rather than a script
 * @param problem null if no moment of the run is known to be wrong
 * @param areLogsReadable false if the solution's RPCs do not reveal what is in its logs
 */
public record ClusterData(
    List<History> servers,
    List<LinkedRun> logs,
    List<Commands> commands,
    List<Partition> partitions,
    List<Reach> reaches,
    List<Integer> calledEvents,
    List<Integer> returnedEvents,
    List<Step> steps,
    @Nullable ScriptOutline script,
    @Nullable Problem problem,
    boolean areLogsReadable) {

  /** The {@link State#log} of an empty log, and the {@link LinkedRun#previous} of a first run. */
  static final int NO_RUN = -1;

  /** The states of one server, in order. */
  public record History(int number, boolean hasLog, List<State> states) {}

  /**
   * A server's state from some event on. Numbers are -1 where they are unknown.
   *
   * @param snapshot the last index that its snapshot covers; 0 if it has no snapshot
   * @param log the position in {@link ClusterData#logs} of the log's last run
   * @param match a leader's matchIndex by follower; null for other roles
   */
  public record State(
      int event,
      long atMicros,
      ServerRole role,
      int term,
      int vote,
      int snapshot,
      int log,
      int commit,
      int applied,
      @Nullable Map<Integer, Integer> match) {

    State withLog(int position) {
      return new State(
          event, atMicros, role, term, vote, snapshot, position, commit, applied, match);
    }

    /** The same state at another moment. */
    State at(int otherEvent, long micros) {
      return new State(otherEvent, micros, role, term, vote, snapshot, log, commit, applied, match);
    }
  }

  /**
   * Entries from one term. Logs are linked lists of these, so that thousands of states can share
   * their common prefixes. There can be so many that the JSON has an array for each.
   *
   * @param term 0 if it is unknown
   * @param previous the position of the preceding run
   */
  public record LinkedRun(int first, int last, int term, int previous) {

    JsonArray toJson() {
      JsonArray fields = new JsonArray();
      List.of(first, last, term, previous).forEach(fields::add);
      return fields;
    }
  }

  /** The commands in a group's logs, from the event at which the group was created. */
  public record Commands(int group, int event, List<LogCommands.Entry> entries) {}

  /** Which running servers of a group can reach each other. A single side means all of them. */
  public record Partition(int event, long atMicros, int group, List<List<Integer>> sides) {}

  /** The servers that a client can reach; null if it can reach all of them. */
  public record Reach(int event, long atMicros, int client, @Nullable List<Integer> servers) {}

  /**
   * A place where stepping stops: the end of a script line, or a notable event of a test.
   *
   * @param event the last event of the step
   * @param atMicros when the step ended
   * @param line the script line, from 1; 0 for any other step
   */
  public record Step(int event, long atMicros, long startMicros, int line, String text) {}

  /**
   * The first thing that went wrong.
   *
   * @param label what kind of problem it is, such as {@code First violation}
   * @param indexes the log indexes involved
   * @param shard the shard involved; -1 if there is none
   * @param isEarlyCommit whether its servers wrongly treat those entries as committed
   * @param isFailure whether it is what the test reported, rather than an earlier cause
   */
  public record Problem(
      int event,
      long atMicros,
      String label,
      String headline,
      String evidence,
      List<Integer> servers,
      List<Integer> indexes,
      int shard,
      boolean isEarlyCommit,
      boolean isFailure) {}
}
