package labkit.report;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.ContractEvent;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.index.Lifetime;
import labkit.index.Lifetime.Submit;
import labkit.timeline.Timeline;

/** Picks the calls between a solution's layers that are evidence for a failure. */
final class ContractCalls {

  private ContractCalls() {}

  /** The server's calls from its last start up to an event. */
  static List<RecordedEvent> upTo(RecordedEvent last, int server, Timeline timeline) {
    int first = timeline.index.serverAt(server, last).start().map(timeline::indexOf).orElse(0);
    return timeline.entries().subList(0, timeline.indexOf(last) + 1).stream()
        .skip(first)
        .filter(it -> it.event() instanceof ContractEvent call && call.server() == server)
        .toList();
  }

  /** The steps of one submit() that hung or was rejected, if the violation is about that. */
  static List<RecordedEvent> ofBlamedSubmit(
      ViolationKind kind, List<RecordedEvent> calls, Lifetime server) {
    long last = calls.isEmpty() ? -1 : calls.getLast().number();
    Stream<Submit> made = server.submits().stream().filter(it -> it.called().number() <= last);
    Optional<Submit> blamed =
        switch (kind) {
          case SUBMIT_REFUSED_EXECUTED, LEADER_DENIES_LEADING ->
              made.filter(it -> it.isRefused() && it.endNumber() <= last)
                  .max(Comparator.comparingLong(Submit::endNumber));
          default -> made.filter(it -> kind.isMissingReply() && it.endNumber() > last).findFirst();
        };
    return calls.stream()
        .filter(it -> blamed.filter(submit -> isStepOf(submit, it)).isPresent())
        .toList();
  }

  private static boolean isStepOf(Submit submit, RecordedEvent entry) {
    return entry.event() instanceof ContractEvent.Executed executed
        ? executed.index() > 0 && executed.index() == submit.index()
        : submit.steps().stream().anyMatch(it -> it.number() == entry.number());
  }

  /** The first submit() that gave up although its server kept leading. That can be legitimate. */
  static Optional<String> abandonedSubmitNote(Timeline timeline) {
    long end = timeline.failure().map(RecordedEvent::number).orElse(Long.MAX_VALUE);
    List<Submit> started =
        timeline.servers().stream()
            .flatMap(server -> timeline.index.lifetimesOf(server).stream())
            .flatMap(it -> it.submits().stream())
            .filter(it -> it.index() > 0 && it.called().number() < end)
            .toList();
    // Only the start() of a later call proves that the server had not stepped down.
    Map<Integer, Long> lastCallByTerm =
        started.stream()
            .collect(
                Collectors.toMap(ContractCalls::termOf, it -> it.called().number(), Math::max));
    return started.stream()
        .filter(
            it -> it.isRefused() && it.endNumber() < lastCallByTerm.getOrDefault(termOf(it), 0L))
        .min(Comparator.comparingLong(Submit::endNumber))
        .map(it ->
            "note: at %s, submit() on S%d returned WrongLeader for entry %d while still leading term %d; a retry can execute it twice"
                .formatted(
                    LogLine.seconds(it.steps().getLast().nanos()),
                    it.start().orElseThrow().server(),
                    it.index(),
                    termOf(it)));
  }

  private static int termOf(Submit started) {
    return started.start().orElseThrow().term();
  }
}
