package labkit.script;

import java.util.List;
import java.util.stream.IntStream;
import labkit.script.Action.Acquire;
import labkit.script.Action.AddLearner;
import labkit.script.Action.AllowStall;
import labkit.script.Action.CallAtAnyPoint;
import labkit.script.Action.Campaign;
import labkit.script.Action.ChangeMaxRaftState;
import labkit.script.Action.Connect;
import labkit.script.Action.Crash;
import labkit.script.Action.DelayReply;
import labkit.script.Action.DelayRequest;
import labkit.script.Action.DeliverHeld;
import labkit.script.Action.Disconnect;
import labkit.script.Action.Elect;
import labkit.script.Action.EndStall;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectAnswer;
import labkit.script.Action.ExpectApplied;
import labkit.script.Action.ExpectAppliedAnywhere;
import labkit.script.Action.ExpectCalled;
import labkit.script.Action.ExpectCaughtUp;
import labkit.script.Action.ExpectChangesCommitted;
import labkit.script.Action.ExpectEitherAnswer;
import labkit.script.Action.ExpectFinished;
import labkit.script.Action.ExpectHeld;
import labkit.script.Action.ExpectLeader;
import labkit.script.Action.ExpectNotApplied;
import labkit.script.Action.ExpectOneLeaderPerTerm;
import labkit.script.Action.ExpectPersisted;
import labkit.script.Action.ExpectProgress;
import labkit.script.Action.ExpectRecovery;
import labkit.script.Action.ExpectRecoveryWithout;
import labkit.script.Action.ExpectReturned;
import labkit.script.Action.ExpectSubmit;
import labkit.script.Action.ExpectWaiting;
import labkit.script.Action.Get;
import labkit.script.Action.Groups;
import labkit.script.Action.Heal;
import labkit.script.Action.HoldAll;
import labkit.script.Action.HoldCopy;
import labkit.script.Action.HoldReply;
import labkit.script.Action.HoldRequests;
import labkit.script.Action.InjectRpcFault;
import labkit.script.Action.Join;
import labkit.script.Action.KeepCalling;
import labkit.script.Action.Kill;
import labkit.script.Action.Latency;
import labkit.script.Action.Leave;
import labkit.script.Action.LoseReply;
import labkit.script.Action.LoseRequest;
import labkit.script.Action.MaxRaftState;
import labkit.script.Action.Offer;
import labkit.script.Action.Partition;
import labkit.script.Action.Pause;
import labkit.script.Action.Promote;
import labkit.script.Action.Put;
import labkit.script.Action.Read;
import labkit.script.Action.Recover;
import labkit.script.Action.Release;
import labkit.script.Action.Remove;
import labkit.script.Action.Repeat;
import labkit.script.Action.Restart;
import labkit.script.Action.Resume;
import labkit.script.Action.Servers;
import labkit.script.Action.SetClock;
import labkit.script.Action.SetNetwork;
import labkit.script.Action.ShutDown;
import labkit.script.Action.SkipIfScenarioNotReached;
import labkit.script.Action.SlowDown;
import labkit.script.Action.SnapshotAtAnyPoint;
import labkit.script.Action.StallPoint;
import labkit.script.Action.StopCalling;
import labkit.script.Action.StopHolding;
import labkit.script.Action.Submit;
import labkit.script.Action.Submitted;
import labkit.script.Action.TakeSnapshot;
import labkit.script.Action.Transfer;
import labkit.script.Action.Voters;
import labkit.script.Action.Wait;
import labkit.script.Action.WaitForApply;
import org.apache.commons.lang3.StringUtils;

/**
 * How one kind of {@link Action} is written in a script. The action's documentation says what the
 * line means.
 *
 * @param form lowercase words are keywords, uppercase words are arguments, and "..." means one or
 *     more
 * @param example a valid line of this form
 */
public record Syntax(String form, String example, Parser parser) {

  private static final int EXAMPLE_SERVERS = 5;
  private static final int EXAMPLE_GROUPS = 2;

  /** Builds the action from the line's arguments, which it reads in order. */
  @FunctionalInterface
  interface Parser {
    Action parse(ArgumentReader arguments) throws ScriptException;
  }

  /**
   * Every kind of line. Existing scripts must keep working, so never change what a form means: add
   * new keywords or a new script format instead.
   */
  public static final List<Syntax> ALL =
      List.of(
          new Syntax("servers COUNT", "servers 5", args -> new Servers(args.positiveInt())),
          new Syntax("wait SECONDS", "wait 0.3", args -> new Wait(args.seconds())),
          new Syntax("latency SECONDS", "latency 0.02", args -> new Latency(args.latency())),
          new Syntax("network unreliable", "network unreliable", _ -> new SetNetwork(false)),
          new Syntax("network reliable", "network reliable", _ -> new SetNetwork(true)),
          new Syntax(
              "lose METHOD from SENDER to SERVER",
              "lose AppendEntries from S0 to S2",
              args ->
                  new InjectRpcFault(args.word(), args.sender(), args.server(), new LoseRequest())),
          new Syntax(
              "lose reply to METHOD from SENDER to SERVER",
              "lose reply to RequestVote from S0 to S2",
              args ->
                  new InjectRpcFault(args.word(), args.sender(), args.server(), new LoseReply())),
          new Syntax(
              "delay METHOD from SENDER to SERVER by SECONDS",
              "delay AppendEntries from S0 to S2 by 0.5",
              args ->
                  new InjectRpcFault(
                      args.word(), args.sender(), args.server(), new DelayRequest(args.seconds()))),
          new Syntax(
              "delay reply to METHOD from SENDER to SERVER by SECONDS",
              "delay reply to RequestVote from S0 to S2 by 0.5",
              args ->
                  new InjectRpcFault(
                      args.word(), args.sender(), args.server(), new DelayReply(args.seconds()))),
          new Syntax(
              "repeat METHOD from SENDER to SERVER after SECONDS",
              "repeat AppendEntries from S0 to S2 after 0.5",
              args ->
                  new InjectRpcFault(
                      args.word(), args.sender(), args.server(), new Repeat(args.seconds()))),
          new Syntax(
              "hold reply to METHOD from SENDER to SERVER",
              "hold reply to RequestVote from S0 to S2",
              args ->
                  new InjectRpcFault(args.word(), args.sender(), args.server(), new HoldReply())),
          new Syntax(
              "hold copy of METHOD from SENDER to SERVER",
              "hold copy of AppendEntries from S0 to S2",
              args ->
                  new InjectRpcFault(args.word(), args.sender(), args.server(), new HoldCopy())),
          new Syntax("expect held messages", "expect held messages", _ -> new ExpectHeld()),
          new Syntax("deliver held messages", "deliver held messages", _ -> new DeliverHeld()),
          new Syntax(
              "expect SENDER has called SERVER",
              "expect C0 has called S0",
              args -> new ExpectCalled(args.sender(), args.server())),
          // "Unreachable" refers to the script's scenario, not to a server.
          new Syntax(
              "skip if unreachable", "skip if unreachable", _ -> new SkipIfScenarioNotReached()),
          new Syntax(
              "partition SIDE...",
              "partition S0 S1 | S2 S3 S4",
              args -> new Partition(args.sides())),
          new Syntax("heal", "heal", _ -> new Heal()),
          new Syntax("crash SERVER...", "crash S0 S1", args -> new Crash(args.servers())),
          new Syntax("restart SERVER...", "restart S0", args -> new Restart(args.servers())),
          new Syntax("pause SERVER", "pause S0", args -> new Pause(args.server())),
          new Syntax("resume SERVER", "resume S0", args -> new Resume(args.server())),
          new Syntax("campaign SERVER", "campaign S2", args -> new Campaign(args.server())),
          new Syntax("elect SERVER", "elect S2", args -> new Elect(args.server())),
          new Syntax(
              "expect SERVER leads",
              "expect S2 leads",
              args -> new ExpectLeader(args.server(), true)),
          new Syntax(
              "expect SERVER does not lead",
              "expect S0 does not lead",
              args -> new ExpectLeader(args.server(), false)),
          new Syntax("expect agreement", "expect agreement", _ -> new ExpectAgreement()),
          new Syntax(
              "submit SERVER COMMAND",
              "submit S0 x",
              args -> new Submit(args.server(), args.word())),
          new Syntax("snapshot SERVER", "snapshot S0", args -> new TakeSnapshot(args.server())),
          new Syntax(
              "expect SERVER has applied COMMAND at INDEX",
              "expect S1 has applied x at 2",
              args -> new ExpectApplied(args.server(), args.word(), args.positiveInt())),
          new Syntax(
              "expect SERVER has not applied COMMAND",
              "expect S1 has not applied x",
              args -> new ExpectNotApplied(args.server(), args.word())),
          new Syntax(
              "expect SERVER has persisted COMMAND",
              "expect S1 has persisted x",
              args -> new ExpectPersisted(args.server(), args.word())),
          new Syntax(
              "expect SERVER has answered COMMAND",
              "expect S0 has answered x",
              args -> new ExpectSubmit(args.server(), args.word(), Submitted.ANSWERED)),
          new Syntax(
              "expect SERVER has refused COMMAND",
              "expect S0 has refused x",
              args -> new ExpectSubmit(args.server(), args.word(), Submitted.REFUSED)),
          new Syntax(
              "expect SERVER has not answered COMMAND",
              "expect S0 has not answered x",
              args -> new ExpectSubmit(args.server(), args.word(), Submitted.WAITS)),
          new Syntax(
              "put CLIENT KEY VALUE VERSION",
              "put C0 k v 0",
              args -> new Put(args.client(), args.word(), args.word(), args.version())),
          new Syntax("get CLIENT KEY", "get C0 k", args -> new Get(args.client(), args.word())),
          new Syntax(
              "expect CLIENT got ANSWER",
              "expect C0 got v",
              args -> new ExpectAnswer(args.client(), args.word())),
          new Syntax(
              "expect CLIENT got ANSWER or ANSWER",
              "expect C0 got OK or ErrMaybe",
              args -> new ExpectEitherAnswer(args.client(), args.word(), args.word())),
          new Syntax(
              "expect CLIENT waits", "expect C0 waits", args -> new ExpectWaiting(args.client())),
          new Syntax(
              "maxraftstate BYTES",
              "maxraftstate 1000",
              args -> new MaxRaftState(args.positiveInt())),
          new Syntax(
              "connect CLIENT to SERVER...",
              "connect C0 to S1 S2",
              args -> new Connect(args.client(), args.servers())),
          new Syntax(
              "acquire CLIENT LOCK",
              "acquire C0 l",
              args -> new Acquire(args.client(), args.word())),
          new Syntax(
              "release CLIENT LOCK",
              "release C0 l",
              args -> new Release(args.client(), args.word())),
          new Syntax("groups COUNT", "groups 2", args -> new Groups(args.positiveInt())),
          new Syntax(
              "join CLIENT GROUP", "join C0 G2", args -> new Join(args.client(), args.group())),
          new Syntax(
              "leave CLIENT GROUP", "leave C0 G1", args -> new Leave(args.client(), args.group())),
          // The client, a Lab 5 controller, finishes a join or leave that another one started.
          new Syntax("recover CLIENT", "recover C1", args -> new Recover(args.client())),
          new Syntax("disconnect CLIENT", "disconnect C0", args -> new Disconnect(args.client())),
          new Syntax(
              "stall point NUMBER", "stall point 3", args -> new StallPoint(args.positiveInt())),
          new Syntax(
              "allow stall on SERVER", "allow stall on S0", args -> new AllowStall(args.server())),
          new Syntax("end stall", "end stall", _ -> new EndStall()),
          new Syntax(
              "hold all messages from SERVER to SERVER",
              "hold all messages from S1 to S0",
              args -> new HoldAll(args.server(), args.server())),
          new Syntax(
              "hold every METHOD from SERVER to SERVER",
              "hold every RequestVote from S1 to S0",
              args -> new HoldRequests(args.word(), args.server(), args.server())),
          new Syntax("stop holding", "stop holding", _ -> new StopHolding()),
          new Syntax(
              "clock SERVER slow", "clock S0 slow", args -> new SetClock(args.server(), true)),
          new Syntax(
              "clock SERVER normal", "clock S0 normal", args -> new SetClock(args.server(), false)),
          new Syntax(
              "expect one leader per term",
              "expect one leader per term",
              _ -> new ExpectOneLeaderPerTerm()),
          new Syntax("expect recovery", "expect recovery", _ -> new ExpectRecovery()),
          new Syntax(
              "expect recovery without SERVER...",
              "expect recovery without S2",
              args -> new ExpectRecoveryWithout(args.servers())),
          new Syntax(
              "wait for SERVER to apply more",
              "wait for S2 to apply more",
              args -> new WaitForApply(args.server())),
          new Syntax(
              "expect SERVER has caught up",
              "expect S2 has caught up",
              args -> new ExpectCaughtUp(args.server())),
          new Syntax(
              "expect CLIENT has finished",
              "expect C0 has finished",
              args -> new ExpectFinished(args.client())),
          new Syntax(
              "expect SERVER has applied COMMAND",
              "expect S1 has applied x",
              args -> new ExpectAppliedAnywhere(args.server(), args.word())),
          new Syntax(
              "offer SERVER COMMAND", "offer S0 x", args -> new Offer(args.server(), args.word())),
          new Syntax("kill SERVER", "kill S0", args -> new Kill(args.server())),
          new Syntax("shut down", "shut down", _ -> new ShutDown()),
          new Syntax(
              "expect SERVER has no pending calls",
              "expect S0 has no pending calls",
              args -> new ExpectReturned(args.server())),
          new Syntax("slow down SERVER", "slow down S0", args -> new SlowDown(args.server())),
          new Syntax("voters COUNT", "voters 2", args -> new Voters(args.positiveInt())),
          new Syntax("read SERVER KEY", "read S0 k", args -> new Read(args.server(), args.word())),
          new Syntax(
              "transfer SERVER to SERVER",
              "transfer S0 to S1",
              args -> new Transfer(args.server(), args.server())),
          new Syntax(
              "add SERVER at SERVER",
              "add S2 at S0",
              args -> new AddLearner(args.server(), args.server())),
          new Syntax(
              "promote SERVER at SERVER",
              "promote S2 at S0",
              args -> new Promote(args.server(), args.server())),
          new Syntax(
              "remove SERVER at SERVER",
              "remove S2 at S0",
              args -> new Remove(args.server(), args.server())),
          new Syntax(
              "expect every change is committed",
              "expect every change is committed",
              _ -> new ExpectChangesCommitted()),
          new Syntax("expect progress", "expect progress", _ -> new ExpectProgress()),
          new Syntax(
              "submit SERVER COMMAND padded to BYTES",
              "submit S0 x padded to 5000",
              args -> new Submit(args.server(), args.padded(args.word()))),
          new Syntax(
              "put CLIENT KEY VALUE VERSION padded to BYTES",
              "put C0 k v 0 padded to 5000",
              Syntax::paddedPut),
          new Syntax(
              "change maxraftstate to BYTES",
              "change maxraftstate to -1",
              args -> new ChangeMaxRaftState(args.sizeLimit())),
          new Syntax(
              "keep calling SERVER", "keep calling S0", args -> new KeepCalling(args.server())),
          new Syntax(
              "call SERVER at any point",
              "call S0 at any point",
              args -> new CallAtAnyPoint(args.server())),
          new Syntax(
              "snapshot SERVER at any point",
              "snapshot S0 at any point",
              args -> new SnapshotAtAnyPoint(args.server())),
          new Syntax("stop calling", "stop calling", _ -> new StopCalling()));

  private static Put paddedPut(ArgumentReader args) throws ScriptException {
    Put put = new Put(args.client(), args.word(), args.word(), args.version());
    return new Put(put.client(), put.key(), args.padded(put.value()), put.version());
  }

  /** For labs in which only clients send RPCs: rewrites the example to use a client's request. */
  Syntax withClientExample() {
    return new Syntax(
        form, example.replaceFirst("[A-Z]\\w+ from S0 to S2", "put from C0 to S0"), parser);
  }

  public Action exampleAction() {
    try {
      return parse(List.of(example.split(" ")), EXAMPLE_SERVERS, EXAMPLE_GROUPS);
    } catch (ScriptException e) {
      throw new IllegalStateException(example, e);
    }
  }

  private List<String> parts() {
    return List.of(form.split(" "));
  }

  /** The first word, which is always a keyword. */
  public String verb() {
    return StringUtils.substringBefore(form, ' ');
  }

  private static boolean isPlaceholder(String part) {
    return Character.isUpperCase(part.charAt(0));
  }

  /** Whether the keywords and the number of words match. Arguments are not validated. */
  boolean matches(List<String> words) {
    if (!form.startsWith(words.getFirst())) { // rules out most forms without splitting them
      return false;
    }
    List<String> parts = parts();
    boolean isVariadic = parts.getLast().endsWith("...");
    if (isVariadic ? words.size() < parts.size() : words.size() != parts.size()) {
      return false;
    }
    for (int i = 0; i < parts.size(); i++) {
      if (!isPlaceholder(parts.get(i)) && !parts.get(i).equals(words.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Parses a line that {@link #matches} this form, for a cluster of the given size. */
  Action parse(List<String> words, int serverCount, int groupCount) throws ScriptException {
    List<String> parts = parts();
    List<String> arguments =
        IntStream.range(0, words.size())
            .filter(i -> i >= parts.size() || isPlaceholder(parts.get(i)))
            .mapToObj(words::get)
            .toList();
    return parser.parse(new ArgumentReader(arguments, serverCount, groupCount));
  }
}
