package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.Violation;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import org.jspecify.annotations.Nullable;

/** The last few times that each server sent, received, saved or applied each kind of thing. */
final class Moments {

  enum Point {
    // It has sent a request.
    VOTE_REQUEST,
    RAFT_REQUEST,
    SHARD_REQUEST,
    /** A reply that travels as a request of its own. */
    ONE_WAY_REPLY,
    /** Such a reply that rejects an AppendEntries. */
    ONE_WAY_REJECTION,

    // One of its handlers has returned.
    VOTE_HANDLER,
    APPEND_HANDLER,
    /** For an AppendEntries that it accepted, with the entry in question if there is one. */
    ENTRIES_HANDLER,
    REJECTING_HANDLER,
    INSTALL_HANDLER,
    RAFT_HANDLER,
    FREEZE_HANDLER,
    MOVE_HANDLER,
    SERVICE_HANDLER,

    // A reply has reached it.
    VOTE_REPLY,
    REPLICATION_REPLY,
    SHARD_REPLY,

    // One of its layers has called another.
    SAVE,
    ENTRY,
    SNAPSHOT,
    SNAPSHOT_CALL,
    /** For the entry in question, if there is one. */
    START,
    REFUSAL,

    // Its getState() or start() has said that it is the leader.
    LEADERSHIP,
    ACCEPTANCE;

    boolean isHandler() {
      return compareTo(VOTE_HANDLER) >= 0 && compareTo(SERVICE_HANDLER) <= 0;
    }
  }

  static final int NO_PEER = Integer.MIN_VALUE;

  /** The newest may be one that no code has reacted to yet. */
  private static final int MAX_PER_POINT = 3;

  /** Bounds the RPCs that never end, because a server has crashed. */
  private static final int MAX_OPEN_RPCS = 20_000;

  /**
   * One event, and the steps around it.
   *
   * @param input what the thread received, such as {@code S1's AppendEntries}
   * @param begin the number of the first step that can be a reaction to it
   * @param output the step that produced it, if the solution's did
   * @param remark what is wrong with it, if anything, as a sentence
   */
  record Moment(
      Point point,
      int server,
      int peer,
      long nanos,
      String input,
      int thread,
      int begin,
      @Nullable Step output,
      Optional<String> remark) {}

  private record Key(Point point, int server, int peer) {}

  private static final class Rpc {
    final int from;
    final int to;
    final int callingThread;
    final String name;
    final List<Point> handlers = new ArrayList<>();
    @Nullable Point reply;
    int begin;

    Rpc(Event.Sent sent, int callingThread, String name) {
      from = sent.from().server().orElse(-1);
      to = sent.to();
      this.callingThread = callingThread;
      this.name = name;
    }

    boolean isOneWayReply() {
      return handlers.contains(Point.VOTE_REPLY) || handlers.contains(Point.REPLICATION_REPLY);
    }
  }

  private final List<Integer> indexes;
  private final int shard;
  private final Map<Key, List<Moment>> latest = new HashMap<>();
  private final SequencedMap<Long, Rpc> rpcs = new LinkedHashMap<>();
  private final ChangedReplies replies = new ChangedReplies();

  /** If so, what a Raft handler returns is only a receipt. */
  private boolean areRepliesOneWay;

  // Of the event that is being recorded.
  private long nanos;
  private int thread;
  private int nextStep;
  private @Nullable Step cause;

  /** Pays special attention to these log indexes, and to this shard if it is not NO_SHARD. */
  Moments(List<Integer> indexes, int shard) {
    this.indexes = indexes.stream().limit(1).toList();
    this.shard = shard;
  }

  /** The request is present if the event sends one. */
  void onEvent(
      Event event,
      Optional<RaftMessage> request,
      long atNanos,
      int runningThread,
      int stepCount,
      @Nullable Step causingStep) {
    nanos = atNanos;
    thread = runningThread;
    nextStep = stepCount;
    cause = causingStep;
    replies.onEvent(event, thread);
    switch (event) {
      case Event.Sent sent -> onSent(sent, request.orElseThrow());
      case Event.Redelivered(Event.Sent copy) ->
          rpcs.put(copy.rpc(), classify(copy, request.orElseThrow()));
      case Event.Delivered it ->
          Optional.ofNullable(rpcs.get(it.rpc())).ifPresent(rpc -> rpc.begin = nextStep);
      case Event.Answered it ->
          Optional.ofNullable(rpcs.get(it.rpc())).ifPresent(rpc -> onAnswered(rpc, it));
      case Event.Arrived it -> Optional.ofNullable(rpcs.remove(it.rpc())).ifPresent(this::onReply);
      case Event.Lost it -> rpcs.remove(it.rpc());
      case Event.Saved it -> add(Point.SAVE, it.server(), NO_PEER, "");
      case Event.Applied it -> add(Point.ENTRY, it.server(), NO_PEER, "entry " + it.index());
      case Event.SnapshotApplied(int server, int index) ->
          add(Point.SNAPSHOT, server, NO_PEER, "the snapshot through index " + index);
      case ContractEvent.SnapshotCalled it -> add(Point.SNAPSHOT_CALL, it.server(), NO_PEER, "");
      case ContractEvent.SubmitRefused it -> add(Point.REFUSAL, it.server(), NO_PEER, "");
      case ContractEvent.StartReturned it -> onStarted(it);
      case Event.Accepted it -> add(Point.ACCEPTANCE, it.server(), NO_PEER, "");
      case Event.StateObserved it when it.isLeader() ->
          add(Point.LEADERSHIP, it.server(), NO_PEER, "");
      default -> {}
    }
  }

  private void onStarted(ContractEvent.StartReturned start) {
    if (start.index() > 0) {
      add(Point.ACCEPTANCE, start.server(), NO_PEER, "");
    }
    if (indexes.stream().allMatch(it -> it == start.index())) {
      String input = "start() returned index %d in term %d".formatted(start.index(), start.term());
      add(Point.START, start.server(), NO_PEER, input);
    }
  }

  private void onSent(Event.Sent sent, RaftMessage request) {
    Rpc rpc = classify(sent, request);
    rpcs.put(sent.rpc(), rpc);
    if (rpcs.size() > MAX_OPEN_RPCS) {
      rpcs.pollFirstEntry();
    }
    if (rpc.isOneWayReply()) {
      areRepliesOneWay = true;
      add(Point.ONE_WAY_REPLY, rpc.from, rpc.to, "");
      if (isRejection(sent.request())) {
        add(Point.ONE_WAY_REJECTION, rpc.from, rpc.to, "");
      }
    } else if (rpc.handlers.contains(Point.VOTE_HANDLER)) {
      add(Point.VOTE_REQUEST, rpc.from, rpc.to, "");
    } else if (rpc.handlers.contains(Point.RAFT_HANDLER)) {
      add(Point.RAFT_REQUEST, rpc.from, rpc.to, "");
    } else if (rpc.handlers.contains(Point.MOVE_HANDLER)) {
      add(Point.SHARD_REQUEST, rpc.from, rpc.to, "");
    }
  }

  private Rpc classify(Event.Sent sent, RaftMessage request) {
    String name = request.kind.paperName.isEmpty() ? request.methodName() : request.kind.paperName;
    Rpc rpc = new Rpc(sent, thread, name);
    rpc.handlers.add(
        request.kind == RaftMessage.Kind.CLIENT ? Point.SERVICE_HANDLER : Point.RAFT_HANDLER);
    switch (request.kind) {
      case REQUEST_VOTE, PRE_VOTE -> {
        rpc.handlers.add(Point.VOTE_HANDLER);
        rpc.reply = Point.VOTE_REPLY;
      }
      case APPEND_ENTRIES -> {
        rpc.handlers.add(Point.APPEND_HANDLER);
        if (request.entryCount() > 0
            && indexes.stream().allMatch(i -> request.prevLogIndex < i && !request.endsBefore(i))) {
          rpc.handlers.add(Point.ENTRIES_HANDLER);
        }
        rpc.reply = Point.REPLICATION_REPLY;
      }
      case INSTALL_SNAPSHOT, SNAPSHOT_CHUNK -> {
        rpc.handlers.add(Point.INSTALL_HANDLER);
        rpc.reply = Point.REPLICATION_REPLY;
      }
      case CLIENT -> classifyMove(rpc, sent);
      case OTHER -> {
        String text = MessageFields.normalize(sent.request().truncated().text());
        if (text.contains("\"votegranted\"")) {
          rpc.handlers.add(Point.VOTE_REPLY);
        } else if (text.contains("\"success\"")) {
          rpc.handlers.add(Point.REPLICATION_REPLY);
        }
      }
    }
    return rpc;
  }

  private void classifyMove(Rpc rpc, Event.Sent sent) {
    String name = rpc.name.toLowerCase(Locale.ROOT);
    if (name.endsWith("shard")
        && (shard == Violation.NO_SHARD
            || MessageFields.of(sent.request()).number("shard") == shard)) {
      rpc.handlers.add(Point.MOVE_HANDLER);
      rpc.reply = Point.SHARD_REPLY;
      if (name.startsWith("freeze")) {
        rpc.handlers.add(Point.FREEZE_HANDLER);
      }
    }
  }

  private void onAnswered(Rpc rpc, Event.Answered answered) {
    List<Point> points = new ArrayList<>(rpc.handlers);
    if (points.contains(Point.APPEND_HANDLER) && isRejection(answered.reply())) {
      points.remove(Point.ENTRIES_HANDLER);
      points.add(Point.REJECTING_HANDLER);
    }
    Optional<String> remark = Optional.empty();
    if (points.contains(Point.MOVE_HANDLER)) {
      if (replies.wasRefused(thread)) {
        return; // a server that is not the leader has no part in the move
      }
      remark = replies.describe(answered, rpc.name, thread);
    }
    String input =
        (rpc.from < 0 ? "a client's " : "S" + rpc.from + "'s ")
            + (rpc.isOneWayReply() ? "reply" : rpc.name);
    Step reply = areRepliesOneWay && points.contains(Point.RAFT_HANDLER) ? null : cause;
    for (Point point : points) {
      add(new Moment(point, rpc.to, rpc.from, nanos, input, thread, rpc.begin, reply, remark));
    }
  }

  /** The reply may be inside an envelope. */
  private static boolean isRejection(MessageJson reply) {
    return MessageFields.of(reply).isFalse("success")
        || reply.truncated().text().contains("\"success\":false");
  }

  private void onReply(Rpc rpc) {
    if (rpc.reply != null && !(areRepliesOneWay && rpc.handlers.contains(Point.RAFT_HANDLER))) {
      String input = "S%d's reply to %s".formatted(rpc.to, rpc.name);
      add(
          new Moment(
              rpc.reply,
              rpc.from,
              rpc.to,
              nanos,
              input,
              rpc.callingThread,
              nextStep,
              null,
              Optional.empty()));
    }
  }

  private void add(Point point, int server, int peer, String input) {
    add(new Moment(point, server, peer, nanos, input, thread, nextStep, cause, Optional.empty()));
  }

  private void add(Moment moment) {
    List<Moment> recent =
        latest.computeIfAbsent(
            new Key(moment.point, moment.server, moment.peer), _ -> new ArrayList<>());
    recent.add(moment);
    if (recent.size() > MAX_PER_POINT) {
      recent.removeFirst();
    }
  }

  /** Those so far, newest first. */
  List<Moment> newestFirst() {
    return latest.values().stream()
        .flatMap(List::stream)
        .sorted(
            Comparator.comparingLong(Moment::nanos)
                .thenComparingInt(Moment::begin)
                .thenComparing(Moment::point)
                .thenComparingInt(Moment::server)
                .thenComparingInt(Moment::peer)
                .reversed())
        .toList();
  }
}
