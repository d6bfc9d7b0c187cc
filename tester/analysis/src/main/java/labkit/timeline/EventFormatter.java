package labkit.timeline;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.ServerId;

/**
 * Describes each event in one line. The text log, the page and failure reports share these words.
 */
public final class EventFormatter {

  private final Timeline timeline;

  /** Repeated refusals; empty if they are not to be counted. */
  private final Optional<RepeatedRejections> refusals;

  /** How much of a message that is not the paper's is shown. */
  private final int jsonCharacters;

  public EventFormatter(Timeline timeline) {
    this(timeline, Optional.empty(), RaftMessage.JSON_CHARACTERS);
  }

  private EventFormatter(
      Timeline timeline, Optional<RepeatedRejections> refusals, int jsonCharacters) {
    this.timeline = timeline;
    this.refusals = refusals;
    this.jsonCharacters = jsonCharacters;
  }

  /** The long form for the text log: with repeated refusals counted, and longer messages. */
  public static EventFormatter inFull(Timeline timeline, Messages messages) {
    return new EventFormatter(
        timeline, Optional.of(RepeatedRejections.of(timeline)), messages.characters);
  }

  /** How much to show of messages that are not the paper's. */
  public enum Messages {
    SHORT(OneLine.CHARACTERS),
    WHOLE(1_000_000);

    private final int characters;

    Messages(int characters) {
      this.characters = characters;
    }
  }

  /** The lane of an event: S2, C0, net or test. */
  public String lane(Event event) {
    Optional<Integer> server = event.lane();
    if (server.isPresent()) {
      return LogLine.server(server.get());
    }
    return switch (event) {
      case Event.Called called -> client(called.client());
      case Event.Returned returned ->
          timeline.clientOf(returned.operation()).map(EventFormatter::client).orElse("C?");
      case Event.Sent sent -> sent.from().toString();
      case Event.Arrived arrived -> arrived.at().toString();
      case Event.Lost lost -> lost.caller().toString();
      case Event.Parted _, Event.NetworkSet _ -> "net";
      default -> "test";
    };
  }

  /** What happened, without what the state of the server tells. */
  public String of(Event event) {
    return of(event, Optional.empty());
  }

  /**
   * What happened, without time and lane.
   *
   * @param after the state of the server after the event; empty if the event is none of a server
   */
  public String of(Event event, Optional<ServerState> after) {

    return switch (event) {
      case Event.Called called -> "call op" + called.operation() + " " + OneLine.of(called.what());
      case Event.Returned returned ->
          "return op" + returned.operation() + " " + answer(returned.answer(), returned.what());
      case Event.Reaches(int client, List<Integer> servers, boolean areAll) ->
          "%s can reach %s"
              .formatted(
                  client == Caller.TESTER ? "the test" : "client " + client,
                  areAll ? "all servers" : only(servers));
      case Event.Sent sent -> message(sent.rpc(), "->", receiver(sent.to()));
      case Event.Delivered(long rpc, int _) -> message(rpc, "<-", caller(rpc));
      case Event.CameAgain(Event.Sent copy) ->
          message(copy.rpc(), "again <-", copy.from().toString());
      case Event.Answered answered -> reply(answered);
      case Event.Arrived(long rpc, Caller _) -> arrived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) ->
          message(rpc, "->", receiver(rpc)) + " " + RecordedRpc.words(why);
      case Event.GroupAdded(int group, int servers) ->
          "group %d starts with %d servers, numbered from S%d"
              .formatted(group, servers, ServerId.of(group, 0));
      case Event.GroupRemoved(int group) -> "group " + group + " has left permanently";
      case Event.Started _ -> "started";
      case Event.Found found -> found(found, after);
      case Event.Accepted(int _, int index, int term) ->
          "start: index " + index + " in term " + term;
      case Event.Crashed _ -> "crashed";
      case Event.Ended _ -> "exited";
      case Event.RuleBroken(String headline, List<Integer> _) -> "wrong: " + OneLine.of(headline);
      case Event.Saved saved -> saved(saved, after);
      case Event.Applied(int _, int index, Object command) -> applied(index, command);
      case Event.SnapshotMade(int _, int index, int bytes) ->
          String.format(
              Locale.ROOT,
              "the service takes a snapshot through index %d (%,d bytes)",
              index,
              bytes);
      case Event.SnapshotApplied(int _, int index) -> "applied a snapshot through index " + index;
      case Event.Observed(int _, int term, boolean isLeader) ->
          "getState: term " + term + (isLeader ? ", leader" : ", not leader");
      case Event.Annotated(int _, String text) -> "note: " + OneLine.of(text);
      case Event.TaskEnded(int _, String exception) -> "a periodic task stopped: " + exception;
      case Event.Threw(int _, String exception) -> "threw " + exception;
      case Event.Logged(int _, String topic, String text) -> LogLine.logged(topic, text);
      case Event.Parted parted ->
          parted.sides().size() > 1
              ? "partition: " + sides(parted.sides())
              : "no partition" + (parted.group() > 0 ? " in group " + parted.group() : "");
      case Event.NetworkSet(Event.Treatment treatment, boolean isOn) ->
          treatment.label() + (isOn ? ": on" : ": off");
      case Event.Step(String what, Event.StepResult result) -> step(what, result);
      case Event.ScriptLine(int line, String text) -> "line " + line + ": " + OneLine.of(text);
      case Event.Conflict(int index, int first, int second) ->
          "S%d applied a different command at index %d than %s"
              .formatted(second, index, first == second ? "before" : "S" + first);
      case Event.Warned warned -> "warning: " + OneLine.of(warned.what().text());
      case Event.Failed(String why) -> "FAILED: " + OneLine.of(why.strip());
      case Event.Judged judged -> judged(judged);
    };
  }

  private static String only(List<Integer> servers) {
    return servers.isEmpty()
        ? "no server"
        : servers.stream().map(LogLine::server).collect(Collectors.joining(" ", "only ", ""));
  }

  private static String found(Event.Found found, Optional<ServerState> state) {
    String text =
        String.format(Locale.ROOT, "finds %,d bytes of persisted state", found.stateBytes());
    return found.snapshotBytes() == 0
        ? text
        : text + ", and a snapshot" + snapshot(state, found.snapshotBytes());
  }

  private static String saved(Event.Saved saved, Optional<ServerState> state) {
    String text = String.format(Locale.ROOT, "persisted %,d bytes", saved.stateBytes());
    return saved.snapshotBytes() == 0 && !saved.hasNewSnapshot()
        ? text
        : text
            + (saved.hasNewSnapshot() ? ", new snapshot" : ", same snapshot")
            + snapshot(state, saved.snapshotBytes());
  }

  /** What a snapshot covers, if that is known, and its size. */
  private static String snapshot(Optional<ServerState> state, int bytes) {
    return state.map(ServerState::snapshotUpTo).orElse("")
        + String.format(Locale.ROOT, " (%,d bytes)", bytes);
  }

  public static String applied(int index, Object command) {
    return "applied " + index + ": " + OneLine.of(textOf(command));
  }

  /** Calls the student's toString(), which may throw. */
  static String textOf(Object command) {
    try {
      return String.valueOf(command);
    } catch (RuntimeException e) {
      return "a " + command.getClass().getSimpleName() + " whose toString() throws " + e;
    }
  }

  /** The sides of a partition: {@code S0 S1 | S2}. */
  public static String sides(List<List<Integer>> sides) {
    return sides.stream()
        .map(side -> side.stream().map(LogLine::server).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" | "));
  }

  /** The answer of an operation, with a remark unless it was executed for sure. */
  public static String answer(Event.Answer answer, String what) {
    String text = OneLine.of(what);
    return switch (answer) {
      case DONE -> text;
      case REFUSED -> text + " (not executed)";
      case MAYBE -> text + " (may have been executed)";
    };
  }

  private static String client(int client) {
    return client == Caller.TESTER ? "test" : "C" + client;
  }

  private static String step(String what, Event.StepResult result) {
    String text = OneLine.of(what);
    return switch (result) {
      case NONE -> text;
      case OK -> text + " ... ok";
      case FAILED -> text + " ... FAILED";
    };
  }

  private static String judged(Event.Judged judged) {
    String operations =
        judged.operations().stream().map(number -> "op" + number).collect(Collectors.joining(" "));
    return "the history is not linearizable: "
        + OneLine.of(judged.form())
        + (operations.isEmpty() ? "" : " (" + OneLine.of(operations) + ")");
  }

  private String message(long number, String arrow, String other) {
    String what =
        rpc(number).map(rpc -> rpc.request().inFull(jsonCharacters)).orElse("an earlier request");
    return what + " " + arrow + " " + other + " #" + number;
  }

  private String reply(Event.Answered answered) {
    String said =
        rpc(answered.rpc())
            .map(rpc -> rpc.reply(answered).what(jsonCharacters) + again(rpc))
            .orElseGet(() -> RaftMessage.json(answered.reply(), RaftMessage.JSON_CHARACTERS));
    return said + " -> " + caller(answered.rpc()) + " #" + answered.rpc();
  }

  private String again(RecordedRpc rpc) {
    int times = refusals.map(some -> some.place(rpc)).orElse(0);
    return times > 1 ? " (" + times + " times so far)" : "";
  }

  private String arrived(long number) {
    String said =
        rpc(number)
            .flatMap(RecordedRpc::reply)
            .map(reply -> reply.what(jsonCharacters))
            .orElse("a reply");
    return said + " <- " + receiver(number) + " #" + number;
  }

  private Optional<RecordedRpc> rpc(long number) {
    return timeline.rpcs().get(number);
  }

  private String caller(long number) {
    return rpc(number).map(rpc -> rpc.sent().from().toString()).orElse("?");
  }

  private String receiver(long number) {
    return rpc(number).map(rpc -> receiver(rpc.sent().to())).orElse("?");
  }

  /** A client may name a server that there never is. */
  private static String receiver(int server) {
    return server < 0 ? "nobody" : LogLine.server(server);
  }
}
