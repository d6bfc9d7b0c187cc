package labkit.viewer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.report.Cause;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerRole;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Phase;

/**
 * Chooses the time range that the timeline opens at and what it highlights: the cause of the
 * failure, as far as that is known.
 */
final class PageFocus {

  private static final long NANOS_PER_MICRO = 1000;
  private static final long NANOS_PER_MILLISECOND = 1_000_000;
  private static final long NANOS_PER_SECOND = 1000 * NANOS_PER_MILLISECOND;

  // How much time to show before and after each kind of cause. A suspicion is a violation that is
  // likely but not certain, a stall is a period without progress, and a conflict is two commands
  // applied at one index.
  private static final long MIN_RANGE_NANOS = 20 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_FAILURE_NANOS = 1500 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_STALL_NANOS = NANOS_PER_SECOND;
  private static final long AFTER_STALL_NANOS = 500 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_PENDING_CALL_NANOS = 100 * NANOS_PER_MILLISECOND;
  private static final long RANGE_IF_PASSED_NANOS = 5 * NANOS_PER_SECOND;
  private static final long BEFORE_CONFLICT_NANOS = 200 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_VIOLATION_NANOS = 250 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_MESSAGE_NANOS = 50 * NANOS_PER_MILLISECOND;
  private static final long MIN_AFTER_VIOLATION_NANOS = 120 * NANOS_PER_MILLISECOND;
  private static final long MAX_CONFLICT_SPAN_NANOS = 10 * NANOS_PER_SECOND;
  private static final long MAX_LEAD_UP_NANOS = 2 * NANOS_PER_SECOND;
  private static final long MAX_AFTER_VIOLATION_NANOS = 500 * NANOS_PER_MILLISECOND;
  private static final long RECENT_CALL_NANOS = 5 * NANOS_PER_SECOND;
  private static final long BEFORE_SUSPICION_NANOS = 1500 * NANOS_PER_MILLISECOND;

  /** If more operations are pending, their messages would overlap, so none are highlighted. */
  private static final int MAX_HIGHLIGHTED_CALLS = 2;

  /** A client may retry many times, so only its latest RPCs are highlighted. */
  private static final int MAX_RPCS_PER_CALL = 30;

  private static final int MAX_LABEL_LENGTH = 80;
  private static final int ELECTIONS_SHOWN = 3;
  private static final long NO_CAUSE = -1;
  private static final long NEAR_CAUSE_MICROS = 20_000;

  // The margin on each side of a range grows with its length, up to a limit.
  private static final double MARGIN_FRACTION = 0.3;
  private static final long MAX_MARGIN_NANOS = 600 * NANOS_PER_MILLISECOND;

  private final Timeline timeline;
  private final List<Call> nonLinearizable;
  private final Optional<Call> guilty;

  private long fromMicros;
  private long toMicros;
  private List<Call> blockedCalls = List.of(); // pending at the failure
  private long causeMicros = NO_CAUSE;
  private String sharedKey = ""; // the key of the non-linearizable calls, if they all use one

  /** The highlighted RPCs and their labels. An empty label makes the page show only the reply. */
  private final Map<Rpc, String> rpcLabels = new LinkedHashMap<>();

  /** {@code guilty} is the operation whose story the page opens with, if any. */
  PageFocus(Timeline timeline, Cause cause, PageServers servers, Optional<Call> guilty) {
    this.guilty = guilty;
    this.timeline = timeline;
    nonLinearizable = timeline.nonLinearizableCalls();
    if (!nonLinearizable.isEmpty()) {
      focusOnNonLinearizable();
    }
    switch (cause) {
      case Cause.Violated it -> focusOn(FirstProblem.of(timeline, it.violation()));
      case Cause.Deadlock it -> focusOn(FirstProblem.of(timeline, it.warning()));
      case Cause.Thrown it -> focusOn(FirstProblem.of(timeline, it));
      case Cause.Conflict it -> focusOn(it.conflict());
      case Cause.NotLinearizable _ when !nonLinearizable.isEmpty() -> {}
      case Cause.NotLinearizable _, Cause.Unknown _ -> focusWithoutKnownCause(servers);
    }
    if (guilty.isPresent() && guilty.get().end().isPresent()) { // show the whole operation
      fromMicros = Math.min(fromMicros, guilty.get().start.micros());
      toMicros = Math.max(toMicros, guilty.get().endNanos() / NANOS_PER_MICRO);
    }
  }

  private void focusWithoutKnownCause(PageServers servers) {
    Optional<RecordedEvent> failure = timeline.failure();
    if (failure.isEmpty()) {
      setRange(timeline.endNanos() - RANGE_IF_PASSED_NANOS, timeline.endNanos());
    } else if (RpcCounts.ifLimitExceeded(timeline).isPresent()) {
      setRange(0, failure.get().nanos());
    } else {
      focusBeforeFailure(failure.get().nanos(), servers);
    }
  }

  /** When something first went wrong; negative if that is unknown. */
  long causeMicros() {
    return causeMicros;
  }

  long fromMicros() {
    return fromMicros;
  }

  long toMicros() {
    return toMicros;
  }

  /** How far a time is outside the chosen range; 0 if it is inside. */
  long distanceMicros(long micros) {
    return Math.max(0, Math.max(fromMicros - micros, micros - toMicros));
  }

  /** Whether this time is so close to the cause that the page must show every event there. */
  boolean isNearCause(long micros) {
    return causeMicros != NO_CAUSE && Math.abs(micros - causeMicros) <= NEAR_CAUSE_MICROS;
  }

  /** Whether the RPC is highlighted, or is an attempt of an operation that the failure is about. */
  boolean isEvidence(Rpc rpc) {
    return rpcLabels.containsKey(rpc)
        || (guilty.isPresent() && guilty.equals(rpc.call()))
        || rpc.call().filter(nonLinearizable::contains).isPresent();
  }

  /** {@code shown} lists the RPCs on the timeline, to which the result's indexes refer. */
  PageData.Focus toData(List<Rpc> shown) {
    return new PageData.Focus(
        fromMicros,
        toMicros,
        nonLinearizable.stream().map(it -> it.position).sorted().toList(),
        blockedCalls.stream().map(it -> it.position).toList(),
        sharedKey,
        IntStream.range(0, shown.size())
            .filter(i -> rpcLabels.containsKey(shown.get(i)))
            .boxed()
            .toList(),
        shown.stream()
            .map(rpcLabels::get)
            .filter(Objects::nonNull)
            .map(it -> OneLine.of(it, MAX_LABEL_LENGTH))
            .toList(),
        RpcCounts.ifLimitExceeded(timeline).isPresent());
  }

  // ---- An invariant violation, a deadlock or an exception

  private void focusOn(FirstProblem problem) {
    long nanos = problem.sinceNanos();
    // If messages show the cause, a shorter range shows them more clearly.
    long beforeNanos = problem.messages().isEmpty() ? BEFORE_VIOLATION_NANOS : BEFORE_MESSAGE_NANOS;
    boolean wasDetectedLater = problem.detectedNanos() > nanos;
    long beginNanos =
        nanos - (problem.isSure() || wasDetectedLater ? beforeNanos : BEFORE_SUSPICION_NANOS);
    problem.messages().forEach(rpc -> rpcLabels.put(rpc, rpc.request().describeFully()));
    CommandConflict.of(timeline)
        .ifPresent(
            it -> it.replication().forEach(rpc -> rpcLabels.putIfAbsent(rpc, it.describe(rpc))));
    for (Rpc rpc : rpcLabels.keySet()) {
      long leadUpNanos = rpc.start.nanos() - BEFORE_MESSAGE_NANOS;
      if (nanos - leadUpNanos <= MAX_LEAD_UP_NANOS) {
        beginNanos = Math.min(beginNanos, leadUpNanos);
      }
    }
    // Include recent restarts, because a server may have lost state in one.
    for (RecordedEvent restart : problem.recentRestarts(timeline)) {
      if (nanos - restart.nanos() <= MAX_LEAD_UP_NANOS / 2) {
        beginNanos = Math.min(beginNanos, restart.nanos() - BEFORE_MESSAGE_NANOS);
      }
    }
    long afterNanos =
        Math.clamp(
            problem.detectedNanos() - nanos, MIN_AFTER_VIOLATION_NANOS, MAX_AFTER_VIOLATION_NANOS);
    long endNanos = Math.max(nanos, Math.min(nanos + afterNanos, timeline.endNanos()));
    // Keep any non-linearizable operations in view, unless the violation came long before them.
    long unionFromNanos = Math.min(fromMicros * NANOS_PER_MICRO, beginNanos);
    long unionToNanos = Math.max(toMicros * NANOS_PER_MICRO, endNanos);
    long gapNanos = fromMicros * NANOS_PER_MICRO - endNanos;
    if (!nonLinearizable.isEmpty() && gapNanos <= MAX_LEAD_UP_NANOS) {
      setRange(unionFromNanos, unionToNanos);
    } else {
      setRange(beginNanos, endNanos);
    }
    causeMicros = nanos / NANOS_PER_MICRO;
    Optional<RecordedEvent> failure = timeline.failure();
    if (nonLinearizable.isEmpty() && failure.isPresent()) {
      blockedCalls = recentPendingCalls(endNanos, failure.get().nanos());
    }
  }

  // ---- A non-linearizable history

  private void focusOnNonLinearizable() {
    long firstNanos = Long.MAX_VALUE;
    long lastNanos = 0;
    for (Call call : nonLinearizable) {
      firstNanos = Math.min(firstNanos, call.start.nanos());
      lastNanos = Math.max(lastNanos, call.end().orElse(call.start).nanos());
      highlightRpcsOf(call);
    }
    long marginNanos = marginNanos(lastNanos - firstNanos);
    setRange(firstNanos - marginNanos, lastNanos + marginNanos);
    causeMicros = lastNanos / NANOS_PER_MICRO;
    List<String> keys = nonLinearizable.stream().map(it -> it.called.key()).distinct().toList();
    sharedKey = keys.size() == 1 ? EventFormatter.shortenKey(keys.getFirst()) : "";
  }

  /** Highlights the last RPC that got a reply, and any others that may have executed the call. */
  private void highlightRpcsOf(Call call) {
    call.rpcs().reversed().stream()
        .filter(
            rpc -> (rpc.delivered().isPresent() && !rpc.isRejected()) || call.isLastReplied(rpc))
        .limit(MAX_RPCS_PER_CALL)
        .forEach(rpc -> rpcLabels.put(rpc, ""));
  }

  private static long marginNanos(long lengthNanos) {
    return Math.min(Math.round(lengthNanos * MARGIN_FRACTION), MAX_MARGIN_NANOS);
  }

  // ---- Conflicting commands

  private void focusOn(CommandConflict conflict) {
    long secondNanos = conflict.secondApplyNanos();
    long firstNanos = conflict.firstApply().map(RecordedEvent::nanos).orElse(secondNanos);
    long beginNanos =
        secondNanos - firstNanos > MAX_CONFLICT_SPAN_NANOS
            ? secondNanos - NANOS_PER_SECOND
            : Math.min(firstNanos, secondNanos);
    long endNanos = Math.max(secondNanos, conflict.entry().nanos());
    long marginNanos = marginNanos(endNanos - beginNanos);
    setRange(beginNanos - Math.max(marginNanos, BEFORE_CONFLICT_NANOS), endNanos + marginNanos / 3);
    conflict.replication().forEach(rpc -> rpcLabels.put(rpc, conflict.describe(rpc)));
    causeMicros = secondNanos / NANOS_PER_MICRO;
  }

  // ---- Other failures

  private void focusBeforeFailure(long failureNanos, PageServers servers) {
    long progressNanos = servers.lastProgressNanos();
    boolean isStuck = failureNanos - progressNanos > BEFORE_FAILURE_NANOS;
    long beginNanos =
        isStuck ? progressNanos - BEFORE_STALL_NANOS : leadUpStart(servers.lanes(), failureNanos);
    long endNanos = isStuck ? progressNanos + AFTER_STALL_NANOS : failureNanos;
    blockedCalls = recentPendingCalls(endNanos, failureNanos);
    for (Call call : blockedCalls) {
      beginNanos = Math.min(beginNanos, call.start.nanos() - BEFORE_PENDING_CALL_NANOS);
      if (blockedCalls.size() <= MAX_HIGHLIGHTED_CALLS) {
        highlightRpcsOf(call);
      }
    }
    setRange(beginNanos, endNanos);
  }

  /** The calls that began shortly before the cutoff, and were still pending at the failure. */
  private List<Call> recentPendingCalls(long cutoffNanos, long failureNanos) {
    return timeline.calls().stream()
        .filter(it -> it.isPendingAt(failureNanos) && it.start.nanos() <= cutoffNanos)
        .filter(it -> it.start.nanos() >= cutoffNanos - RECENT_CALL_NANOS)
        .toList();
  }

  /** The range's start: shortly before the failure, or before the last few failed elections. */
  private static long leadUpStart(List<PageData.Server> servers, long failureNanos) {
    Map<Integer, Long> electionNanosByTerm = new TreeMap<>();
    long lastLeaderNanos = -1;
    for (PageData.Server server : servers) {
      long untilNanos = failureNanos;
      for (Phase phase : server.roles().reversed()) {
        long nanos = phase.atMicros() * NANOS_PER_MICRO;
        if (phase.role() == ServerRole.CANDIDATE) {
          electionNanosByTerm.merge(phase.term(), nanos, Math::min);
        } else if (phase.role() == ServerRole.LEADER) {
          lastLeaderNanos = Math.max(lastLeaderNanos, untilNanos);
        }
        untilNanos = nanos;
      }
    }
    long leaderlessSinceNanos = lastLeaderNanos;
    List<Long> electionsNanos =
        electionNanosByTerm.values().stream()
            .filter(nanos -> nanos > leaderlessSinceNanos && nanos <= failureNanos)
            .toList();
    if (electionsNanos.size() < ELECTIONS_SHOWN) {
      return failureNanos - BEFORE_FAILURE_NANOS;
    }
    long firstNanos = electionsNanos.get(electionsNanos.size() - ELECTIONS_SHOWN);
    return firstNanos - (failureNanos - firstNanos) / 20; // with a 5% margin
  }

  private void setRange(long beginNanos, long endNanos) {
    // Widen a range that is too short to read.
    long paddingNanos = Math.max(0, MIN_RANGE_NANOS - (endNanos - beginNanos));
    long firstNanos = Math.max(0, beginNanos - paddingNanos / 2);
    long lastNanos = Math.max(endNanos + paddingNanos / 2, firstNanos + MIN_RANGE_NANOS);
    fromMicros = firstNanos / NANOS_PER_MICRO;
    toMicros = lastNanos / NANOS_PER_MICRO;
  }
}
