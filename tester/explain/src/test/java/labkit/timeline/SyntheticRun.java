package labkit.timeline;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventHooks;
import labkit.events.EventListener;
import labkit.events.EventLog;
import labkit.events.MessageDetail;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.ServerId;
import labkit.events.ThreadSentence;
import labkit.events.ThreadSentence.ServerThread;
import labkit.events.TraceLevel;
import labkit.hints.RunHints;
import labkit.monitors.GuardedMonitors;
import labkit.monitors.Pace;
import labkit.report.TextLog;

/**
 * Builds a run by hand, for tests. Each call adds an event one millisecond after the previous one.
 * Messages use the reference solution's JSON, written with single quotes.
 */
public final class SyntheticRun {

  public static final RunSummary PASSED =
      new RunSummary(RunSummary.Result.PASSED, "", Report.EMPTY, "", true);

  private static final long STEP_NANOS = 1_000_000;

  private long now;
  private long lastRpc;
  private Caller lastCaller = Caller.server(0);
  private int lastOperation;
  private final EventLog log;
  private final List<RecordedEvent> untruncated = new ArrayList<>();

  public SyntheticRun() {
    log = new EventLog(() -> now);
  }

  private SyntheticRun(TraceLevel traces) {
    log = new EventLog(() -> now, traces);
  }

  /** The number of the RPC that was sent last. */
  public long lastRpc() {
    return lastRpc;
  }

  /** Creates a run that the monitors watch, so that its reports include their violations. */
  public static SyntheticRun watched() {
    EventHooks.setListenerFactory(_ -> newMonitors(Pace.STEADY));
    return new SyntheticRun(TraceLevel.FULL);
  }

  public RecordedRun recording() {
    return new RecordedRun("TestSomething", 17, log);
  }

  /** Sends a listener all events so far, without truncation. */
  public <L extends EventListener> L replayTo(L listener) {
    untruncated.forEach(listener::onEvent);
    return listener;
  }

  /** Monitors that have seen all events so far. */
  public EventListener monitors() {
    return replayTo(newMonitors(Pace.STEADY));
  }

  /** An internal error fails the test, instead of only switching a monitor off. */
  public static EventListener newMonitors(Pace pace) {
    return new GuardedMonitors(
        shards -> new RunHints(pace, shards, OptionalInt::empty),
        note -> {
          throw new AssertionError(note);
        });
  }

  public long nowNanos() {
    return now;
  }

  public Timeline timeline() {
    return Timeline.of(recording());
  }

  public String textLog(RunSummary summary) throws IOException {
    StringWriter out = new StringWriter();
    TextLog.write(out, timeline(), summary, MessageDetail.SHORT);
    return out.toString();
  }

  /** The server's inferred state after all events so far. */
  public ServerState state(int server) {
    return timeline().states().at(server, Long.MAX_VALUE);
  }

  public SyntheticRun add(Event event) {
    log.add(event, /* position= */ null);
    untruncated.add(new RecordedEvent(untruncated.size(), now, event, null));
    now += STEP_NANOS;
    return this;
  }

  public SyntheticRun at(double seconds) {
    now = Math.round(seconds * 1e9);
    return this;
  }

  void pause(double seconds) {
    now += Math.round(seconds * 1e9);
  }

  /** Starts this many servers. */
  public SyntheticRun start(int servers) {
    for (int i = 0; i < servers; i++) {
      add(new Event.Started(i));
    }
    return this;
  }

  /** Adds a group, and starts its three servers. */
  public SyntheticRun startGroup(int group) {
    add(new Event.GroupAdded(group, 3));
    IntStream.range(0, 3).forEach(i -> add(new Event.Started(ServerId.of(group, i))));
    return this;
  }

  public SyntheticRun partition(List<List<Integer>> sides) {
    return add(new Event.PartitionChanged(sides));
  }

  /** A request from server to server. */
  public SyntheticRun send(int from, int to, String method, String request) {
    return send(Caller.server(from), to, method, request);
  }

  public SyntheticRun send(Caller from, int to, String method, String request) {
    lastCaller = from;
    return add(new Event.Sent(++lastRpc, from, to, method, json(request)));
  }

  /** A Get from a client to server 0. */
  public SyntheticRun request(int client, String key) {
    return send(Caller.client(client), 0, "KVServer.get", "{'key':'" + key + "'}");
  }

  /** The last request arrives. */
  public SyntheticRun deliver(int server) {
    return add(new Event.Delivered(lastRpc, server));
  }

  /** The last request arrives and is answered. */
  public SyntheticRun answer(int server, String reply) {
    return deliver(server).add(new Event.Answered(lastRpc, server, json(reply)));
  }

  /** The last reply arrives. */
  public SyntheticRun arrive() {
    return add(new Event.Arrived(lastRpc, lastCaller));
  }

  public SyntheticRun lose(int caller, Event.Loss why) {
    return add(new Event.Lost(lastRpc, Caller.server(caller), why));
  }

  public SyntheticRun requestVote(int from, int to, int term, int lastIndex) {
    String request =
        "{'term':%d,'candidateId':%d,'lastLogIndex':%d,'lastLogTerm':1}"
            .formatted(term, from, lastIndex);
    return send(from, to, "Raft.requestVote", request);
  }

  public SyntheticRun vote(int server, int term) {
    return answer(server, "{'term':%d,'voteGranted':true}".formatted(term));
  }

  public SyntheticRun appendEntries(
      int from, int to, int term, int prevLogIndex, int entries, int commit) {
    return send(
        from, to, "Raft.appendEntries", appendEntries(from, term, prevLogIndex, entries, commit));
  }

  static String appendEntries(int from, int term, int prevLogIndex, int entries, int commit) {
    return "{'term':%d,'leaderId':%d,'prevLogIndex':%d,'prevLogTerm':1,'entries':%s,'leaderCommit':%d}"
        .formatted(
            term,
            from,
            prevLogIndex,
            Collections.nCopies(entries, "{'term':%d,'command':{'Op':{'id':1}}}".formatted(term)),
            commit);
  }

  public SyntheticRun accept(int server, int term) {
    return answer(server, "{'term':%d,'success':true}".formatted(term));
  }

  public SyntheticRun refuse(int server, int term) {
    return answer(server, "{'term':%d,'success':false}".formatted(term));
  }

  public SyntheticRun call(int client, String what) {
    return call(client, "x", what);
  }

  public SyntheticRun call(int client, String key, String what) {
    return add(Labels.called(client, ++lastOperation, key, what));
  }

  /** The number of the operation that was called last. */
  public int lastOperation() {
    return lastOperation;
  }

  /** The operation that was called last returns. */
  public SyntheticRun done(String answer) {
    return add(Labels.returned(lastOperation, Event.Answer.DONE, answer));
  }

  public SyntheticRun fail(String why) {
    log.diagnosis().onFailure(/* failingServer= */ Optional.empty());
    return add(new Event.Failed(why));
  }

  /** Converts JSON with single quotes to a message. */
  public static MessageJson json(String text) {
    return MessageJson.whole(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).truncated();
  }

  /** The summary of a failed run, whose first line is the reason. */
  public static RunSummary failed(String... lines) {
    String reason = lines.length == 0 ? "" : lines[0];
    return new RunSummary(
        RunSummary.Result.FAILED,
        reason,
        Report.of(Report.Role.MESSAGE, 0, List.of(lines)),
        "make SEED=17 kvraft1",
        true);
  }

  public static Event deadlock() {
    ServerThread raft = thread("raft", 0);
    ServerThread handler = thread("handler", 1);
    return new Event.Warned(
        Event.Warning.DEADLOCK,
        ThreadSentence.of("deadlock: ", raft, " waits for itself, in the end"),
        List.of(
            ThreadSentence.of(raft, " waits for the reply of ", handler),
            ThreadSentence.of(handler, " waits for a lock")));
  }

  public static ServerThread thread(String name, int server) {
    return new ServerThread(server, name, name + " of server-0-" + server);
  }
}
