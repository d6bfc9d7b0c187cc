package labkit.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.report.PageData.Phase;
import labkit.timeline.ClientRequests;
import labkit.timeline.CommandConflict;
import labkit.timeline.RecordedRpc;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerRole;
import labkit.timeline.Timeline;
import labkit.timeline.Timeline.ClientCall;

/**
 * Decides which time range the page shows first and what it highlights: the cause of the failure,
 * as far as it is known.
 */
final class PageFocus {

  private static final long NANOS_PER_MICRO = 1000;
  private static final long NANOS_PER_MILLISECOND = 1_000_000;
  private static final long NANOS_PER_SECOND = 1000 * NANOS_PER_MILLISECOND;

  private static final long SHORTEST_NANOS = 20 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_FAILURE_NANOS = 1500 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_STANDSTILL_NANOS = NANOS_PER_SECOND;
  private static final long AFTER_STANDSTILL_NANOS = 500 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_PENDING_CALL_NANOS = 100 * NANOS_PER_MILLISECOND;
  private static final long WITHOUT_FAILURE_NANOS = 5 * NANOS_PER_SECOND;
  private static final long BEFORE_CONFLICT_NANOS = 200 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_FIRST_WRONG_NANOS = 250 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_MESSAGE_NANOS = 50 * NANOS_PER_MILLISECOND;
  private static final long AFTER_FIRST_WRONG_NANOS = 120 * NANOS_PER_MILLISECOND;
  private static final long LONGEST_CONFLICT_NANOS = 10 * NANOS_PER_SECOND;
  private static final long LONGEST_LEAD_UP_NANOS = 2 * NANOS_PER_SECOND;
  private static final long LONGEST_AFTER_SUSPICION_NANOS = 500 * NANOS_PER_MILLISECOND;
  private static final long BEFORE_SUSPICION_NANOS = 1500 * NANOS_PER_MILLISECOND;

  /** If more operations wait, their messages would hide each other, and are not highlighted. */
  private static final int MAX_PENDING = 2;

  private static final int LABEL_CHARACTERS = 80;
  private static final int LAST_ELECTIONS = 3;
  private static final long NOT_KNOWN = -1;

  private static final long NEAR_CAUSE_MICROS = 20_000;

  private static final double MARGIN = 0.3;
  private static final long LONGEST_MARGIN_NANOS = 600 * NANOS_PER_MILLISECOND;

  private final Timeline timeline;
  private final ClientRequests requests;
  private final List<ClientCall> calls;

  /** The places of the operations that the checker's explanation mentions. */
  private final List<Integer> operations;

  private long fromMicros;
  private long toMicros;
  private List<Integer> waiting = List.of();
  private long wrongMicros = NOT_KNOWN;
  private String key = "";

  /** The highlighted messages with their labels. */
  private final Map<RecordedRpc, String> rpcs = new LinkedHashMap<>();

  /**
   * @param requests finds the RPCs of an operation
   */
  PageFocus(Timeline timeline, PageServers servers, ClientRequests requests) {
    this.timeline = timeline;
    this.requests = requests;
    calls = List.copyOf(timeline.operations().values());
    operations = judged();
    if (!operations.isEmpty()) {
      aroundOperations();
    }
    Optional<CommandConflict> conflict = CommandConflict.of(timeline);
    Optional<FirstViolation> wrong = firstWrong(operations.isEmpty() && conflict.isEmpty());
    if (wrong.isPresent()) {
      around(wrong.get(), conflict);
    } else if (operations.isEmpty()) {
      withoutKnownCause(conflict, servers);
    }
  }

  private void withoutKnownCause(Optional<CommandConflict> conflict, PageServers servers) {
    Optional<RecordedEvent> failure = timeline.failure();
    if (conflict.isPresent()) {
      around(conflict.get());
    } else if (failure.isEmpty()) {
      range(timeline.endNanos() - WITHOUT_FAILURE_NANOS, timeline.endNanos());
    } else if (RpcCounts.of(timeline).isPresent()) {
      range(0, failure.get().nanos());
    } else {
      before(failure.get().nanos(), servers);
    }
  }

  long fromMicros() {
    return fromMicros;
  }

  long toMicros() {
    return toMicros;
  }

  /** How far a time is outside the range. */
  long distanceMicros(long micros) {
    return Math.max(0, Math.max(fromMicros - micros, micros - toMicros));
  }

  /** Whether this is so near to what was wrong first that nothing may be left out. */
  boolean isAtCause(long micros) {
    return wrongMicros != NOT_KNOWN && Math.abs(micros - wrongMicros) <= NEAR_CAUSE_MICROS;
  }

  boolean isHighlighted(RecordedRpc rpc) {
    return rpcs.containsKey(rpc);
  }

  /** The focus as data of the page, which shows these messages. */
  PageData.Focus toData(List<RecordedRpc> shown) {
    List<Integer> messages = new ArrayList<>();
    List<String> labels = new ArrayList<>();
    for (int i = 0; i < shown.size(); i++) {
      String label = rpcs.get(shown.get(i));
      if (label != null) {
        messages.add(i);
        labels.add(OneLine.of(label, LABEL_CHARACTERS));
      }
    }
    return new PageData.Focus(
        fromMicros,
        toMicros,
        wrongMicros,
        operations,
        waiting,
        key,
        messages,
        labels,
        RpcCounts.of(timeline).isPresent());
  }

  // ---- What was wrong first

  /** A sure violation, else a deadlock, else a suspicion if {@code suspicionsCount}. */
  private Optional<FirstViolation> firstWrong(boolean suspicionsCount) {
    return FirstViolation.found(timeline)
        .filter(found -> found.isSure() || suspicionsCount)
        .or(() -> FirstViolation.deadlock(timeline))
        .or(() -> FirstViolation.thrown(timeline));
  }

  private void around(FirstViolation wrong, Optional<CommandConflict> conflict) {
    long nanos = wrong.nanos();
    // If messages show the cause, a shorter range shows them more clearly.
    long beforeNanos = wrong.messages().isEmpty() ? BEFORE_FIRST_WRONG_NANOS : BEFORE_MESSAGE_NANOS;
    boolean hasBegunBefore = wrong.foundNanos() > nanos;
    long beginNanos =
        nanos - (wrong.isSure() || hasBegunBefore ? beforeNanos : BEFORE_SUSPICION_NANOS);
    wrong.messages().forEach(rpc -> rpcs.put(rpc, rpc.request().inFull()));
    conflict.ifPresent(
        some -> some.replication().forEach(rpc -> rpcs.putIfAbsent(rpc, some.words(rpc))));
    for (RecordedRpc rpc : rpcs.keySet()) {
      long leadNanos = rpc.sentNanos() - BEFORE_MESSAGE_NANOS;
      if (nanos - leadNanos <= LONGEST_LEAD_UP_NANOS) {
        beginNanos = Math.min(beginNanos, leadNanos);
      }
    }
    // Includes recent restarts, because a server may have forgotten something there.
    for (RecordedEvent start : wrong.starts(timeline)) {
      if (nanos - start.nanos() <= LONGEST_LEAD_UP_NANOS / 2) {
        beginNanos = Math.min(beginNanos, start.nanos() - BEFORE_MESSAGE_NANOS);
      }
    }
    long afterNanos =
        Math.clamp(
            wrong.foundNanos() - nanos, AFTER_FIRST_WRONG_NANOS, LONGEST_AFTER_SUSPICION_NANOS);
    long endNanos = Math.max(nanos, Math.min(nanos + afterNanos, timeline.endNanos()));
    long bothFromNanos = Math.min(fromMicros * NANOS_PER_MICRO, beginNanos);
    long bothToNanos = Math.max(toMicros * NANOS_PER_MICRO, endNanos);
    if (!operations.isEmpty() && bothToNanos - bothFromNanos <= LONGEST_LEAD_UP_NANOS) {
      range(bothFromNanos, bothToNanos);
    } else {
      range(beginNanos, endNanos);
    }
    wrongMicros = nanos / NANOS_PER_MICRO;
    if (operations.isEmpty()) {
      timeline
          .failure()
          .ifPresent(failure -> waiting = timeline.pendingCalls(endNanos, failure.nanos()));
    }
  }

  // ---- The operations in the checker's explanation

  private List<Integer> judged() {
    return timeline.judgement().map(Event.Judged::operations).orElse(List.of()).stream()
        .map(number -> timeline.operations().get(number))
        .filter(call -> call != null)
        .map(calls::indexOf)
        .sorted()
        .toList();
  }

  private void aroundOperations() {
    long firstNanos = Long.MAX_VALUE;
    long lastNanos = 0;
    for (int index : operations) {
      ClientCall call = calls.get(index);
      RecordedEvent end = call.returned().map(Timeline.Return::entry).orElse(call.entry());
      firstNanos = Math.min(firstNanos, call.entry().nanos());
      lastNanos = Math.max(lastNanos, end.nanos());
      requests.thatCount(index).forEach(rpc -> rpcs.put(rpc, ""));
    }
    long marginNanos = marginNanos(lastNanos - firstNanos);
    range(firstNanos - marginNanos, lastNanos + marginNanos);
    wrongMicros = lastNanos / NANOS_PER_MICRO;
    List<String> keys =
        operations.stream().map(i -> calls.get(i).called().key()).distinct().toList();
    key = keys.size() == 1 ? PageBuilder.key(keys.getFirst()) : "";
  }

  private static long marginNanos(long lengthNanos) {
    return Math.min(Math.round(lengthNanos * MARGIN), LONGEST_MARGIN_NANOS);
  }

  // ---- What servers have applied

  private void around(CommandConflict conflict) {
    long secondNanos = conflict.secondNanos();
    long firstNanos = conflict.first().map(RecordedEvent::nanos).orElse(secondNanos);
    long beginNanos =
        secondNanos - firstNanos > LONGEST_CONFLICT_NANOS
            ? secondNanos - NANOS_PER_SECOND
            : Math.min(firstNanos, secondNanos);
    long endNanos = Math.max(secondNanos, conflict.entry().nanos());
    long marginNanos = marginNanos(endNanos - beginNanos);
    range(beginNanos - Math.max(marginNanos, BEFORE_CONFLICT_NANOS), endNanos + marginNanos / 3);
    conflict.replication().forEach(rpc -> rpcs.put(rpc, conflict.words(rpc)));
    wrongMicros = secondNanos / NANOS_PER_MICRO;
  }

  // ---- Other failures

  private void before(long failureNanos, PageServers servers) {
    long progressNanos = servers.lastProgressNanos();
    boolean isStuck = failureNanos - progressNanos > BEFORE_FAILURE_NANOS;
    long beginNanos =
        isStuck
            ? progressNanos - BEFORE_STANDSTILL_NANOS
            : beginNanos(servers.lanes(), failureNanos);
    long endNanos = isStuck ? progressNanos + AFTER_STANDSTILL_NANOS : failureNanos;
    waiting = timeline.pendingCalls(endNanos, failureNanos);
    for (int i : waiting) {
      beginNanos = Math.min(beginNanos, calls.get(i).entry().nanos() - BEFORE_PENDING_CALL_NANOS);
      if (waiting.size() <= MAX_PENDING) {
        requests.thatCount(i).forEach(rpc -> rpcs.put(rpc, ""));
      }
    }
    range(beginNanos, endNanos);
  }

  /** Shortly before the failure, or before the last elections if none of them had a winner. */
  private static long beginNanos(List<PageData.Server> lanes, long failureNanos) {
    Map<Integer, Long> beginNanosOfTerm = new TreeMap<>();
    long lastLeaderNanos = -1;
    for (PageData.Server lane : lanes) {
      long untilNanos = failureNanos;
      for (Phase phase : lane.roles().reversed()) {
        long nanos = phase.atMicros() * NANOS_PER_MICRO;
        if (phase.role() == ServerRole.CANDIDATE) {
          beginNanosOfTerm.merge(phase.term(), nanos, Math::min);
        } else if (phase.role() == ServerRole.LEADER) {
          lastLeaderNanos = Math.max(lastLeaderNanos, untilNanos);
        }
        untilNanos = nanos;
      }
    }
    long sinceNanos = lastLeaderNanos;
    List<Long> beginsNanos =
        beginNanosOfTerm.values().stream()
            .filter(nanos -> nanos > sinceNanos && nanos <= failureNanos)
            .toList();
    if (beginsNanos.size() < LAST_ELECTIONS) {
      return failureNanos - BEFORE_FAILURE_NANOS;
    }
    long firstNanos = beginsNanos.get(beginsNanos.size() - LAST_ELECTIONS);
    return firstNanos - (failureNanos - firstNanos) / 20;
  }

  private void range(long beginNanos, long endNanos) {
    long missingNanos = Math.max(0, SHORTEST_NANOS - (endNanos - beginNanos));
    long firstNanos = Math.max(0, beginNanos - missingNanos / 2);
    long lastNanos = Math.max(endNanos + missingNanos / 2, firstNanos + SHORTEST_NANOS);
    fromMicros = firstNanos / NANOS_PER_MICRO;
    toMicros = lastNanos / NANOS_PER_MICRO;
  }
}
