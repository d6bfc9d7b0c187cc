package labkit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static labkit.Requirement.Origin.KIT;
import static labkit.Requirement.Origin.MIT;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the assignments of Labs 3, 4 and 5 require. The tests take the deadlines and the
 * quoted amounts from here.
 *
 * <p>A deadline has a condition and an outcome, from which its row in the assignment's table is
 * generated. Any other requirement quotes the assignment, with its limit filled in.
 */
@API(status = MAINTAINED)
@SuppressWarnings("ImmutableEnumChecker") // Duration is immutable
public enum Requirement {
  // ---- Lab 3's deadlines

  ELECTION(3, MIT, "there is no leader", "one is elected", ofSeconds(5)),
  COMMIT(
      3,
      MIT,
      "a stable leader accepts commands",
      "every up-to-date server applies the next one",
      ofSeconds(2)),
  AGREEMENT(3, MIT, "failures end", "all servers catch up and apply a new command", ofSeconds(10)),
  FOLLOWER_PROGRESS(
      3,
      KIT,
      "a follower lags, even by thousands of entries or while commands keep arriving",
      "it applies another entry",
      ofSeconds(10)),
  START_RETURNS(3, KIT, "`start` is called", "it returns", ofSeconds(1)),
  SILENCE_AFTER_KILL(3, KIT, "a server is killed", "it stops sending RPCs", ofMillis(500)),

  // ---- Lab 3's other requirements

  NO_SHARED_STATE(3, MIT, "Servers communicate only by RPC"),
  RAFT_KILL(3, KIT, "`kill()` closes the `ApplyChannel`, returns promptly"),
  ANY_CLUSTER_SIZE(3, KIT, "A cluster may have two or more servers, even or odd in number"),
  ONE_LEADER(3, MIT, "never decreases while a server runs, and no term has two leaders"),
  ELECTION_RPCS(3, MIT, "TestCount3B allows %d RPCs to elect the first leader", 30),
  IDLE_RPCS(3, MIT, "and %d during an idle second", 60),
  STABLE_LEADER(3, MIT, "A leader remains leader as long as it can reach a majority"),
  NEWER_TERM(3, MIT, "A server adopts a newer term from a leader's request"),
  START_RESULT(3, MIT, "it returns the current term and the index the command will have"),
  APPLY_ORDER(3, MIT, "applies every committed command exactly once, in log order"),
  ONLY_STARTED_COMMANDS(3, MIT, "The log contains only commands passed to `start`"),
  PROMPT_SEND(3, KIT, "Send each new command to a follower within %d ms", 10),
  RESEND(3, KIT, "send its unacknowledged entries without waiting for the earlier call"),
  ANY_COMMAND_SIZE(3, KIT, "Commands can arrive every millisecond, and can have any size"),
  KEEP_ACKNOWLEDGED(3, MIT, "A follower keeps every entry that it has acknowledged"),
  REPLICATION_RPCS(3, MIT, "replicating ten commands may take at most %d RPCs", 42),
  REPLICATION_BYTES(3, MIT, "may send at most %,d bytes in total", 200_000),
  PERSIST_FIRST(3, MIT, "Persist a change before any other server can learn of it"),
  RESTART_KEEPS_STATE(3, MIT, "A server restarts with exactly the term, vote and log"),
  SNAPSHOT_TRIMS(3, MIT, "it must not exceed %d bytes, not counting the snapshot", 2000),
  SNAPSHOT_DELIVERY(3, MIT, "A follower that installs a snapshot sends its service"),
  PERSIST_BYTES(3, MIT, "`persistBytes()` returns the size of the persisted Raft state"),
  SNAPSHOT_WITH_STATE(3, MIT, "Always persist the Raft state and the snapshot together"),

  // ---- Lab 4's deadlines

  DEPOSED_SUBMIT(
      4,
      MIT,
      "a leader steps down, as when its partition heals",
      "its waiting submits return",
      ofSeconds(1)),
  FOLLOWER_SUBMIT(
      4, KIT, "the server is not the leader", "a submit returns `WrongLeader`", ofSeconds(1)),
  EXECUTION(
      4, MIT, "a majority is connected", "the replicas execute a new operation", ofSeconds(10)),
  SUBMIT_RETURNS(
      4, KIT, "all servers are up and connected", "every waiting submit returns", ofSeconds(5)),
  REPLICAS_EXECUTE(
      4,
      KIT,
      "an operation is submitted while all servers are connected",
      "every replica catches up",
      ofSeconds(5)),
  REPLICAS_CATCH_UP(
      4,
      KIT,
      "all faults end, and no further operation is submitted",
      "every replica catches up with a stable leader",
      ofSeconds(10)),
  KILLED_SUBMIT(
      4, KIT, "`kill` is called", "waiting submits return", SUBMIT_RETURNS.standardLimit()),
  PUT_SPEED(
      4,
      MIT,
      "a reliable network and a stable leader (TestSpeed4B)",
      "the average Put returns",
      ofNanos(33_333_334)),
  CLERK_AFTER_PARTITION(
      4,
      MIT,
      "a partition heals while the clerk is waiting (TestOnePartition4B)",
      "a Put returns",
      ofSeconds(4)),
  CLERK_RETURNS(
      4,
      KIT,
      "a majority is available, however long any outage lasted",
      "the operation returns",
      ofSeconds(10)),

  // ---- Lab 4's other requirements

  READER(4, MIT, "executes every `ApplyMsg.Command` in order"),
  OWN_RESULT(4, MIT, "this operation was committed and executed on this replica"),
  OVERWRITTEN_SUBMIT(4, MIT, "a different operation was executed at this operation's log index"),
  COVERED_SUBMIT(4, KIT, "Submits that are waiting at indexes it covers return `WrongLeader`"),
  RESULT_KEPT(4, KIT, "never loses the result of an operation that the server has executed"),
  UNIQUE_IDS(4, MIT, "an ID that is unique across replicas and restarts"),
  VERSIONS(4, MIT, "A Put succeeds only if it names the current version"),
  LOGGED_GETS(4, MIT, "submits every request to `Rsm`, including Gets"),
  CLERK_KEEPS_TRYING(4, MIT, "tries one server after another until it gets a result"),
  CLERK_LEADER(4, MIT, "returns the server that most recently replied"),
  ERR_MAYBE(4, MIT, "every attempt after the first counts as a retry"),
  LOG_LIMIT(4, MIT, "`maxRaftState` limits the size in bytes of Raft's persisted state"),
  SNAPSHOT_INDEX(4, MIT, "must be exactly the index of the last executed operation"),
  RESTORE_ON_STARTUP(4, MIT, "On startup, restore the persister's snapshot"),
  SNAPSHOT_CONTENTS(
      4, MIT, "both values and versions. With a single small key, it must fit in %d bytes", 500),

  // ---- Lab 5's deadlines

  NEW_CLERK_READS(
      5,
      MIT,
      "other groups are down (TestProgressShutdown5A)",
      "a new clerk reads 22 keys from two groups",
      ofSeconds(2)),
  READS_DURING_MOVE(
      5, MIT, "other shards move (TestProgressJoin5A)", "the average Get returns", ofMillis(45)),
  CHANGE_AFTER_RESTART(
      5,
      MIT,
      "a group restarts, and must elect a leader (TestJoinLeave5B)",
      "a six-shard change finishes",
      ofMillis(4800)),
  NEXT_IS_STORED(
      5,
      MIT,
      "`changeConfigTo` is called, even if a group is down",
      "it stores the next configuration",
      ofSeconds(1)),
  CALL_RETURNS(
      5,
      KIT,
      "each group that a clerk or controller needs has a connected majority",
      "its call returns",
      ofSeconds(20)),

  // ---- Lab 5's other requirements

  WRONG_GROUP(5, MIT, "a shard that the group does not serve returns `ErrWrongGroup`"),
  GROUP_SNAPSHOTS(5, MIT, "Restoring one replaces all of a replica's state"),
  MOVED_VERSIONS(5, MIT, "Keys keep their versions when they move"),
  OLD_STEPS(5, MIT, "rejects steps with lower numbers"),
  CLERK_REREADS(5, MIT, "It rereads the configuration after `ErrWrongGroup`"),
  UNCERTAIN_PUT(5, MIT, "a rejected retry leaves its outcome uncertain"),
  CHANGE_COMPLETES(5, MIT, "returns when all shards have moved"),
  PATIENCE(5, KIT, "Clerks and controllers wait for an unresponsive group or a frozen shard"),
  GROUP_REUSE(5, KIT, "A group that has left may rejoin"),
  RECOVERY(5, MIT, "`initController` can finish an interrupted change"),
  IDEMPOTENT_STEPS(5, MIT, "each step must be idempotent"),
  ONE_WINNER(5, MIT, "The others return without waiting for the winner"),
  CONFIG_ADVANCES(5, MIT, "It must never replace a newer configuration"),
  SUPERSEDED_CONTROLLER(5, KIT, "must notice if another has already completed its change");

  /** Whose requirement it is. */
  public enum Origin {
    /** The course states it, or its tests check it. */
    MIT,
    KIT
  }

  private final int lab;
  private final Origin origin;
  private final String condition;
  private final String text;
  private final @Nullable Duration limit;
  private final int amount;

  Requirement(int lab, Origin origin, String condition, String outcome, Duration limit) {
    this.lab = lab;
    this.origin = origin;
    this.condition = condition;
    this.limit = limit;
    text = outcome;
    amount = 0;
  }

  Requirement(int lab, Origin origin, String quotation) {
    this(lab, origin, quotation, 0);
  }

  Requirement(int lab, Origin origin, String quotation, int amount) {
    this.lab = lab;
    this.origin = origin;
    this.amount = amount;
    text = String.format(Locale.ROOT, quotation, amount);
    condition = "";
    limit = null;
  }

  public int lab() {
    return lab;
  }

  public Origin origin() {
    return origin;
  }

  /** Whether the course's plan has turned a violation from a failure into a note. */
  public boolean isOnlyNoted() {
    return Adaptations.current().isNote(this);
  }

  public boolean isDeadline() {
    return limit != null;
  }

  /** When a deadline applies; empty for any other requirement. */
  public String condition() {
    return condition;
  }

  /** A deadline's outcome, or the assignment's words for any other requirement. */
  public String text() {
    return text;
  }

  /** How long a deadline allows, which a course's plan may have extended. */
  public Duration limit() {
    return Adaptations.current().limitOf(this).orElse(standardLimit());
  }

  Duration standardLimit() {
    return Objects.requireNonNull(limit, "not a deadline");
  }

  /** A deadline's limit as the assignment writes it, such as {@code 33.3 ms} or {@code 5 s}. */
  public String describeLimit() {
    return describe(limit());
  }

  /** The same for any limit. */
  @API(status = INTERNAL)
  public static String describe(Duration limit) {
    boolean isShort = limit.toMillis() < 100;
    BigDecimal tenths = BigDecimal.valueOf(limit.toNanos() / (isShort ? 100_000 : 100_000_000), 1);
    return tenths.stripTrailingZeros().toPlainString() + (isShort ? " ms" : " s");
  }

  /** A deadline's row in the assignment's table, where a dagger marks our own requirements. */
  public String row() {
    return "| %s | %s | %s%s |"
        .formatted(condition, text, describeLimit(), origin == KIT ? "†" : "");
  }

  /** The number in a quotation, in the unit that the quotation names. */
  public int amount() {
    return amount;
  }
}
