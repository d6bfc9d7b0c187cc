package labkit.timeline;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventListener;
import labkit.events.EventLog;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Traces;

/**
 * A run that was made up: each line is an event, a millisecond after the one before. Requests and
 * replies are JSON as the reference solution has it, with single quotes.
 */
public final class Script {

  private static final long STEP_NANOS = 1_000_000;

  private long now;
  private long lastRpc;
  private int lastOperation;
  private final EventLog log;
  private final List<RecordedEvent> whole = new ArrayList<>();

  public Script() {
    log = new EventLog(() -> now);
  }

  private Script(Traces traces) {
    log = new EventLog(() -> now, traces);
  }

  /** The number of the RPC that was sent last. */
  public long lastRpc() {
    return lastRpc;
  }

  /** One that is watched by whoever watches new logs. */
  public static Script watched() {
    return new Script(Traces.KEPT);
  }

  public RecordedRun recording() {
    return new RecordedRun("TestSomething", 17, log);
  }

  /** Gives a listener all events so far, also what a log does not keep of them. */
  public <L extends EventListener> L shownTo(L listener) {
    whole.forEach(listener::take);
    return listener;
  }

  public Timeline timeline() {
    return Timeline.of(recording());
  }

  /** What is known of a server now. */
  public ServerState state(int server) {
    Timeline timeline = timeline();
    ServerStates servers = new ServerStates(timeline);
    timeline.entries().forEach(servers::take);
    return servers.of(server);
  }

  @CanIgnoreReturnValue
  public Script add(Event event) {
    log.add(event);
    whole.add(new RecordedEvent(whole.size(), now, event, null));
    now += STEP_NANOS;
    return this;
  }

  @CanIgnoreReturnValue
  public Script at(double seconds) {
    now = Math.round(seconds * 1e9);
    return this;
  }

  /** Time passes. */
  void pause(double seconds) {
    now += Math.round(seconds * 1e9);
  }

  /** So many servers start. */
  @CanIgnoreReturnValue
  public Script start(int servers) {
    for (int i = 0; i < servers; i++) {
      add(new Event.Started(i));
    }
    return this;
  }

  @CanIgnoreReturnValue
  public Script parted(List<List<Integer>> sides) {
    return add(new Event.Parted(sides));
  }

  /** A request from server to server. */
  @CanIgnoreReturnValue
  public Script send(int from, int to, String method, String request) {
    return send(Caller.server(from), to, method, request);
  }

  @CanIgnoreReturnValue
  public Script send(Caller from, int to, String method, String request) {
    return add(new Event.Sent(++lastRpc, from, to, method, json(request)));
  }

  /** A Get from a client to server 0. */
  @CanIgnoreReturnValue
  public Script request(int client, String key) {
    return send(Caller.client(client), 0, "KVServer.get", "{'key':'" + key + "'}");
  }

  /** The last reply arrives at a client. */
  @CanIgnoreReturnValue
  public Script arrived() {
    return add(new Event.Arrived(lastRpc, Caller.client(0)));
  }

  /** The last request arrives. */
  @CanIgnoreReturnValue
  public Script deliver(int server) {
    return add(new Event.Delivered(lastRpc, server));
  }

  /** The last request arrives and is answered. */
  @CanIgnoreReturnValue
  public Script answer(int server, String reply) {
    add(new Event.Delivered(lastRpc, server));
    return add(new Event.Answered(lastRpc, server, json(reply)));
  }

  /** The last reply arrives. */
  @CanIgnoreReturnValue
  public Script arrive(int server) {
    return add(new Event.Arrived(lastRpc, Caller.server(server)));
  }

  @CanIgnoreReturnValue
  public Script lose(int caller, Event.Loss why) {
    return add(new Event.Lost(lastRpc, Caller.server(caller), why));
  }

  @CanIgnoreReturnValue
  public Script requestVote(int from, int to, int term, int lastIndex) {
    return send(
        from,
        to,
        "Raft.requestVote",
        "{'term':%d,'candidateId':%d,'lastLogIndex':%d,'lastLogTerm':1}"
            .formatted(term, from, lastIndex));
  }

  @CanIgnoreReturnValue
  public Script vote(int server, int term) {
    return answer(server, "{'term':%d,'voteGranted':true}".formatted(term));
  }

  @CanIgnoreReturnValue
  public Script appendEntries(int from, int to, int term, int before, int entries, int commit) {
    return send(from, to, "Raft.appendEntries", appendEntries(from, term, before, entries, commit));
  }

  static String appendEntries(int from, int term, int before, int entries, int commit) {
    return "{'term':%d,'leaderId':%d,'prevLogIndex':%d,'prevLogTerm':1,'entries':%s,'leaderCommit':%d}"
        .formatted(
            term,
            from,
            before,
            Collections.nCopies(entries, "{'term':%d,'command':{'Op':{'id':1}}}".formatted(term)),
            commit);
  }

  @CanIgnoreReturnValue
  public Script accept(int server, int term) {
    return answer(server, "{'term':%d,'success':true}".formatted(term));
  }

  @CanIgnoreReturnValue
  public Script refuse(int server, int term) {
    return answer(server, "{'term':%d,'success':false}".formatted(term));
  }

  @CanIgnoreReturnValue
  public Script call(int client, String what) {
    return call(client, "x", what);
  }

  @CanIgnoreReturnValue
  public Script call(int client, String key, String what) {
    return add(new Event.Called(client, ++lastOperation, key, what));
  }

  /** The number of the operation that was called last. */
  public int lastOperation() {
    return lastOperation;
  }

  /** The operation that was called last returns. */
  @CanIgnoreReturnValue
  public Script done(String answer) {
    return add(new Event.Returned(lastOperation, Event.Answer.DONE, answer));
  }

  @CanIgnoreReturnValue
  public Script fail(String why) {
    return add(new Event.Failed(why));
  }

  /** The bytes of a message. */
  public static MessageJson json(String text) {
    return MessageJson.whole(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).kept();
  }

  /** A report of a run that has failed; the first line says why. */
  public static RunSummary failed(String... lines) {
    String reason = lines.length == 0 ? "" : lines[0];
    return new RunSummary(
        RunSummary.Result.FAILED, reason, List.of(lines), "make SEED=17 kvraft1", true);
  }
}
