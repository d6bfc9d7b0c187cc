package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.index.Call;
import labkit.index.Lifetime;
import labkit.index.Rpc;
import labkit.report.Cause;
import labkit.report.RpcsBehind;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.RpcCounts;
import labkit.timeline.Timeline;
import labkit.timeline.service.ServiceData.WrongResult;
import org.apache.commons.lang3.LongRange;

/**
 * Chooses the time range that the timeline opens at and what it highlights: the cause of the
 * failure, as far as that is known.
 */
final class PageFocus {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1000 * MILLISECOND;

  /** A shorter range would be hard to read. */
  private static final long MIN_RANGE_NANOS = 20 * MILLISECOND;

  private static final long RANGE_IF_PASSED_NANOS = 5 * SECOND;

  // How much time to show before a cause. If messages show it, a short range shows them best.
  private static final long BEFORE_MESSAGE_NANOS = 50 * MILLISECOND;
  private static final long BEFORE_CAUSE_NANOS = 250 * MILLISECOND;
  private static final long BEFORE_UNCERTAIN_CAUSE_NANOS = 1500 * MILLISECOND;

  // The time after it grows with the time that it took to detect.
  private static final long MIN_AFTER_CAUSE_NANOS = 120 * MILLISECOND;
  private static final long MAX_AFTER_CAUSE_NANOS = 500 * MILLISECOND;

  /** Anything that happened longer before the cause stays out of view. */
  private static final long MAX_LEAD_UP_NANOS = 2 * SECOND;

  private static final long RECENT_CALL_NANOS = 5 * SECOND;
  private static final long BEFORE_CALL_NANOS = 100 * MILLISECOND;

  /** Any test can fail while some call is under way, so only a long wait points to that call. */
  private static final long MIN_WAIT_NANOS = 900 * MILLISECOND;

  // The margin on each side of a proof grows with its length, up to a limit.
  private static final double MARGIN_FRACTION = 0.3;
  private static final long MAX_MARGIN_NANOS = 600 * MILLISECOND;

  private static final long NEAR_CAUSE_MICROS = 20_000;

  /** If more operations are pending, their messages would overlap, so none are highlighted. */
  private static final int MAX_HIGHLIGHTED_CALLS = 2;

  /** A client may retry many times, so only its latest RPCs are highlighted. */
  private static final int MAX_RPCS_PER_CALL = 30;

  private static final int MAX_LABEL_LENGTH = 80;

  final Optional<Cause> cause;

  /** The operation whose story the page opens with. */
  final Optional<Call> guilty;

  final long fromMicros;
  final long toMicros;

  private final Timeline timeline;
  private final List<Call> nonLinearizable;
  private final LongSummaryStatistics shownNanos = new LongSummaryStatistics();
  private List<Call> blockedCalls = List.of(); // pending at the failure

  /** The highlighted RPCs and their labels. An empty label makes the page show only the reply. */
  private final Map<Rpc, String> rpcLabels = new LinkedHashMap<>();

  PageFocus(Timeline timeline, List<WrongResult> wrongResults) {
    this.timeline = timeline;
    cause = Cause.of(timeline);
    nonLinearizable = timeline.nonLinearizableCalls();
    guilty = guiltyCall(wrongResults);
    nonLinearizable.forEach(this::highlightRpcsOf);
    if (cause.isEmpty()) {
      focusOnEnd();
    } else if (cause.get().kind() != Cause.Kind.NOT_LINEARIZABLE || nonLinearizable.isEmpty()) {
      focusOn(cause.get());
    }
    if (!nonLinearizable.isEmpty()) {
      focusOnProof();
    }
    guilty.ifPresent(call -> call.end().ifPresent(end -> show(call.start.nanos(), end.nanos())));
    long padding = Math.max(0, MIN_RANGE_NANOS - (shownNanos.getMax() - shownNanos.getMin())) / 2;
    long fromNanos = Math.max(0, shownNanos.getMin() - padding);
    fromMicros = fromNanos / 1000;
    toMicros = Math.max(shownNanos.getMax() + padding, fromNanos + MIN_RANGE_NANOS) / 1000;
  }

  /** How far a time is outside the chosen range; 0 if it is inside. */
  long distanceMicros(long micros) {
    return Math.max(0, Math.max(fromMicros - micros, micros - toMicros));
  }

  /** Whether this time is so close to the cause that the page must show every event there. */
  boolean isNearCause(long micros) {
    return cause
        .filter(it -> Math.abs(micros - it.nanos() / 1000) <= NEAR_CAUSE_MICROS)
        .isPresent();
  }

  /** Whether the RPC is highlighted, or is an attempt of an operation that the failure is about. */
  boolean isEvidence(Rpc rpc) {
    return rpcLabels.containsKey(rpc)
        || (guilty.isPresent() && guilty.equals(rpc.call()))
        || rpc.call().filter(nonLinearizable::contains).isPresent();
  }

  /** {@code shown} lists the RPCs on the timeline, to which the result's indexes refer. */
  PageData.Focus toData(List<Rpc> shown) {
    List<String> keys = nonLinearizable.stream().map(it -> it.called.key()).distinct().toList();
    List<Integer> messages =
        IntStream.range(0, shown.size())
            .filter(i -> rpcLabels.containsKey(shown.get(i)))
            .boxed()
            .toList();
    return new PageData.Focus(
        fromMicros,
        toMicros,
        nonLinearizable.stream().map(it -> it.position).sorted().toList(),
        blockedCalls.stream().map(it -> it.position).toList(),
        keys.size() == 1 ? EventFormatter.shortenKey(keys.getFirst()) : "",
        messages,
        messages.stream()
            .map(i -> OneLine.of(rpcLabels.getOrDefault(shown.get(i), ""), MAX_LABEL_LENGTH))
            .toList(),
        RpcCounts.ifLimitExceeded(timeline).isPresent());
  }

  // ---- The range

  private void show(long fromNanos, long toNanos) {
    shownNanos.accept(fromNanos);
    shownNanos.accept(toNanos);
  }

  private void focusOn(Cause known) {
    long nanos = known.nanos();
    long detectedNanos = known.asViolation().map(Violation::nanos).orElse(nanos);
    Set<Rpc> messages = RpcsBehind.of(timeline, known);
    messages.forEach(rpc -> rpcLabels.put(rpc, rpc.request().describeFully()));
    List<RecordedEvent> leadUp = new ArrayList<>();
    CommandConflict.of(timeline)
        .ifPresent(it -> {
          it.replication().forEach(rpc -> rpcLabels.putIfAbsent(rpc, it.describe(rpc)));
          it.firstApply().ifPresent(leadUp::add);
        });
    rpcLabels.keySet().forEach(it -> leadUp.add(it.start));
    // A server may have lost state in a restart.
    known.culprits().stream()
        .map(server -> timeline.index.serverAt(server, timeline.entryAt(nanos)))
        .filter(Lifetime::isRestart)
        .forEach(it -> it.start().ifPresent(leadUp::add));
    leadUp.stream()
        .filter(it -> nanos - it.nanos() <= MAX_LEAD_UP_NANOS)
        .forEach(it -> show(Math.min(nanos, it.nanos() - BEFORE_MESSAGE_NANOS), nanos));

    long before = messages.isEmpty() ? BEFORE_CAUSE_NANOS : BEFORE_MESSAGE_NANOS;
    if (detectedNanos == nanos && known.asViolation().filter(it -> !it.isSure()).isPresent()) {
      before = BEFORE_UNCERTAIN_CAUSE_NANOS;
    }
    long after = Math.clamp(detectedNanos - nanos, MIN_AFTER_CAUSE_NANOS, MAX_AFTER_CAUSE_NANOS);
    show(nanos - before, Math.min(nanos + after, timeline.endNanos()));
    if (nonLinearizable.isEmpty() && timeline.failure().isPresent()) {
      blockedCalls = recentPendingCalls();
    }
  }

  /** Adds the operations that are not linearizable, unless their cause came long before them. */
  private void focusOnProof() {
    LongSummaryStatistics proof =
        nonLinearizable.stream()
            .flatMap(it -> Stream.of(it.start, it.end().orElse(it.start)))
            .collect(Collectors.summarizingLong(RecordedEvent::nanos));
    long margin =
        Math.min(Math.round((proof.getMax() - proof.getMin()) * MARGIN_FRACTION), MAX_MARGIN_NANOS);
    if (shownNanos.getCount() == 0
        || proof.getMin() - margin - shownNanos.getMax() <= MAX_LEAD_UP_NANOS) {
      show(proof.getMin() - margin, proof.getMax() + margin);
    }
  }

  /** Without a known cause, shows the last moments in which anything happened. */
  private void focusOnEnd() {
    long endNanos = timeline.failureNanos();
    if (timeline.failure().isEmpty()) {
      show(endNanos - RANGE_IF_PASSED_NANOS, endNanos);
    } else if (RpcCounts.ifLimitExceeded(timeline).isPresent()) {
      show(0, endNanos);
    } else {
      long progressNanos = timeline.lastProgressNanos();
      boolean isStuck = endNanos - progressNanos > BEFORE_UNCERTAIN_CAUSE_NANOS;
      long lastNanos = isStuck ? progressNanos + MAX_AFTER_CAUSE_NANOS : endNanos;
      show(lastNanos - BEFORE_UNCERTAIN_CAUSE_NANOS, lastNanos);
      blockedCalls = recentPendingCalls();
      blockedCalls.forEach(it -> shownNanos.accept(it.start.nanos() - BEFORE_CALL_NANOS));
      if (blockedCalls.size() <= MAX_HIGHLIGHTED_CALLS) {
        blockedCalls.forEach(this::highlightRpcsOf);
      }
    }
  }

  /** The calls that began shortly before the range's end, and were still pending at the failure. */
  private List<Call> recentPendingCalls() {
    return timeline.calls().stream()
        .filter(it -> it.isPendingAt(timeline.failureNanos()))
        .filter(it ->
            LongRange.of(0, RECENT_CALL_NANOS).contains(shownNanos.getMax() - it.start.nanos()))
        .toList();
  }

  /** Highlights the last RPC that got a reply, and any others that may have executed the call. */
  private void highlightRpcsOf(Call call) {
    call.rpcs().reversed().stream()
        .filter(it -> (it.delivered().isPresent() && !it.isRejected()) || call.isLastReplied(it))
        .limit(MAX_RPCS_PER_CALL)
        .forEach(it -> rpcLabels.put(it, ""));
  }

  // ---- The guilty operation

  /**
   * There is none if something else went wrong first, such as an election, because the cluster
   * diagram explains that better. Only Gets, Puts and submits have a story to tell.
   */
  private Optional<Call> guiltyCall(List<WrongResult> wrongResults) {
    Violation violation = cause.flatMap(Cause::asViolation).orElse(null);
    if (violation == null
        ? cause.isPresent()
        : violation.kind() == ViolationKind.IMPOSSIBLE_RESULT) {
      boolean isAboutProof =
          violation != null || cause.orElseThrow().kind() == Cause.Kind.NOT_LINEARIZABLE;
      return nonLinearizable.reversed().stream().findFirst().filter(_ -> isAboutProof);
    }
    Stream<Call> suspects = cause.flatMap(Cause::event).flatMap(timeline::callAnsweredBy).stream();
    if (violation == null || !violation.isSure()) {
      Stream<Call> wrong =
          wrongResults.stream()
              .map(it -> timeline.calls().get(it.operation()))
              .sorted(Comparator.comparingLong(Call::endNanos));
      suspects =
          Stream.of(suspects, wrong, hangingCalls())
              .flatMap(it -> it)
              .filter(_ -> timeline.failure().isPresent());
    }
    return suspects.filter(it -> it.called.request().isReplicated()).findFirst();
  }

  /** The call that the test gave up waiting for and, if no cause is known, any other long wait. */
  private Stream<Call> hangingCalls() {
    long nanos = timeline.failureNanos();
    return Stream.concat(
            timeline
                .diagnosis()
                .subjects()
                .subject()
                .call()
                .flatMap(it -> timeline.index.call(it.operation()))
                .stream(),
            timeline.calls().stream()
                .filter(it -> cause.isEmpty() && nanos - it.start.nanos() >= MIN_WAIT_NANOS))
        .filter(it -> it.isPendingAt(nanos));
  }
}
