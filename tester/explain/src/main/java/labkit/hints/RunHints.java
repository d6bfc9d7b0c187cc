package labkit.hints;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Supplier;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ExpiredWait;
import labkit.events.Harm;
import labkit.events.OpenQuestion;
import labkit.events.RecordedEvent;
import labkit.events.ThreadPosition;
import labkit.events.Violation;
import labkit.index.Rpc;
import labkit.monitors.GuardedMonitors;
import labkit.monitors.Pace;
import labkit.monitors.clients.ShardMonitors;
import labkit.monitors.facts.Monitor;
import org.jspecify.annotations.Nullable;

/**
 * Listens to a run for everything that only explains a failure. {@link GuardedMonitors} guards it,
 * so a bug in this package costs the explanation, and nothing else.
 */
public final class RunHints extends BasicHints {

  private final Pace pace;
  private final Map<Integer, GroupHints> groups = new TreeMap<>();
  private final HintLog hints = new HintLog();
  private final Map<Violation, OpenQuestion> questions = new HashMap<>();
  private final MisdirectedResults misdirected = new MisdirectedResults(hints);
  private final WaitingCalls calls;
  private long nowNanos;
  private boolean hasThrown;

  public RunHints(Pace pace, ShardMonitors shards, Supplier<OptionalInt> runningServer) {
    super(runningServer, EnumSet.allOf(Caller.Kind.class));
    this.pace = pace;
    calls = new WaitingCalls(index, shards, groups);
  }

  @Override
  public List<Monitor> observersOf(int number) {
    GroupHints group = new GroupHints(pace, index, hints);
    groups.put(number, group);
    return group.monitors();
  }

  @Override
  public void onEvent(RecordedEvent recorded) {
    nowNanos = Math.max(nowNanos, recorded.nanos());
    hasThrown |= recorded.event() instanceof Event.Threw;
    if (recorded.event() instanceof Event.GroupRemoved(int group)) {
      groups.remove(group);
    }
    super.onEvent(recorded);
    calls.onEvent(recorded);
    GroupHints only = onlyGroup().orElse(null);
    if (only != null) {
      misdirected.onEvent(recorded, only.raft.facts());
    }
  }

  @Override
  void onClientRpc(RecordedEvent recorded, Rpc rpc) {
    super.onClientRpc(recorded, rpc);
    calls.onClientRpc(recorded.event(), rpc);
    if (recorded.event() instanceof Event.Sent && onlyGroup().isPresent()) {
      misdirected.onSent(rpc);
    }
  }

  @Override
  public void onWaitExpired(ExpiredWait wait) {
    onlyGroup().ifPresent(group -> group.times.onWaitExpired(wait));
  }

  /** In Lab 5, a call may rightly be waiting for another group, or for its shard to move. */
  private Optional<GroupHints> onlyGroup() {
    return groups.size() == 1 ? Optional.ofNullable(groups.get(0)) : Optional.empty();
  }

  @Override
  public Optional<Violation> account(
      long atNanos, @Nullable Harm harm, List<ThreadPosition> threads) {
    return holdup(atNanos, harm, threads)
        .map(holdup -> {
          Violation account = holdup.toViolation(atNanos, threads);
          questions.put(account, holdup.question(account));
          return account;
        });
  }

  @Override
  public List<Violation> explanatoryViolations() {
    return hints.violations();
  }

  @Override
  public Optional<OpenQuestion> questionAbout(Violation violation) {
    return Optional.ofNullable(questions.get(violation));
  }

  @Override
  public Optional<String> describeDivergence() {
    return hints.divergence();
  }

  private Optional<Holdup> holdup(long atNanos, @Nullable Harm harm, List<ThreadPosition> threads) {
    if (hasThrown) { // the exception is the failure
      return Optional.empty();
    }
    Optional<GroupHints> only = onlyGroup();
    return groups.values().stream()
        .flatMap(group -> group.stuck(atNanos, threads).stream())
        .findFirst()
        .or(() -> calls.submitAfterKill(atNanos))
        .or(() ->
            only.flatMap(it -> it.settledLeader(atNanos))
                .flatMap(it -> calls.stuckClerk(it, atNanos)))
        .or(() -> only.filter(_ -> harm == Harm.TIME).flatMap(it -> it.times.slowest()))
        .or(() -> only.flatMap(it -> it.neglected(atNanos)));
  }

  /** Leaves out the cause if the {@link #account} gives it. */
  @Override
  public Optional<String> describeBlockedClient() {
    return onlyGroup().flatMap(_ -> holdup(nowNanos, null, List.of())).isPresent()
        ? calls.summarize()
        : calls.describe();
  }
}
