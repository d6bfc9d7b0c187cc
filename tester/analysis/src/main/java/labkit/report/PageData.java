package labkit.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonSerializer;
import java.util.List;
import java.util.Map;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.timeline.RaftMessage;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerRole;
import labkit.timeline.ShardOwners;
import org.jspecify.annotations.Nullable;

/**
 * The data of the page. Its script gets them as JSON with the same names. Times are in microseconds
 * from the start of the test. Long texts are already cut, but may contain any characters.
 *
 * <p>Lists are sorted by their first time. Messages are stored as columns, since a JSON object for
 * each would make up most of the file: entry i of each array belongs to message i.
 */
public record PageData(
    Run run,
    Verdict verdict,
    Focus focus,
    long endMicros,
    List<Server> servers,
    List<Group> groups,
    List<Shard> shards,
    Map<String, Integer> shardsOfKeys,
    List<Integer> clients,
    List<Operation> operations,
    List<Mark> marks,
    Messages messages,
    List<Band> bands,
    List<Check> checks,
    ClusterData cluster,
    List<String> notes,
    @Nullable Beside beside) {

  private static final Gson GSON =
      new GsonBuilder()
          .disableHtmlEscaping()
          .registerTypeAdapter(
              ClusterData.LinkedRun.class,
              (JsonSerializer<ClusterData.LinkedRun>) (run, _, _) -> run.toJson())
          .create();

  /**
   * A passing run that is almost the same.
   *
   * @param label describes that run in a few words
   * @param atMicros the time of the first difference
   * @param here what happens at that time in this run
   * @param there what happens in the other run
   * @param run the other run
   */
  public record Beside(String label, long atMicros, String here, String there, PageData run) {}

  /**
   * Identifies the run. The seed is a string because it may be too large for a number in
   * JavaScript.
   */
  public record Run(
      String test, String seed, boolean isSimulated, String replay, @Nullable AsScript asScript) {}

  /**
   * What the test has done to its cluster, as a script.
   *
   * @param run the command that runs it
   * @param play the command that opens it on the page on which a cluster is driven
   */
  public record AsScript(String text, String run, String play) {}

  /**
   * How the run ended.
   *
   * @param result passed, failed or interrupted
   * @param sentence what was wrong, in one line
   * @param lines the explanation, as printed by the runner
   * @param found problems that are reported even if the test passes
   */
  public record Verdict(
      RunSummary.Result result, String sentence, List<String> lines, List<Found> found) {}

  /** A problem that is reported even if the test passes, with the findings that it sums up. */
  public record Found(String sentence, List<String> details) {}

  /**
   * Where the page opens.
   *
   * @param fromMicros begin of the time range
   * @param toMicros end of the time range
   * @param wrongMicros when something was wrong first; -1 if unknown
   * @param operations indices into {@link PageData#operations}: the highlighted ones
   * @param waiting operations that only wait because of a problem elsewhere
   * @param key the common key of the highlighted operations; empty if there is none
   * @param messages indices into {@link PageData#messages}: the highlighted ones, which may have
   *     executed these operations or caused what was wrong
   * @param labels for each of these messages its contents; empty if only the reply matters
   * @param isAboutRpcs whether the failure is about the number of RPCs, so that even heartbeats are
   *     shown
   */
  public record Focus(
      long fromMicros,
      long toMicros,
      long wrongMicros,
      List<Integer> operations,
      List<Integer> waiting,
      String key,
      List<Integer> messages,
      List<String> labels,
      boolean isAboutRpcs) {}

  /**
   * The lane of a server.
   *
   * @param roles the server's roles, without gaps; a role lasts until the next one
   * @param commit when its known commit index changed
   * @param applied when its applied index changed
   */
  public record Server(
      int number, List<Phase> roles, List<Progress> commit, List<Progress> applied) {}

  /** The role of a server from some time on; term 0 if unknown. */
  public record Phase(long atMicros, ServerRole role, int term, boolean isCutOff) {}

  /**
   * When there was a group of servers with this number; not for the first one, which never leaves.
   *
   * @param toMicros when it left for good; null if it did not
   */
  public record Group(int number, long fromMicros, @Nullable Long toMicros) {}

  /**
   * The lane of a shard of Lab 5.
   *
   * @param phases who has the shard, from the first known time on
   * @param steps the steps of its moves that groups have confirmed
   */
  public record Shard(int number, List<ShardOwners.Phase> phases, List<ShardOwners.Done> steps) {}

  /** An index and when it was reached; or that it is unknown from then on. */
  public record Progress(long atMicros, int index) {
    static final int UNKNOWN = -1;
  }

  /**
   * An operation of a client.
   *
   * @param client the client's number; -1 for the test itself
   * @param fromMicros when it was called
   * @param toMicros when it returned; null if it did not
   * @param key the key; empty if it has none
   * @param what the call: {@code Put("a", version 4)}
   * @param answer the answer; empty if there was none
   * @param result DONE, REFUSED, MAYBE or PENDING
   */
  public record Operation(
      int client,
      long fromMicros,
      @Nullable Long toMicros,
      String key,
      String what,
      String answer,
      Outcome result) {}

  public enum Outcome {
    DONE,
    REFUSED,
    MAYBE,
    PENDING
  }

  /**
   * An event at one moment in the lane of a server, or of the test with server -1.
   *
   * @param text one line, as in the log
   * @param code the thread and the line of code that caused it; empty if unknown
   * @param more what else is known of it; null if nothing is
   */
  public record Mark(
      long atMicros, int server, MarkKind kind, String text, String code, @Nullable String more) {

    /** A mark whose place in the code is unknown. */
    public Mark(long atMicros, int server, MarkKind kind, String text) {
      this(atMicros, server, kind, text, "", null);
    }
  }

  /**
   * The kinds of marks. The page has a filter for each, except for errors, which are always shown.
   */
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
   * The RPCs.
   *
   * @param kinds all methods; {@code kind} is an index into it
   * @param parties all senders and receivers; {@code from} and {@code to} are indices into it
   * @param sentMicros when the request was sent
   * @param deliveredMicros when it arrived; -1: never
   * @param answeredMicros when the reply was sent; -1: never
   * @param arrivedMicros when the reply arrived; -1: never
   * @param lostMicros when the request or the reply was lost; -1: never
   * @param operation for a client's message, the index of its operation in {@link
   *     PageData#operations}; else -1
   * @param empty 1 for a heartbeat without a new commit index, else 0
   * @param agreed 1 if the receiver granted its vote or accepted what was sent, 0 if it refused, -1
   *     if unknown
   * @param code the thread and the line of code that sent it; empty if unknown
   * @param what the request in one line: {@code appendEntries t7 [12..14] commit 11}
   * @param outcome the reply in one line, or why there is none
   * @param request the JSON of the request, cut
   * @param reply the JSON of the reply, cut; empty if there is none
   */
  public record Messages(
      List<MessageKind> kinds,
      List<Caller> parties,
      int[] kind,
      int[] from,
      int[] to,
      long[] sentMicros,
      long[] deliveredMicros,
      long[] answeredMicros,
      long[] arrivedMicros,
      long[] lostMicros,
      int[] operation,
      int[] empty,
      int[] agreed,
      String[] code,
      String[] what,
      String[] outcome,
      String[] request,
      String[] reply) {}

  /** A method of RPCs, and which of the paper's RPCs it is. */
  public record MessageKind(String name, RaftMessage.Kind what) {}

  /**
   * A state of the network that lasts for a while.
   *
   * @param toMicros the end; null if it lasts until the end of the run
   * @param sides for a partition, the groups of servers that reach each other; else empty
   */
  public record Band(
      long fromMicros,
      @Nullable Long toMicros,
      BandKind kind,
      String text,
      List<List<Integer>> sides) {}

  public enum BandKind {
    PARTITION,
    UNRELIABLE,
    LONG_REORDERING,
    LONG_DELAYS,
    DUPLICATING
  }

  /** A step of the test, in the test's lane. More is what the text leaves out; null if nothing. */
  public record Check(long atMicros, String text, Event.StepResult result, @Nullable String more) {}

  /** The JSON for the page's script. */
  String toJson() {
    return GSON.toJson(this);
  }
}
