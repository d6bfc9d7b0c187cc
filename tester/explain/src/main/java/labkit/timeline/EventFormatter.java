package labkit.timeline;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.ServerId;
import labkit.index.Rpc;
import labkit.messages.CommandReader;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;

/**
 * Describes each event in one line, for the text log, the timeline and failure reports.
 *
 * @param maxJsonLength how much to show of a message that is not one of the paper's RPCs
 */
public record EventFormatter(Timeline timeline, int maxJsonLength) {

  private static final int MAX_KEY_LENGTH = 40;

  public EventFormatter(Timeline timeline) {
    this(timeline, RaftMessage.MAX_JSON_LENGTH);
  }

  /** The name of the event's lane (its row in the timeline): "S2", "C0", "net" or "test". */
  public String laneName(Event event) {
    Optional<Integer> server = event.laneServer();
    if (server.isPresent()) {
      return LogLine.server(server.get());
    }
    return switch (event) {
      case Event.Called called -> Caller.client(called.client()).toString();
      case Event.Returned returned -> clientOf(returned.operation());
      case Event.Abandoned(int operation) -> clientOf(operation);
      case Event.Sent sent -> sent.from().toString();
      case Event.Arrived arrived -> arrived.caller().toString();
      case Event.Lost lost -> lost.caller().toString();
      case Event.PartitionChanged _, Event.NetworkModeChanged _ -> "net";
      default -> "test";
    };
  }

  /** Like {@link #describe(Event)}, with what the rest of the run reveals about the event. */
  public String describe(RecordedEvent entry) {
    if (timeline.isShutdown(entry)) {
      return "stopped by kill()";
    }
    return entry.event() instanceof Event.PartitionChanged(List<List<Integer>> sides)
            && timeline.isPartitionEndedByCrash(entry)
        ? "partition: " + describeSides(sides) + " | the other servers are down"
        : describe(entry.event(), timeline.states().after(entry));
  }

  /** Describes an event, without its time and lane. */
  public String describe(Event event) {
    return describe(event, Optional.empty());
  }

  private String describe(Event event, Optional<ServerState> stateAfter) {
    return switch (event) {
      case Event.Called called -> "call op" + called.operation() + " " + OneLine.of(called.text());
      case Event.Returned(int operation, Event.Answer answer, String result, _) ->
          "return op" + operation + " " + describeAnswer(answer, result);
      case Event.Abandoned(int operation) -> "gives up on op" + operation + " without a result";
      case Event.ClientReachChanged(int client, List<Integer> servers, boolean reachesAll) ->
          "%s can reach %s"
              .formatted(
                  client == Caller.TESTER ? "the test" : "client " + client,
                  reachesAll ? "all servers" : describeReachable(servers));
      case Event.Sent it -> request(it) + " -> " + receiver(it) + " #" + it.rpc();
      case Event.Delivered it -> request(it) + " <- " + caller(it) + " #" + it.rpc();
      case Event.Redelivered(Event.Sent it) ->
          request(it) + " again <- " + it.from() + " #" + it.rpc();
      case Event.Answered it -> describeAnswered(it) + " -> " + caller(it) + " #" + it.rpc();
      case Event.Arrived it -> describeArrival(it) + " <- " + receiver(it) + " #" + it.rpc();
      case Event.Lost(long rpc, _, Event.Loss why) ->
          format("%s -> %s #%d %s", request(event), receiver(event), rpc, describeLoss(why));
      case Event.GroupAdded(int group, int servers) ->
          "group %d starts with %d servers, numbered from S%d"
              .formatted(group, servers, ServerId.of(group, 0));
      case Event.GroupRemoved(int group) -> "group " + group + " has left permanently";
      case Event.Started _ -> "started";
      case Event.StateRestored restored -> describeRestore(restored, stateAfter);
      case Event.Accepted(int _, int index, int term) ->
          "start: index " + index + " in term " + term;
      case ContractEvent call -> describeCall(call);
      case Event.Crashed _ -> "crashed";
      case Event.Exited _ -> "exited";
      case Event.RuleBroken(String headline, List<Integer> _) -> "wrong: " + OneLine.of(headline);
      case Event.Saved saved -> describeSave(saved, stateAfter);
      case Event.Applied(int _, int index, Object command) ->
          "applied " + index + ": " + CommandReader.describe(command);
      case Event.SnapshotTaken(int _, int index, int bytes) ->
          format("the service takes a snapshot through index %d (%,d bytes)", index, bytes);
      case Event.SnapshotApplied(int _, int index) -> "applied a snapshot through index " + index;
      case Event.StateObserved(int _, int term, boolean isLeader) ->
          "getState: term " + term + (isLeader ? ", leader" : ", not leader");
      case Event.Annotated(int _, String text) -> "note: " + OneLine.of(text);
      case Event.PeriodicTaskFailed it -> "a periodic task stopped: " + it.exception();
      case Event.Threw it -> "threw " + it.exception();
      case Event.Logged(int _, String topic, String text) -> LogLine.topicAndText(topic, text);
      case Event.PartitionChanged partition ->
          partition.sides().size() > 1
              ? "partition: " + describeSides(partition.sides())
              : "no partition" + (partition.group() > 0 ? " in group " + partition.group() : "");
      case Event.NetworkModeChanged(Event.NetworkMode mode, boolean isOn) ->
          mode.label() + (isOn ? ": on" : ": off");
      case Event.Step(String text, Event.StepResult result) -> describeStep(text, result);
      case Event.ScriptLine(int line, String text, _) -> "line " + line + ": " + OneLine.of(text);
      case Event.Conflict(int index, int first, int second) ->
          "S%d applied a different command at index %d than %s"
              .formatted(second, index, first == second ? "before" : "S" + first);
      case Event.Warned warned -> "note: " + OneLine.of(warned.summary().text());
      case Event.Failed(String why) -> "FAILED: " + OneLine.of(why.strip());
      case Event.NotLinearizable result -> describeNotLinearizable(result);
    };
  }

  /** An RPC's reply in one line, or why there is none. */
  public String describeOutcome(Rpc rpc) {
    String reply = rpc.reply().map(it -> OneLine.of(it.describe())).orElse("");
    if (rpc.arrived().isPresent()) {
      return reply.isEmpty() ? "arrived" : reply;
    }
    if (rpc.loss().isPresent() || rpc.answered().isPresent()) {
      return rpc.loss().map(EventFormatter::describeLoss).orElse("reply in flight")
          + (reply.isEmpty() ? "" : " (" + reply + ")");
    }
    if (rpc.start.nanos() < timeline.keptFromNanos(rpc.to()).orElse(0L)) {
      return "the outcome was not recorded";
    }
    return rpc.delivered().isEmpty() ? "still in flight" : "no reply yet";
  }

  private static String describeLoss(Event.Loss why) {
    return switch (why) {
      case UNREACHABLE -> "lost: receiver unreachable";
      case REQUEST_LOST -> "lost: request dropped";
      case REPLY_LOST -> "lost: reply dropped";
      case HANDLER_FAILED -> "no reply: the handler threw";
      case CUT -> "lost: disconnected or crashed in flight";
    };
  }

  private static String describeCall(ContractEvent event) {
    return switch (event) {
      case ContractEvent.SubmitCalled it ->
          format("submit %d: called with %s", it.call(), CommandReader.describe(it.request()));
      case ContractEvent.StartReturned it ->
          RaftMessage.formatIfKnown("submit ", it.call(), ": ")
              + format(
                  "start() returns %s in term %d",
                  it.index() < 0 ? "not leader" : "index " + it.index(), it.term());
      case ContractEvent.Executed it ->
          format(
              "doOp%s: %s returns %s",
              RaftMessage.formatIfKnown(" for entry ", it.index(), ""),
              CommandReader.describe(it.request()),
              CommandReader.describe(it.result()));
      case ContractEvent.SubmitDone it ->
          format("submit %d: returns Done(%s)", it.call(), CommandReader.describe(it.value()));
      case ContractEvent.SubmitRefused it -> format("submit %d: returns WrongLeader", it.call());
      case ContractEvent.SnapshotCalled it ->
          format("Rsm calls snapshot(%d) with %,d bytes", it.index(), it.snapshotBytes());
      case ContractEvent.Restored it -> format("restore() gets %,d bytes", it.snapshotBytes());
    };
  }

  private static String describeReachable(List<Integer> servers) {
    return servers.isEmpty()
        ? "no server"
        : servers.stream().map(LogLine::server).collect(Collectors.joining(" ", "only ", ""));
  }

  private static String describeRestore(Event.StateRestored restored, Optional<ServerState> state) {
    String text = format("finds %,d bytes of persisted state", restored.stateBytes());
    return restored.snapshotBytes() == 0
        ? text
        : text + ", and a snapshot" + describeSnapshot(state, restored.snapshotBytes());
  }

  private static String describeSave(Event.Saved saved, Optional<ServerState> state) {
    String text = format("persisted %,d bytes", saved.stateBytes());
    return saved.snapshotBytes() == 0 && !saved.hasNewSnapshot()
        ? text
        : text
            + (saved.hasNewSnapshot() ? ", new snapshot" : ", same snapshot")
            + describeSnapshot(state, saved.snapshotBytes());
  }

  private static String describeSnapshot(Optional<ServerState> state, int bytes) {
    return state.map(ServerState::describeSnapshot).orElse("") + format(" (%,d bytes)", bytes);
  }

  /** A key as the timeline shows it. */
  public static String shortenKey(String key) {
    return OneLine.of(key, MAX_KEY_LENGTH);
  }

  /** The sides of a partition: {@code S0 S1 | S2}. */
  public static String describeSides(List<List<Integer>> sides) {
    return sides.stream()
        .map(side -> side.stream().map(LogLine::server).collect(Collectors.joining(" ")))
        .collect(Collectors.joining(" | "));
  }

  /** An error gets no remark, because its operation may have been executed all the same. */
  public static String describeAnswer(Event.Answer answer, String result) {
    return OneLine.of(result) + (answer == Event.Answer.MAYBE ? " (may have been executed)" : "");
  }

  private String clientOf(int operation) {
    return timeline.index.call(operation).map(it -> it.client().toString()).orElse("C?");
  }

  private static String describeStep(String description, Event.StepResult result) {
    String text = OneLine.of(description);
    return switch (result) {
      case NONE -> text;
      case OK -> text + " ... ok";
      case FAILED -> text + " ... FAILED";
    };
  }

  private static String describeNotLinearizable(Event.NotLinearizable result) {
    String operations =
        result.operations().stream()
            .sorted()
            .map(number -> "op" + number)
            .collect(Collectors.joining(" "));
    return "the history is not linearizable: "
        + OneLine.of(result.kind())
        + (operations.isEmpty() ? "" : " (" + OneLine.of(operations) + ")");
  }

  private String request(Event event) {
    return timeline
        .rpcOf(event)
        .map(it -> it.request().describeFully(maxJsonLength))
        .orElse("an earlier request");
  }

  private String describeAnswered(Event.Answered answered) {
    return timeline
        .rpcOf(answered)
        .map(rpc -> rpc.reply(answered).describe(maxJsonLength))
        .orElseGet(() -> OneLine.of(answered.reply().text(), RaftMessage.MAX_JSON_LENGTH));
  }

  private String describeArrival(Event.Arrived arrived) {
    Optional<RaftReply> reply = timeline.rpcOf(arrived).flatMap(Rpc::reply);
    return reply.map(it -> it.describe(maxJsonLength)).orElse("a reply");
  }

  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }

  private String caller(Event event) {
    return timeline.rpcOf(event).map(rpc -> rpc.from().toString()).orElse("?");
  }

  /** Returns "nobody" if a client addressed a server that does not exist. */
  private String receiver(Event event) {
    return timeline.rpcOf(event).map(it -> it.to() < 0 ? "nobody" : "S" + it.to()).orElse("?");
  }
}
