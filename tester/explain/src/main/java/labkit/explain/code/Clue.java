package labkit.explain.code;

import static labkit.explain.code.Moments.Point.APPEND_HANDLER;
import static labkit.explain.code.Moments.Point.ENTRIES_HANDLER;
import static labkit.explain.code.Moments.Point.ENTRY;
import static labkit.explain.code.Moments.Point.FREEZE_HANDLER;
import static labkit.explain.code.Moments.Point.INSTALL_HANDLER;
import static labkit.explain.code.Moments.Point.MOVE_HANDLER;
import static labkit.explain.code.Moments.Point.ONE_WAY_REJECTION;
import static labkit.explain.code.Moments.Point.ONE_WAY_REPLY;
import static labkit.explain.code.Moments.Point.RAFT_HANDLER;
import static labkit.explain.code.Moments.Point.RAFT_REQUEST;
import static labkit.explain.code.Moments.Point.REFUSAL;
import static labkit.explain.code.Moments.Point.REJECTING_HANDLER;
import static labkit.explain.code.Moments.Point.REPLICATION_REPLY;
import static labkit.explain.code.Moments.Point.SAVE;
import static labkit.explain.code.Moments.Point.SERVICE_HANDLER;
import static labkit.explain.code.Moments.Point.SHARD_REPLY;
import static labkit.explain.code.Moments.Point.SHARD_REQUEST;
import static labkit.explain.code.Moments.Point.SNAPSHOT;
import static labkit.explain.code.Moments.Point.SNAPSHOT_CALL;
import static labkit.explain.code.Moments.Point.START;
import static labkit.explain.code.Moments.Point.VOTE_HANDLER;
import static labkit.explain.code.Moments.Point.VOTE_REPLY;
import static labkit.explain.code.Moments.Point.VOTE_REQUEST;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.events.Act;
import labkit.explain.code.Moments.Point;

/** One way to find an execution behind an {@link Act}. {@link ActTracer} follows it. */
sealed interface Clue {

  /** The event that the violation blames, or else the latest at one of these points. */
  record Blamed(List<Point> otherwise) implements Clue {}

  /** What the server last sent, saved or applied at one of these points. */
  record Produced(List<Point> points) implements Clue {}

  /** What another server last replied to this one, at one of these points. */
  record PeerProduced(List<Point> points) implements Clue {}

  /** Another server's last answer to this one, if it was a rejection. */
  record Rejected() implements Clue {}

  /** The server's last write to a field. */
  record Wrote(Effect field) implements Clue {}

  /** The last test that kept the server from having an effect. */
  record Skipped(Effect effect) implements Clue {}

  /** The server's last test of a field. */
  record Tested(Effect field) implements Clue {}

  /** How the server reacted to its latest input at one of these points. */
  record Handled(List<Point> points, Effect due) implements Clue {}

  /** The server's latest call of one of a contract's methods. */
  record Ran(Contract method, Effect due) implements Clue {}

  /** Writes that the lines so far have read, if they came after this call and may undo it. */
  record WroteAfter(Contract method) implements Clue {}

  /** What the server stored first after its latest input at this point. */
  record Stored(Point point) implements Clue {}

  /** An RPC handler that is still running. */
  record Blocked() implements Clue {}

  /** Where the thread that received Raft's messages has ended, if it has. */
  record ReaderEnded() implements Clue {}

  /** How another thread reacted to what the waiting call had handed to it. */
  record TookOver(Effect due) implements Clue {}

  /** Follows a clue on the server that sent the latest input at this point. */
  record AtSender(Point point, Clue clue) implements Clue {}

  /** Follows the acts that have held up a command. The finder also gets the violation's servers. */
  record HeldUp(BiFunction<Standstill, List<Integer>, List<Standstill.Turn>> finder)
      implements Clue {}

  /** A write to a field of Raft with one of the usual names, or a call of a method. */
  enum Effect {
    TERM("(current_?)?term"),
    ROLE("(current_?)?(role|state|status)|is_?leader"),
    /** A write to the role, unless it is plain that the server becomes something else. */
    LEADERSHIP(ROLE.name.pattern()),
    LOG("(raft_?)?logs?|(log_?)?entries"),
    PERSISTENT_STATE("(current_?)?term|voted_?for|(raft_?)?logs?|(log_?)?entries"),
    COMMIT_INDEX("commit(ted)?(_?index)?"),
    NEXT_INDEX("next(_?index)?"),
    MATCH_INDEX("match(_?index)?"),
    CALL("call"),
    SAVE("save"),
    SEND("send"),
    RECEIVE("receive"),
    START("start"),
    DO_OP("doOp"),
    RESTORE("restore"),
    SNAPSHOT("snapshot"),
    /** Nothing in particular. */
    ANY("");

    private static final Pattern OTHER_ROLE = Pattern.compile("(?i)follower|candidate");

    private final Pattern name;

    Effect(String name) {
      this.name = Pattern.compile(name, Pattern.CASE_INSENSITIVE);
    }

    boolean isField() {
      return compareTo(MATCH_INDEX) <= 0;
    }

    boolean isOn(Variable variable) {
      return isField()
          && variable.isField()
          && variable.owner().startsWith("raft/")
          && name.matcher(variable.name()).matches();
    }

    boolean isAt(Site site) {
      if (this == LEADERSHIP) {
        return ROLE.isAt(site) && namesIn(site).noneMatch(OTHER_ROLE.asPredicate());
      }
      return isField()
          ? !site.method.isConstructor() && site.effects.stream().anyMatch(this::isOn)
          : site.expressions.stream().anyMatch(this::isCall);
    }

    /** Those of its method, and of the constants and new objects on its line. */
    private static Stream<String> namesIn(Site site) {
      return Stream.concat(
          Stream.of(site.method.name),
          site.method.sites.stream()
              .filter(site::isOnLineOf)
              .flatMap(it -> it.code.stream())
              .map(instruction ->
                  switch (instruction) {
                    case FieldInstruction it when it.opcode() == Opcode.GETSTATIC ->
                        it.name().stringValue();
                    case NewObjectInstruction it -> it.className().asInternalName();
                    default -> "";
                  }));
    }

    /** The solution may have helpers with the same names. */
    private boolean isCall(Expression expression) {
      return expression.kind == Expression.Kind.CALL
          && name.matcher(expression.name).matches()
          && expression.owner.matches(
              "labrpc/ClientEnd|raft/(Persister|ApplyChannel|Raft(Peer)?)|rsm/StateMachine")
          && (this == SNAPSHOT || this == START || !expression.owner.equals("raft/Raft"));
    }

    /** Completes "skipped line 7, which ...". */
    String describeAt(Site site) {
      return site.effects.stream()
          .filter(this::isOn)
          .findFirst()
          .map(it -> "changes " + it.name())
          .orElse("calls " + name.pattern() + "()");
    }
  }

  /** A method by which one layer, or the test, calls another. */
  enum Contract {
    RAFT_START("raft/Raft", "<init>"),
    /** The same, but only after a crash. */
    RAFT_RESTART("raft/Raft", "<init>"),
    RAFT_COMMAND("raft/Raft", "start"),
    RAFT_SNAPSHOT("raft/Raft", "snapshot"),
    RSM_RESTART("rsm/Rsm", "<init>"),
    RSM_KILL("rsm/Rsm", "kill"),
    SERVICE_RESTORE("(?!raft/|rsm/)[^$]*", "restore"),
    SERVICE_SNAPSHOT("(?!raft/|rsm/)[^$]*", "snapshot");

    private final Pattern owner;
    private final String method;

    Contract(String owner, String method) {
      this.owner = Pattern.compile(owner);
      this.method = method;
    }

    /** Also true where another thread, such as an event loop, begins the work for it. */
    boolean beginsAt(Step step) {
      Step creator = step.call.creator;
      if (creator != null) {
        return step.position == 0
            && creator.thread != step.thread
            && !creator.site.method.isConstructor()
            && isFirstStep(creator.call.first);
      }
      return isFirstStep(step);
    }

    private boolean isFirstStep(Step step) {
      return step.position == 0
          && step.site.method.name.equals(method)
          && owner.matcher(step.site.method.owner).matches()
          && (step.home().call.incarnation > 0 || (this != RAFT_RESTART && this != RSM_RESTART));
    }

    String describe() {
      return switch (this) {
        case RAFT_START -> "the start";
        case RAFT_RESTART, RSM_RESTART -> "the restart";
        default -> method + "()";
      };
    }
  }

  /** The act itself comes first, and then the executions that it rests on. */
  static List<Clue> of(Act act) {
    return switch (act) {
      case CAMPAIGNED -> List.of(blamed(VOTE_REQUEST));
      case TIMED_OUT -> List.of(produced(VOTE_REQUEST), handled(Effect.ANY, APPEND_HANDLER));
      case VOTED -> List.of(blamed(VOTE_HANDLER, ONE_WAY_REPLY));
      case BECAME_LEADER -> List.of(new Wrote(Effect.LEADERSHIP), blamed(RAFT_REQUEST));
      case STEPPED_DOWN -> List.of(new Wrote(Effect.ROLE));
      case CHANGED_TERM -> List.of(new Wrote(Effect.TERM), blamed());
      case SENT -> List.of(blamed(RAFT_REQUEST, VOTE_REQUEST));
      case RESENT -> List.of(blamed(RAFT_REQUEST, VOTE_REQUEST), new Rejected());
      case ANSWERED_LEADER -> List.of(blamed(REJECTING_HANDLER, ONE_WAY_REJECTION));
      case REJECTED_COMMAND -> List.of(new Ran(Contract.RAFT_COMMAND, Effect.LOG));
      case CHANGED_LOG ->
          List.of(new Wrote(Effect.LOG), handled(Effect.LOG, ENTRIES_HANDLER), blamed());
      case COMPACTED ->
          List.of(
              handled(Effect.SAVE, INSTALL_HANDLER),
              new Ran(Contract.RAFT_SNAPSHOT, Effect.SAVE),
              new AtSender(INSTALL_HANDLER, new Ran(Contract.RAFT_SNAPSHOT, Effect.SAVE)),
              blamed());
      case COMMITTED -> List.of(new Wrote(Effect.COMMIT_INDEX));
      case APPLIED -> List.of(blamed(ENTRY, SNAPSHOT));
      case SAVED -> List.of(blamed(SAVE));
      case RESTARTED ->
          List.of(new Ran(Contract.RAFT_RESTART, Effect.ANY), produced(SAVE), blamed());
      case DID_NOT_CAMPAIGN ->
          List.of(new Skipped(Effect.TERM), new Wrote(Effect.TERM), produced(VOTE_REQUEST));
      case DID_NOT_BECOME_LEADER ->
          List.of(handled(Effect.LEADERSHIP, VOTE_REPLY), new Wrote(Effect.ROLE));
      case DID_NOT_ELECT ->
          List.of(
              handled(Effect.LEADERSHIP, VOTE_REPLY, RAFT_HANDLER),
              produced(VOTE_HANDLER, ONE_WAY_REPLY),
              new Wrote(Effect.ROLE));
      case DID_NOT_ADOPT_TERM -> List.of(handled(Effect.TERM, RAFT_HANDLER), blamed());
      case DID_NOT_STEP_DOWN ->
          List.of(handled(Effect.TERM, REPLICATION_REPLY), new PeerProduced(List.of(RAFT_HANDLER)));
      case DID_NOT_SEND ->
          List.of(new Skipped(Effect.CALL), produced(RAFT_REQUEST), new Wrote(Effect.ROLE));
      case DID_NOT_ADVANCE ->
          List.of(
              handled(Effect.NEXT_INDEX, REPLICATION_REPLY),
              new PeerProduced(List.of(APPEND_HANDLER, INSTALL_HANDLER, ONE_WAY_REPLY)),
              produced(RAFT_REQUEST));
      case DID_NOT_STORE -> List.of(handled(Effect.LOG, ENTRIES_HANDLER), blamed());
      case DID_NOT_SAVE ->
          List.of(
              new Wrote(Effect.PERSISTENT_STATE),
              new Skipped(Effect.SAVE),
              blamed(),
              produced(SAVE));
      case DID_NOT_COMMIT ->
          List.of(
              new Skipped(Effect.COMMIT_INDEX),
              handled(Effect.MATCH_INDEX, REPLICATION_REPLY, RAFT_HANDLER),
              new PeerProduced(List.of(APPEND_HANDLER, ONE_WAY_REPLY)),
              new Tested(Effect.MATCH_INDEX),
              produced(RAFT_REQUEST));
      case DID_NOT_APPLY ->
          List.of(
              new Skipped(Effect.SEND),
              handled(Effect.COMMIT_INDEX, RAFT_HANDLER),
              new Tested(Effect.COMMIT_INDEX));
      case DID_NOT_RETURN -> List.of(new Blocked());
      case DID_NOT_ACCEPT -> List.of(new HeldUp((standstill, _) -> standstill.beforeStart()));
      case DID_NOT_AGREE -> List.of(new HeldUp((standstill, _) -> standstill.afterStart()));
      case DID_NOT_CATCH_UP ->
          List.of(
              new HeldUp((standstill, servers) ->
                  standstill.behind(servers.getFirst(), servers.getLast())));
      case ANSWERED -> List.of(blamed());
      case ANSWERED_AFTER_RECOVERY ->
          List.of(
              blamed(SERVICE_HANDLER),
              new WroteAfter(Contract.SERVICE_RESTORE),
              new Ran(Contract.SERVICE_RESTORE, Effect.ANY),
              handled(Effect.RESTORE, SNAPSHOT),
              new Ran(Contract.RSM_RESTART, Effect.RESTORE),
              new Ran(Contract.SERVICE_SNAPSHOT, Effect.ANY));
      case REFUSED -> List.of(produced(REFUSAL, SERVICE_HANDLER));
      case TOOK_SNAPSHOT ->
          List.of(produced(SNAPSHOT_CALL), new Ran(Contract.SERVICE_SNAPSHOT, Effect.ANY));
      case HANDED_OVER_SHARD -> List.of(produced(FREEZE_HANDLER), produced(MOVE_HANDLER));
      case MOVED_SHARD -> List.of(produced(MOVE_HANDLER), blamed());
      case DID_NOT_REPLY ->
          List.of(
              handled(Effect.ANY, ENTRY, SNAPSHOT),
              new Ran(Contract.RSM_KILL, Effect.ANY),
              new ReaderEnded());
      case DID_NOT_START -> List.of(new TookOver(Effect.START));
      case DID_NOT_RELEASE -> List.of(new Stored(START));
      case DID_NOT_RELEASE_COVERED -> List.of(handled(Effect.ANY, SNAPSHOT), new ReaderEnded());
      case DID_NOT_EXECUTE -> List.of(handled(Effect.DO_OP, ENTRY, SNAPSHOT), new ReaderEnded());
      case DID_NOT_RESTORE -> List.of(handled(Effect.RESTORE, SNAPSHOT));
      case DID_NOT_TAKE_SNAPSHOT ->
          List.of(new Ran(Contract.RAFT_SNAPSHOT, Effect.SAVE), handled(Effect.SNAPSHOT, ENTRY));
      case DID_NOT_MOVE_SHARD -> List.of(handled(Effect.ANY, SHARD_REPLY), produced(SHARD_REQUEST));
      // Suspects finds these from the exception, or from the failing call.
      case THREW, RETRIED, NONE -> List.of();
    };
  }

  private static Clue blamed(Point... otherwise) {
    return new Blamed(List.of(otherwise));
  }

  private static Clue produced(Point... points) {
    return new Produced(List.of(points));
  }

  private static Clue handled(Effect due, Point... points) {
    return new Handled(List.of(points), due);
  }
}
