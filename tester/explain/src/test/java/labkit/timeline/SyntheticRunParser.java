package labkit.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.BadIndex;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.script.Action;

/**
 * Builds a {@link SyntheticRun} from steps that are separated by newlines or semicolons. S0, S1 and
 * S2 are running from the start.
 *
 * <pre>
 * S0 asks S1 t5 3 t2: granted          S0 saves and campaigns in term 5; its last entry, 3, is of term 2
 * S0 asks S1 t5 3: granted             the last entry's term defaults to 1, even for an empty log
 * S0 sends S1 t1 2+3 commit 1: ok      the three entries after entry 2
 * S0 sends S1 t2 snapshot 3 t1: ok     a snapshot up to entry 3, which is of term 1
 * S0 sends S1 Raft.beat {'n':1}: {}    a custom RPC
 * C1 sends S0 KvServer.get {}: {}      a client's RPC
 * C1 sends S0 put x a 0: ErrVersion    key, value and version
 * C1 sends S0 get x: OK a 1            value and version
 * C9 sends S100 freeze 2: Old          or install or delete: shard 0, for configuration 2
 * C9 moves S100 S200 2                 all three steps, which are confirmed
 * S1 saves; S1 crashes; S1 starts; S1 applies 3 x; S1 applies 1-3; S1 leads t2; S1 follows t2
 * S1 saves a snapshot up to 3; S1 applies a snapshot up to 3; S1 throws ...; S1 fails ...
 * S1 saves 51 bytes; S1 saves 51 bytes and a snapshot; S1 saves an empty snapshot up to 3
 * S1 saves the same snapshot up to 3; S1 saves a snapshot of 90 bytes; S1 saves {'currentTerm':3,
 * S1 makes a snapshot of 90 bytes up to 3; S1 applies 1 put x a 0, get y
 * S1 rsm submit 1; S1 rsm start 1 7 t2; S1 rsm refuse 1     call 1, which gets index 7
 * S1 rsm doOp 7; S1 rsm doOp 7 result request; S1 rsm restore 50; S1 rsm snapshot 6 after 7
 * at 1.5; wait 0.1; partition S0 | S1 S2; script elect S1; the test goes on
 * C1 calls submit(7) to S1; C1 returns OK       from its innermost call
 * C1 disconnects; C1 reconnects                 to or from all servers
 * group 1 begins; group 1 leaves                S100, S101 and S102
 * 30 times every 0.1 s: S0 sends S1 t1 {50-i}+0: refused; S0 leads t1
 * </pre>
 *
 * <p>A request is followed by its reply. The server saves before it replies, unless the reply is
 * {@code unsaved ok}, and the reply arrives, unless it is {@code ok unheard}. In place of a reply,
 * a request can be just {@code delivered}, {@code lost} or {@code unreachable}. A request that
 * starts with {@code late} can be continued later with {@code late: ok} or {@code late arrives}.
 */
public final class SyntheticRunParser {

  private static final Pattern TIMES = Pattern.compile("(\\d+) times(?: every ([\\d.]+) s)?: (.*)");
  private static final Pattern ROUND = Pattern.compile("\\{(\\d+)([+-])i\\}");
  private static final Pattern MESSAGE =
      Pattern.compile("(late )?([SC])(\\d+) (asks|sends|sends again) S(-?\\d+) (.*?)(?:: (.*))?");
  private static final Pattern SAVED =
      Pattern.compile(
          "(?:(\\d+) bytes(?: and )?)?"
              + "(?:(a|an empty|the same) snapshot(?: of (\\d+) bytes)?(?: up to (\\d+))?)?");
  private static final Pattern KEY = Pattern.compile("(?:Put|Get)\\(\"(.*?)\".*");

  private record Request(long rpc, Caller from, int to, String method, int term) {}

  private final SyntheticRun run = new SyntheticRun().start(3);

  /** Each server's last save, which it finds when it restarts. */
  private final Map<Integer, Event.Saved> saves = new HashMap<>();

  /** The calls that have not returned. */
  private final List<Event.Called> calls = new ArrayList<>();

  private final Set<Long> delivered = new HashSet<>();
  private long rpcs;
  private Request late = new Request(0, Caller.server(0), 0, "", 0);

  public SyntheticRun run() {
    return run;
  }

  /** Adds the events for one line. */
  public void step(String line) {
    Matcher times = TIMES.matcher(line);
    Matcher message = MESSAGE.matcher(line);
    String[] words = line.split(" ", 2);
    if (times.matches()) {
      for (int i = 0; i < number(times, 1); i++) {
        step(withRound(times.group(3), i));
        run.pause(times.group(2) == null ? 0 : Double.parseDouble(times.group(2)));
      }
    } else if (line.contains("; ")) {
      Arrays.stream(line.split("; ", -1)).forEach(this::step);
    } else if (message.matches()) {
      send(message);
    } else {
      switch (words[0]) {
        case "late:" -> answer(late, words[1]);
        case "late" -> run.add(new Event.Arrived(late.rpc, late.from));
        case "at" -> run.at(Double.parseDouble(words[1]));
        case "wait" -> run.pause(Double.parseDouble(words[1]));
        case "script" -> run.add(scriptLine(words[1]));
        case "duplicate" ->
            run.add(new Event.NetworkModeChanged(Event.NetworkMode.DUPLICATING, true));
        case "partition" -> run.partition(sides(words[1]));
        case "group" -> group(words[1].split(" ", 2));
        case "the" -> run.add(new Event.Step(line, Event.StepResult.NONE));
        default -> performAction(number(words[0]), words[1].split(" ", 2));
      }
    }
  }

  /** {50-i} is 50 in the first round, and 49 in the next one. */
  private static String withRound(String line, int i) {
    return ROUND
        .matcher(line)
        .replaceAll(it -> "" + (number(it, 1) + (it.group(2).equals("+") ? i : -i)));
  }

  private static List<List<Integer>> sides(String text) {
    return Arrays.stream(text.split(" \\| ", -1))
        .map(side -> Arrays.stream(side.split(" ", -1)).map(SyntheticRunParser::number).toList())
        .toList();
  }

  private void group(String[] words) {
    int group = Integer.parseInt(words[0]);
    if (words[1].equals("leaves")) {
      run.add(new Event.GroupRemoved(group));
    } else {
      run.startGroup(group);
    }
  }

  private void performAction(int server, String[] words) {
    String what = words.length > 1 ? words[1] : "";
    switch (words[0]) {
      case "saves" -> save(server, what);
      case "crashes" -> run.add(new Event.Crashed(server));
      case "starts" -> {
        run.add(new Event.Started(server));
        Event.Saved saved = saves.get(server);
        if (saved != null) {
          run.add(new Event.StateRestored(server, saved.stateBytes(), saved.snapshotBytes()));
        }
      }
      case "applies" -> apply(server, what);
      case "leads" -> run.add(new Event.StateObserved(server, number(what), true));
      case "follows" -> run.add(new Event.StateObserved(server, number(what), false));
      case "throws" -> {
        Throwable thrown =
            what.startsWith("Array") ? new ArrayIndexOutOfBoundsException(what) : new Error(what);
        boolean isInRaft = !what.matches(".* at (Kv|Rsm).*");
        run.add(new Event.Threw(server, what, false, isInRaft, BadIndex.of(thrown)));
      }
      case "fails" -> run.add(new Event.PeriodicTaskFailed(server, Error.class, what));
      case "rsm" -> run.add(contractEvent(server, what.split(" ", -1)));
      case "makes" -> {
        MatchResult made = saved(what);
        run.add(new Event.SnapshotTaken(server, number(made, 4), number(made, 3)));
      }
      case "calls" -> {
        Matcher key = KEY.matcher(what);
        run.call(server, key.matches() ? key.group(1) : "", what);
        calls.add(Labels.called(server, run.lastOperation(), "", what));
      }
      case "disconnects" -> run.add(new Event.ClientReachChanged(server, List.of(), false));
      case "reconnects" -> run.add(new Event.ClientReachChanged(server, List.of(), true));
      case "returns" -> returnFromCall(server, what);
      case "moves" -> {
        String[] move = what.split(" ", -1);
        for (String step :
            List.of(move[0] + " freeze", move[1] + " install", move[0] + " delete")) {
          step("C%d sends %s %s: OK".formatted(server, step, move[2]));
        }
      }
      default -> throw new IllegalArgumentException("what does S" + server + " do? " + words[0]);
    }
  }

  private void returnFromCall(int client, String what) {
    Event.Called call =
        calls.reversed().stream().filter(it -> it.client() == client).findFirst().orElseThrow();
    calls.remove(call);
    Event.Answer answer = what.startsWith("Err") ? Event.Answer.REFUSED : Event.Answer.DONE;
    run.add(
        Labels.returned(
            call.operation(), what.equals("ErrMaybe") ? Event.Answer.MAYBE : answer, what));
  }

  private static MatchResult saved(String what) {
    Matcher how = SAVED.matcher(what);
    if (!how.matches()) {
      throw new IllegalArgumentException("what is saved? " + what);
    }
    return how;
  }

  private void save(int server, String what) {
    boolean isJson = what.startsWith("{");
    MatchResult how = saved(isJson ? "" : what);
    Event.Saved before = saves.getOrDefault(server, new Event.Saved(server, 10, 0, false));
    int snapshotBytes =
        switch (how.group(2)) {
          case "a" -> how.group(3) == null ? 50 : number(how, 3);
          case "an empty" -> 0;
          case null, default -> before.snapshotBytes();
        };
    var saved =
        new Event.Saved(
            server,
            how.group(1) == null ? before.stateBytes() : number(how, 1),
            snapshotBytes,
            "a".equals(how.group(2)),
            how.group(4) == null ? Event.Saved.NO_SNAPSHOT_INDEX : number(how, 4),
            isJson ? SyntheticRun.json(what) : MessageJson.NONE);
    saves.put(server, saved);
    run.add(saved);
  }

  private void apply(int server, String what) {
    if (what.startsWith("a snapshot")) {
      run.add(new Event.SnapshotApplied(server, number(saved(what), 4)));
      return;
    }
    String[] words = what.split(" ", 2);
    String[] range = words[0].split("-", 2);
    for (int i = Integer.parseInt(range[0]); i <= Integer.parseInt(range[range.length - 1]); i++) {
      run.add(
          new Event.Applied(
              server, i, words.length > 1 ? SyntheticMessages.command(words[1]) : "x" + i));
    }
  }

  private void send(MatchResult message) {
    int from = number(message, 3);
    int to = number(message, 5);
    String[] words = message.group(6).split(" ", -1);
    int term = words[0].matches("t\\d+") ? number(words[0]) : 1;
    if (message.group(4).equals("asks")) {
      save(from, "");
    }
    String[] methodAndJson =
        (message.group(4).equals("asks")
                ? SyntheticMessages.requestVote(from, term, words)
                : SyntheticMessages.request(from, to, words))
            .split(" ", 2);
    String method = methodAndJson[0];
    Caller caller = message.group(2).equals("C") ? Caller.client(from) : Caller.server(from);
    var sent = new Event.Sent(++rpcs, caller, to, method, SyntheticRun.json(methodAndJson[1]));
    run.add(message.group(4).endsWith("again") ? new Event.Redelivered(sent) : sent);
    Request request = new Request(rpcs, caller, to, method, term);
    late = message.group(1) == null ? late : request;
    if (message.group(7) != null) {
      answer(request, message.group(7));
    }
  }

  private void answer(Request request, String answer) {
    if (answer.equals("lost") || answer.equals("unreachable")) {
      Event.Loss why = answer.equals("lost") ? Event.Loss.REQUEST_LOST : Event.Loss.UNREACHABLE;
      run.add(new Event.Lost(request.rpc, request.from, why));
      return;
    }
    if (delivered.add(request.rpc)) {
      run.add(new Event.Delivered(request.rpc, request.to));
    }
    if (answer.equals("delivered")) {
      return;
    }
    if (!answer.startsWith("unsaved ")) {
      save(request.to, "");
    }
    String reply = answer.replaceAll("^unsaved | unheard$", "");
    String json = SyntheticMessages.reply(request.method, request.term, reply);
    run.add(new Event.Answered(request.rpc, request.to, SyntheticRun.json(json)));
    if (!answer.endsWith(" unheard")) {
      run.add(new Event.Arrived(request.rpc, request.from));
    }
  }

  private static int number(MatchResult result, int group) {
    return Integer.parseInt(result.group(group));
  }

  /** Parses the number in S1 or t1. */
  static int number(String name) {
    return Integer.parseInt(name.substring(1));
  }

  private static Event scriptLine(String text) {
    return new Event.ScriptLine(
        1, text, text.matches("(try )?(campaign|elect) .*") ? new Action.Elect(0) : null);
  }

  private static Event contractEvent(int server, String[] words) {
    int first = Integer.parseInt(words[1]);
    return switch (words[0]) {
      case "submit" -> new ContractEvent.SubmitCalled(server, first, "x");
      case "start" ->
          new ContractEvent.StartReturned(
              server, first, Integer.parseInt(words[2]), number(words[3]));
      case "refuse" -> new ContractEvent.SubmitRefused(server, first, false);
      case "doOp" ->
          new ContractEvent.Executed(
              server, first, words.length > 3 ? words[3] : "x", words.length > 2 ? words[2] : "y");
      case "restore" -> new ContractEvent.Restored(server, first);
      case "snapshot" ->
          new ContractEvent.SnapshotCalled(server, first, 50, Integer.parseInt(words[3]));
      default -> throw new IllegalArgumentException("no such call: " + words[0]);
    };
  }
}
