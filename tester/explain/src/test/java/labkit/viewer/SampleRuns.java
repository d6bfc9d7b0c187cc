package labkit.viewer;

import static labkit.timeline.SyntheticRun.deadlock;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.RecordedRun;
import labkit.events.ThreadSentence;
import labkit.timeline.SimilarRun;
import labkit.timeline.SyntheticRun;
import labkit.timeline.Timeline;

/** Synthetic runs for the timeline's tests. */
final class SampleRuns {

  /** Too large for a JavaScript number. */
  static final long SEED = 7_234_567_890_123_456_789L;

  private SampleRuns() {}

  static PageData page(SyntheticRun run, String... lines) {
    return page("TestSample", run, lines);
  }

  private static PageData page(String test, SyntheticRun run, String... lines) {
    RecordedRun recording = new RecordedRun(test, SEED, run.recording().log());
    return PageBuilder.build(Timeline.of(recording), SyntheticRun.failed(lines));
  }

  /** A failed run, with a passing one for comparison. */
  static PageData withPassingRun(SyntheticRun failing, SyntheticRun passing) {
    Optional<SimilarRun> similar = Optional.of(new SimilarRun(passing.recording(), "passes"));
    Timeline timeline = failing.timeline();
    return new PageBuilder(timeline).build(SyntheticRun.failed("wrong"), similar, Optional.empty());
  }

  /** An isolated leader serves a Get locally, after a new leader has changed the value. */
  static PageData staleRead(int clients) {
    SyntheticRun run = new SyntheticRun().start(5);
    run.at(0.01).add(new Event.NetworkModeChanged(Event.NetworkMode.UNRELIABLE, true));
    elect(run, 0.25, 0, 7, List.of(1, 2, 3, 4));
    int index = 0;
    for (int i = 0; i < 60; i++) { // commands and heartbeats in turn
      double at = 0.27 + 0.03 * i;
      int entries = i % 3 == 0 ? 1 : 0;
      for (int to = 1; to < 5; to++) {
        append(run, at + 0.00002 * to, 0, to, 7, index, entries, (i + to) % 17 == 0);
      }
      index += entries;
      for (int server = 0; server < 5 && entries > 0; server++) {
        run.at(at + 0.005).add(new Event.Saved(server, 412, 0, false));
        run.at(at + 0.022).add(new Event.Applied(server, index, "x"));
      }
    }
    run.at(2.1).partition(List.of(List.of(0, 1), List.of(2, 3, 4)));
    elect(run, 2.45, 2, 8, List.of(3, 4));
    for (int to = 0; to < 2; to++) {
      run.at(2.45).requestVote(2, to, 8, index).at(2.472).lose(2, Event.Loss.UNREACHABLE);
    }
    for (int i = 0; i < 7; i++) {
      append(run, 2.47 + 0.06 * i, 2, 3, 8, index, 0, false);
    }
    append(run, 2.575, 0, 1, 7, index, 1, false);
    append(run, 2.612, 2, 3, 8, index, 1, false);
    run.at(2.744).add(new Event.Annotated(0, "read from my own state: I am leader"));
    run.at(2.8).add(new Event.Crashed(4)).at(3.1).add(new Event.Started(4));
    run.at(3.3).partition(List.of(List.of(0, 1, 2, 3, 4)));
    append(run, 3.32, 2, 0, 8, index, 1, false);
    Random random = new Random(1);
    for (double at = 0.9; at < 2.56; at += 0.023) {
      run.at(at).call(random.nextInt(clients), "y", "Get(\"y\")").at(at + 0.021).done("\"v\"");
    }
    run.at(2.57).call(0, "x", "Put(\"x\", \"3\", version 1)");
    run.at(2.6).call(2, "y", "Put(\"y\", \"w\", version 40)").at(2.7).done("OK");
    call(run, 1, 2, 2.61, 2.655, "Put(\"x\", \"2\", version 1)", "OK");
    int put = run.lastOperation();
    call(run, 2, 0, 2.74, 2.752, "Get(\"x\")", "\"1\", version 1");
    int get = run.lastOperation();
    run.at(2.78).call(1, "x", "Get(\"x\")").at(2.83).done("\"2\", version 2");
    run.at(3.8).add(new Event.NotLinearizable("stale read", List.of("because"), List.of(put, get)));
    return page(run.fail("history is not linearizable"), "history is not linearizable");
  }

  private static void elect(
      SyntheticRun run, double at, int leader, int term, List<Integer> voters) {
    for (int voter : voters) {
      run.at(at).requestVote(leader, voter, term, 20);
      run.at(at + 0.006).vote(voter, term).at(at + 0.012).arrive();
    }
  }

  private static void append(
      SyntheticRun run,
      double at,
      int from,
      int to,
      int term,
      int prevLogIndex,
      int entries,
      boolean isLost) {
    run.at(at).appendEntries(from, to, term, prevLogIndex, entries, prevLogIndex);
    if (isLost) {
      run.at(at + 0.009).lose(from, Event.Loss.REQUEST_LOST);
    } else {
      run.at(at + 0.006).accept(to, term).at(at + 0.014).arrive();
    }
  }

  /** Adds an operation on x, with its request and the server's reply. */
  private static void call(
      SyntheticRun run,
      int client,
      int server,
      double from,
      double to,
      String what,
      String answer) {
    run.at(from).call(client, what).at(to).done(answer);
    String method = what.startsWith("Put") ? "KVServer.put" : "KVServer.get";
    run.at(from).send(Caller.client(client), server, method, "{'key':'x'}");
    run.at(from + 0.003).answer(server, "{'err':'OK'}").at(to - 0.001).arrive();
  }

  /** Many clients, keys and messages, with a stale read on one key. */
  static PageData crowd() {
    SyntheticRun run = new SyntheticRun().start(7);
    append(run, 0.02, 0, 1, 1, 0, 0, false);
    call(run, 0, 0, 0.4, 0.45, "Put(\"x\", \"2\", version 1)", "OK");
    call(run, 1, 0, 0.47, 0.5, "Get(\"x\")", "\"1\", version 1");
    run.at(0.9).add(new Event.NotLinearizable("stale read", List.of(), List.of(1, 2)));
    for (int client = 2; client < 45; client++) {
      run.at(0.3).call(client, "k" + client, "Get(\"k" + client + "\")").at(0.6).done("ErrNoKey");
      for (int i = 0; i < 10; i++) {
        double at = 0.31 + 0.001 * client + 0.02 * i;
        run.at(at).send(Caller.client(client), i % 7, "KVServer.get", "{'key':'k" + client + "'}");
        run.at(at + 0.003).answer(i % 7, "{'err':'ErrWrongLeader'}").at(at + 0.01).arrive();
        append(run, at, 0, 1 + i % 6, 1, client, 1, i % 2 == 0);
      }
    }
    return page(run, "wrong");
  }

  /** Two servers have applied different commands. */
  static PageData conflict() {
    SyntheticRun run = new SyntheticRun().start(3);
    append(run, 1, 0, 1, 3, 4, 1, false);
    run.at(1.02).add(new Event.Applied(0, 5, "a")).at(1.7).add(new Event.Applied(2, 5, "b"));
    for (int i = 6; i < 300; i++) {
      run.at(0.005 * i).add(new Event.Applied(1, i, "something"));
    }
    run.at(1.705).add(new Event.Conflict(5, 0, 2));
    return page(run.fail("server 2 applied b at index 5, but server 0 applied a"));
  }

  /** Two servers deadlock, and the test times out much later. */
  static PageData deadlockedRun() {
    SyntheticRun run =
        new SyntheticRun().start(2).at(0.9).requestVote(0, 1, 1, 0).at(1).deliver(1).at(119.999);
    return page(run.add(deadlock()).fail("test took longer than 120 seconds"));
  }

  /** A warning without details, built from strings and threads. */
  static Event warning(Event.Warning kind, Object... parts) {
    return new Event.Warned(kind, ThreadSentence.of(parts), List.of());
  }

  /** Two candidates ask each other for votes at the same time. */
  static PageData splitVotes() {
    SyntheticRun run = new SyntheticRun().start(2);
    for (int server = 0; server < 2; server++) {
      run.at(0.49999).add(new Event.Saved(server, 62, 0, false));
      run.at(0.5).requestVote(server, 1 - server, 4, 0).at(0.5003).deliver(1 - server);
      var refused = SyntheticRun.json("{'term':4,'voteGranted':false}");
      run.at(0.50031).add(new Event.Answered(run.lastRpc(), 1 - server, refused));
      run.at(0.5006).arrive();
    }
    return page(run.at(1).fail("expected one leader, got none"));
  }

  /** A large run. Of every five items, three are messages, one an operation and one a mark. */
  static PageData large(int events) {
    Random random = new Random(2);
    SyntheticRun run = new SyntheticRun().start(5);
    for (int i = 0; i < events / 5; i++) {
      double at = 0.01 + 0.0012 * i;
      int term = 1 + i / 2_000;
      int leader = term * 3 % 5;
      if (i % 2_000 == 0) {
        List<Integer> voters = IntStream.range(0, 5).filter(it -> it != leader).boxed().toList();
        elect(run, at, leader, term, voters);
      }
      for (int message = 0; message < 3; message++) {
        int to = (leader + 1 + random.nextInt(4)) % 5;
        boolean isLost = random.nextInt(10) == 0;
        append(run, at + 0.00035 * message, leader, to, term, i, random.nextInt(3), isLost);
      }
      run.at(at).call(i % 15, "k" + i % 7, "Put(\"k\", " + random.nextLong() + ")");
      run.at(at + 0.014).done("OK");
      run.at(at).add(new Event.Saved(i % 5, 100 + i % 900, 0, false));
    }
    return page(run.fail("at last"));
  }

  /** Values that would inject HTML or scripts, or garble the page, if they were not escaped. */
  static PageData hostile() {
    List<String> values = new ArrayList<>();
    values.add("</script><script>window.injected = 1</script>");
    values.add("<img src=x onerror='window.injected = 1'>");
    values.add("\"'`&amp;${window.injected = 1}{{data}}");
    values.add("line\nbreak\ttab\u0000nul\u001b[31mred\u2028separator");
    values.add(
        "\uD83D\uDE00 emoji, half of one \uD83D, \u202Eturned\u202C, \u05E9\u05DC\u05D5\u05DD");
    values.add("long ".repeat(20_000));
    SyntheticRun run = new SyntheticRun().start(3);
    for (int i = 0; i < values.size(); i++) {
      String value = values.get(i);
      run.at(0.1 + 0.1 * i).call(i % 2, value, value).at(0.18 + 0.1 * i).done(value);
      run.add(new Event.Logged(i % 3, value, value)).add(new Event.Applied(i % 3, i + 1, value));
      run.add(new Event.Step(value, Event.StepResult.FAILED));
      run.send(Caller.server(i % 3), (i + 1) % 3, "Raft." + value, "{'data':'" + value + "'}");
      run.answer((i + 1) % 3, "{'data':'" + value + "'}").arrive();
    }
    run.add(new Event.NotLinearizable(values.getFirst(), values, List.of(1, 2, 3, 4, 5, 6)));
    return page(values.getFirst(), run.fail(values.get(1)), values.toArray(String[]::new));
  }

  static PageData empty() {
    return page(new SyntheticRun());
  }

  /** Two minutes, of which 20 ms matter; no operation is named. */
  static PageData longRun() {
    SyntheticRun run = new SyntheticRun().start(3);
    for (int i = 0; i < 480; i++) {
      run.at(0.25 * i).call(0, "x", "Get(\"x\")").at(0.25 * i + 0.2).done("\"" + i + "\"");
    }
    run.at(60).add(new Event.StateObserved(0, 3, true)).add(new Event.StateObserved(2, 3, true));
    return page(run.fail("Two leaders in term 3: S0 and S2.").at(120).start(1));
  }

  /** Operations that never returned, more than one at a time. */
  static PageData pending() {
    SyntheticRun run = new SyntheticRun().start(3);
    for (int i = 0; i < 6; i++) {
      run.at(0.05 + 0.02 * i).call(i % 2, "k" + i, "Put(\"k" + i + "\", \"v\", version 0)");
    }
    return page(run.at(0.5).fail("No operation has returned for 10 s."));
  }
}
