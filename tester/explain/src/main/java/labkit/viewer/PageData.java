package labkit.viewer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonSerializer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.messages.RaftMessage;
import labkit.report.ReproScript;
import labkit.timeline.CodeTrace;
import labkit.timeline.FirstDifference;
import labkit.timeline.LogTable;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerRole;
import labkit.timeline.ShardOwners;
import labkit.timeline.service.ServiceData;
import org.jspecify.annotations.Nullable;

/**
 * The data behind a run's HTML timeline. The page's scripts receive it as JSON with the same field
 * names. Times are in microseconds since the test started, and lists are in chronological order.
 * Long strings are already truncated, but may contain any characters.
 *
 * <p>A lane is a row of the timeline: a server, a client, a shard or the test. {@code cluster} has
 * the servers' states and logs over time, {@code service} follows the operations through those
 * logs, {@code recorded} has the solution's own fields, {@code notes} say what was omitted, and
 * {@code beside} is a run that is shown next to this one. The solution's code is not here, but in
 * {@link Code}.
 */
public record PageData(
    Run run,
    Verdict verdict,
    Focus focus,
    long endMicros,
    List<Server> servers,
    List<Group> groups,
    List<ShardOwners.Shard> shards,
    Map<String, Integer> shardsOfKeys,
    List<Integer> clients,
    List<Operation> operations,
    List<Mark> marks,
    Messages messages,
    List<Band> bands,
    List<Check> checks,
    ClusterData cluster,
    ServiceData service,
    FieldData recorded,
    List<String> notes,
    @Nullable Comparison beside) {

  private static final Gson GSON =
      new GsonBuilder()
          .disableHtmlEscaping()
          .registerTypeAdapter(
              LogTable.Segment.class,
              (JsonSerializer<LogTable.Segment>)
                  (it, _, json) ->
                      json.serialize(List.of(it.first(), it.last(), it.term(), it.previous())))
          .create();

  /** A passing run that differs only slightly from this one. The label says how. */
  public record Comparison(String label, FirstDifference difference, PageData run) {}

  /**
   * Identifies the run. The seed is a string, because it may not fit in a JavaScript number, and
   * {@code replay} is the command that repeats the run.
   */
  public record Run(
      String test,
      String seed,
      boolean isSimulated,
      String replay,
      @Nullable ReproScript asScript) {}

  /**
   * How the run ended.
   *
   * @param sentence what went wrong, in one line
   * @param lines the report, including what only the files show
   * @param found the lines below the verdict: warnings, and the RPC counts if there were too many
   * @param failedLine the line that a script could not get past; 0 if there is none
   */
  public record Verdict(
      RunSummary.Result result,
      String sentence,
      List<Report.Line> lines,
      List<String> found,
      int failedLine) {}

  /**
   * What the timeline shows and highlights when it opens.
   *
   * @param operations the highlighted operations, as indexes into {@link PageData#operations}
   * @param waiting indexes of operations left pending at the failure: symptoms, not causes
   * @param key the key that the highlighted operations share; empty if there is none
   * @param messages the highlighted messages, as indexes into {@link PageData#messages}
   * @param labels a label for each highlighted message; empty to label it with only its reply
   * @param isAboutRpcs whether the test failed for too many RPCs; if so, heartbeats are shown
   */
  public record Focus(
      long fromMicros,
      long toMicros,
      List<Integer> operations,
      List<Integer> waiting,
      String key,
      List<Integer> messages,
      List<String> labels,
      boolean isAboutRpcs) {}

  /** A server's lane: the changes to its role. */
  public record Server(int number, List<Phase> roles) {}

  /**
   * A server's role from some time on. The term is 0 if it is unknown, and {@code isCutOff} says
   * whether a partition separates the server from the majority.
   */
  public record Phase(long atMicros, ServerRole role, int term, boolean isCutOff) {}

  /** A shard group's lifetime. {@code toMicros} is null if the group was never removed. */
  public record Group(int number, long fromMicros, @Nullable Long toMicros) {}

  /**
   * A client operation.
   *
   * @param client the client's number; -1 for the test itself
   * @param toMicros when it returned; null if it did not
   * @param toEvent the index of that event, as in {@link ClusterData}; -1 if there is none
   * @param submittedTo the server, if the test called its submit()
   * @param key empty if it has none
   * @param what the call, such as {@code Put("a", version 4)}
   * @param alias what the test's messages call it, if a script has given it another name
   * @param request the argument of submit(), as the solution's code sees it
   * @param answer its result as text; empty if there was none
   * @param result the name of its {@link Event.Answer}, or PENDING
   */
  public record Operation(
      int client,
      long fromMicros,
      @Nullable Long toMicros,
      int fromEvent,
      int toEvent,
      @Nullable Integer submittedTo,
      boolean isPut,
      String key,
      String what,
      @Nullable String alias,
      @Nullable String request,
      String answer,
      String result) {}

  /**
   * An instantaneous event in a server's lane, or in the test's lane if the server is -1.
   *
   * @param text one line, as in the text log
   * @param code the thread and the line of code that caused it; empty if unknown
   * @param more further details; null if there are none
   * @param shard null unless this is a sharding violation; then its shard, or -1 for none
   */
  public record Mark(
      long atMicros,
      int server,
      MarkKind kind,
      String text,
      String code,
      @Nullable String more,
      @Nullable Integer shard) {

    public Mark(long atMicros, int server, MarkKind kind, String text) {
      this(atMicros, server, kind, text, "", null, null);
    }
  }

  /** Every kind but ERROR can be filtered out. START is a server's start; LOG is a debug line. */
  public enum MarkKind {
    ERROR,
    START,
    CRASH,
    ELECTION,
    SAVE,
    SNAPSHOT,
    APPLY,
    ANNOTATION,
    LOG
  }

  /**
   * The RPCs, stored as columns because one JSON object per RPC would make up most of the file.
   * Element i of each array belongs to RPC i, and a time of -1 means never.
   *
   * @param kinds all methods; {@code kind} holds indexes into this
   * @param parties all senders and receivers; {@code from} and {@code to} hold indexes into this
   * @param sentMicros when the request was sent
   * @param deliveredMicros when the request arrived
   * @param answeredMicros when the reply was sent
   * @param arrivedMicros when the reply arrived
   * @param lostMicros when the request or the reply was lost
   * @param operation a client RPC's index into {@link PageData#operations}; otherwise -1
   * @param shard the shard that it moves; otherwise -1
   * @param empty 1 for an idle heartbeat (no entries, no new commit index); otherwise 0
   * @param agreed 1 if the receiver granted or accepted the request, 0 if not, and -1 if unknown
   * @param code the thread and the line of code that sent it; empty if unknown
   * @param what the request in one line: {@code appendEntries t7 [12..14] commit 11}
   * @param outcome the reply in one line, or why there is none
   * @param request the request's JSON, truncated
   * @param reply the reply's JSON, truncated; empty if there is none
   */
  public record Messages(
      List<MessageKind> kinds,
      List<Caller> parties,
      long[] id,
      int[] kind,
      int[] from,
      int[] to,
      long[] sentMicros,
      long[] deliveredMicros,
      long[] answeredMicros,
      long[] arrivedMicros,
      long[] lostMicros,
      int[] operation,
      int[] shard,
      int[] empty,
      int[] agreed,
      String[] code,
      String[] what,
      String[] outcome,
      String[] request,
      String[] reply) {}

  /**
   * An RPC method, and its name on the page. {@code what} is the paper's RPC that it implements.
   */
  public record MessageKind(String method, String name, RaftMessage.Kind what) {}

  /**
   * A period during which the network is partitioned, unreliable or otherwise faulty.
   *
   * @param toMicros null if it lasts until the end of the run
   * @param kind PARTITION, or the name of a network mode
   */
  public record Band(long fromMicros, @Nullable Long toMicros, String kind, String text) {}

  /** An action or check in the test's lane. {@code more} has further details, or is null. */
  public record Check(long atMicros, String text, Event.StepResult result, @Nullable String more) {}

  /**
   * Everything that reveals the solution: the report with the lines that it quotes, and the steps.
   */
  record Code(List<Report.Line> lines, @Nullable CodeTrace trace) {
    /** Empty if the page would gain nothing from it. */
    static Optional<Code> of(RecordedRun run, Report report) {
      CodeTrace trace = run.log().details().attachment(CodeTrace.class).orElse(null);
      return Optional.of(new Code(PageVerdict.linesOf(report), trace))
          .filter(_ -> trace != null || !report.equals(report.withoutCode()));
    }

    String toJson() {
      return GSON.toJson(this);
    }
  }

  String toJson() {
    return GSON.toJson(this);
  }
}
