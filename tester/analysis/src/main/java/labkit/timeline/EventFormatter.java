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

/** Describes each event in one line, for the text log, the timeline and failure reports. */
public final class EventFormatter {

  private final Timeline timeline;

  /** Empty if repeated rejections should not be counted. */
  private final Optional<RepeatedRejections> rejections;

  /** How much to show of a message that is not one of the paper's RPCs. */
  private final int maxJsonLength;

  public EventFormatter(Timeline timeline) {
    this(timeline, Optional.empty(), RaftMessage.MAX_JSON_LENGTH);
  }

  private EventFormatter(
      Timeline timeline, Optional<RepeatedRejections> rejections, int maxJsonLength) {
    this.timeline = timeline;
    this.rejections = rejections;
    this.maxJsonLength = maxJsonLength;
  }

  /** Creates the text log's formatter, which counts repeated rejections and shows more JSON. */
  public static EventFormatter verbose(Timeline timeline, Messages messages) {
    return new EventFormatter(
        timeline, Optional.of(RepeatedRejections.of(timeline)), messages.maxLength);
  }

  /** How much to show of messages that are not the paper's RPCs. */
  public enum Messages {
    SHORT(OneLine.DEFAULT_LENGTH),
    WHOLE(1_000_000);

    private final int maxLength;

    Messages(int maxLength) {
      this.maxLength = maxLength;
    }
  }

  /** Who the event belongs to: S2, C0, net or test. */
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
      case Event.Arrived arrived -> arrived.caller().toString();
      case Event.Lost lost -> lost.caller().toString();
      case Event.PartitionChanged _, Event.NetworkModeChanged _ -> "net";
      default -> "test";
    };
  }

  /** Describes an event without using its server's state. */
  public String of(Event event) {
    return of(event, Optional.empty());
  }

  /**
   * Describes an event, without its time and lane.
   *
   * @param after the server's state after the event; empty if the event has no server
   */
  public String of(Event event, Optional<ServerState> after) {

    return switch (event) {
      case Event.Called called -> "call op" + called.operation() + " " + OneLine.of(called.text());
      case Event.Returned returned ->
          "return op" + returned.operation() + " " + answer(returned.answer(), returned.text());
      case Event.ClientReachChanged(int client, List<Integer> servers, boolean reachesAll) ->
          "%s can reach %s"
              .formatted(
                  client == Caller.TESTER ? "the test" : "client " + client,
                  reachesAll ? "all servers" : describeReachable(servers));
      case Event.Sent sent -> message(sent.rpc(), "->", receiver(sent.to()));
      case Event.Delivered(long rpc, int _) -> message(rpc, "<-", caller(rpc));
      case Event.Redelivered(Event.Sent copy) ->
          message(copy.rpc(), "again <-", copy.from().toString());
      case Event.Answered answered -> reply(answered);
      case Event.Arrived(long rpc, Caller _) -> arrived(rpc);
      case Event.Lost(long rpc, Caller _, Event.Loss why) ->
          message(rpc, "->", receiver(rpc)) + " " + RecordedRpc.describe(why);
      case Event.GroupAdded(int group, int servers) ->
          "group %d starts with %d servers, numbered from S%d"
              .formatted(group, servers, ServerId.of(group, 0));
      case Event.GroupRemoved(int group) -> "group " + group + " has left permanently";
      case Event.Started _ -> "started";
      case Event.StateRestored found -> restored(found, after);
      case Event.Accepted(int _, int index, int term) ->
          "start: index " + index + " in term " + term;
      case Event.Crashed _ -> "crashed";
      case Event.Exited _ -> "exited";
      case Event.RuleBroken(String headline, List<Integer> _) -> "wrong: " + OneLine.of(headline);
      case Event.Saved saved -> saved(saved, after);
      case Event.Applied(int _, int index, Object command) -> applied(index, command);
      case Event.SnapshotTaken(int _, int index, int bytes) ->
          String.format(
              Locale.ROOT,
              "the service takes a snapshot through index %d (%,d bytes)",
              index,
              bytes);
      case Event.SnapshotApplied(int _, int index) -> "applied a snapshot through index " + index;
      case Event.StateObserved(int _, int term, boolean isLeader) ->
          "getState: term " + term + (isLeader ? ", leader" : ", not leader");
      case Event.Annotated(int _, String text) -> "note: " + OneLine.of(text);
      case Event.PeriodicTaskFailed(int _, String exception) ->
          "a periodic task stopped: " + exception;
      case Event.Threw(int _, String exception) -> "threw " + exception;
      case Event.Logged(int _, String topic, String text) -> LogLine.topicAndText(topic, text);
      case Event.PartitionChanged partition ->
          partition.sides().size() > 1
              ? "partition: " + sides(partition.sides())
              : "no partition" + (partition.group() > 0 ? " in group " + partition.group() : "");
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) ->
          mode.label() + (isOn ? ": on" : ": off");
      case Event.Step(String text, Event.StepResult result) -> step(text, result);
      case Event.ScriptLine(int line, String text) -> "line " + line + ": " + OneLine.of(text);
      case Event.Conflict(int index, int first, int second) ->
          "S%d applied a different command at index %d than %s"
              .formatted(second, index, first == second ? "before" : "S" + first);
      case Event.Warned warned -> "warning: " + OneLine.of(warned.summary().text());
      case Event.Failed(String why) -> "FAILED: " + OneLine.of(why.strip());
      case Event.NotLinearizable illegal -> notLinearizable(illegal);
    };
  }

  private static String describeReachable(List<Integer> servers) {
    return servers.isEmpty()
        ? "no server"
        : servers.stream().map(LogLine::server).collect(Collectors.joining(" ", "only ", ""));
  }

  private static String restored(Event.StateRestored found, Optional<ServerState> state) {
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
    return state.map(ServerState::describeSnapshot).orElse("")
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

  /** Formats an operation's result, with a remark unless it was certainly executed. */
  public static String answer(Event.Answer answer, String result) {
    String text = OneLine.of(result);
    return switch (answer) {
      case DONE -> text;
      case REFUSED -> text + " (not executed)";
      case MAYBE -> text + " (may have been executed)";
    };
  }

  private static String client(int client) {
    return client == Caller.TESTER ? "test" : "C" + client;
  }

  private static String step(String description, Event.StepResult result) {
    String text = OneLine.of(description);
    return switch (result) {
      case NONE -> text;
      case OK -> text + " ... ok";
      case FAILED -> text + " ... FAILED";
    };
  }

  private static String notLinearizable(Event.NotLinearizable illegal) {
    String operations =
        illegal.operations().stream().map(number -> "op" + number).collect(Collectors.joining(" "));
    return "the history is not linearizable: "
        + OneLine.of(illegal.kind())
        + (operations.isEmpty() ? "" : " (" + OneLine.of(operations) + ")");
  }

  private String message(long number, String arrow, String other) {
    String text =
        rpc(number)
            .map(rpc -> rpc.request().describeFully(maxJsonLength))
            .orElse("an earlier request");
    return text + " " + arrow + " " + other + " #" + number;
  }

  private String reply(Event.Answered answered) {
    String reply =
        rpc(answered.rpc())
            .map(rpc -> rpc.reply(answered).describe(maxJsonLength) + repeatCount(rpc))
            .orElseGet(() -> RaftMessage.json(answered.reply(), RaftMessage.MAX_JSON_LENGTH));
    return reply + " -> " + caller(answered.rpc()) + " #" + answered.rpc();
  }

  private String repeatCount(RecordedRpc rpc) {
    int times = rejections.map(all -> all.positionInStreak(rpc)).orElse(0);
    return times > 1 ? " (" + times + " times so far)" : "";
  }

  private String arrived(long number) {
    String reply =
        rpc(number)
            .flatMap(RecordedRpc::reply)
            .map(it -> it.describe(maxJsonLength))
            .orElse("a reply");
    return reply + " <- " + receiver(number) + " #" + number;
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

  /** A client may address a server that does not exist. */
  private static String receiver(int server) {
    return server < 0 ? "nobody" : LogLine.server(server);
  }
}
