package labkit.viewer;

import com.google.gson.Gson;
import java.util.List;
import labkit.events.Assumption;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OperationText;
import labkit.timeline.Labels;
import labkit.timeline.SyntheticRun;

/** Builds runs of a replicated service on three servers, in which every Put and Get is on "k". */
final class ServiceRun {

  record Op(long id, Object req) {}

  record PutArgs(String key, String value, long version) {}

  record GetArgs(String key) {}

  record Inc() {}

  record Dec() {}

  /** A request as the applied object, and as JSON in single quotes. */
  record Command(Object object, String json) {}

  final SyntheticRun run = SyntheticRun.watched().start(3);

  ServiceRun() {
    run.recording()
        .log()
        .diagnosis()
        .waive(Assumption.RAFT); // these runs omit most of Raft's messages
  }

  static Command put(String value, long version) {
    String json = "{'PutArgs':{'key':'k','value':'%s','version':%d}}".formatted(value, version);
    return new Command(new PutArgs("k", value, version), json);
  }

  static Command get() {
    return new Command(new GetArgs("k"), "{'GetArgs':{'key':'k'}}");
  }

  void callPut(int client, String value, long version) {
    run.call(client, "k", OperationText.put("k", value, version));
  }

  void callGet(int client) {
    run.call(client, "k", OperationText.get("k"));
  }

  /** A client's request reaches a server. Returns the RPC's number. */
  long deliver(int client, int server, Command command) {
    Caller from = Caller.client(client);
    switch (command.object) {
      case PutArgs it -> run.send(from, server, "Kv.put", new Gson().toJson(it));
      case GetArgs it -> run.send(from, server, "Kv.get", new Gson().toJson(it));
      default -> run.send(from, server, "Kv.handle", command.json);
    }
    return run.deliver(server).lastRpc();
  }

  void reply(long rpc, int client, int server, String json) {
    run.add(new Event.Answered(rpc, server, SyntheticRun.json(json)));
    run.add(new Event.Arrived(rpc, Caller.client(client)));
  }

  /** A leader sends a new entry to a follower, which accepts it. */
  void append(int leader, int follower, int term, int index, Command command) {
    String request =
        ("{'term':%d,'prevLogIndex':%d,'prevLogTerm':0,'leaderCommit':0,"
                + "'entries':[{'term':%d,'command':{'Op':{'id':%d,'req':%s}}}]}")
            .formatted(term, index - 1, term, index, command.json);
    run.send(leader, follower, "Raft.appendEntries", request).accept(follower, term).arrive();
  }

  void apply(int index, Command command, int... servers) {
    for (int server : servers) {
      run.add(new Event.Applied(server, index, new Op(index, command.object)));
    }
  }

  /** C0's Put succeeds at once on S0, which leads term 1, and is applied on S0 and S1. */
  void commitPut(int index, String value, long version, Command command) {
    callPut(0, value, version);
    long rpc = deliver(0, 0, command);
    append(0, 1, 1, index, command);
    apply(index, command, 0, 1);
    reply(rpc, 0, 0, "{'err':'OK'}");
    run.done("OK");
  }

  PageData page() {
    return SampleRuns.page(run.fail("wrong"), "wrong");
  }

  /** Attempt 1 is turned down but commits at index 1, and attempt 3 then fails at index 2. */
  static ServiceRun retriedPut(Event.Answer answer, String result) {
    ServiceRun it = new ServiceRun();
    Command put = put("a", 0);
    it.callPut(0, "a", 0);
    long first = it.deliver(0, 0, put);
    it.append(0, 1, 1, 1, put);
    it.reply(first, 0, 0, "{'err':'ErrWrongLeader'}");
    it.reply(it.deliver(0, 2, put), 0, 2, "{'err':'ErrWrongLeader'}");
    long third = it.deliver(0, 1, put);
    it.append(1, 0, 2, 2, put);
    it.apply(1, put, 1);
    it.apply(2, put, 1);
    it.reply(third, 0, 1, "{'err':'ErrVersion'}");
    it.run.add(Labels.returned(1, answer, result));
    return it;
  }

  /** S2 gets index 2 in a snapshot from S0, becomes the leader, and still reads version 1. */
  static ServiceRun staleAfterSnapshot() {
    ServiceRun it = new ServiceRun();
    it.commitPut(1, "a", 0, put("a", 0));
    it.apply(1, put("a", 0), 2);
    it.commitPut(2, "b", 1, put("b", 1));
    int missed = it.run.lastOperation();
    it.run.send(
        0, 2, "Raft.installSnapshot", "{'term':1,'lastIncludedIndex':2,'lastIncludedTerm':1}");
    it.run.answer(2, "{'term':1}").add(new Event.SnapshotApplied(2, 2));
    it.callGet(1);
    long rpc = it.deliver(1, 2, get());
    it.append(2, 1, 2, 3, get());
    it.apply(3, get(), 2);
    it.reply(rpc, 1, 2, "{'err':'OK','value':'a','version':1}");
    int get = it.run.done(OperationText.value("a", 1)).lastOperation();
    List<String> explanation = List.of("a Get returned version 1");
    it.run.add(new Event.NotLinearizable("stale read", explanation, List.of(missed, get)));
    return it;
  }

  /** Two Decs wait at S0. An Inc replaces the first one's entry, and C0 gets the Inc's result. */
  static ServiceRun overwrittenSubmit() {
    ServiceRun it = new ServiceRun();
    Command dec = new Command(new Dec(), "{'Dec':{}}");
    Command inc = new Command(new Inc(), "{'Inc':{}}");
    int first = it.run.call(0, "", OperationText.submit("Dec[]", 0)).lastOperation();
    it.run.call(1, "", OperationText.submit("Dec[]", 0));
    it.append(0, 2, 1, 1, dec);
    it.append(0, 2, 1, 2, dec);
    it.run.call(2, "", OperationText.submit("Inc[]", 1));
    it.append(1, 0, 2, 1, inc);
    it.apply(1, inc, 1);
    it.run.done("IncRep[n=1]");
    it.apply(1, inc, 0);
    it.run.add(Labels.returned(first, Event.Answer.DONE, "IncRep[n=1]"));
    return it;
  }
}
