package labkit.report;

import static labkit.events.ContractEvent.NONE;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Predicate;
import labkit.events.ContractEvent;
import labkit.events.ContractEvent.StartReturned;
import labkit.events.ContractEvent.SubmitCalled;
import labkit.events.ContractEvent.SubmitRefused;
import labkit.events.Event;
import labkit.events.LogLine;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.timeline.Timeline;

/** Picks the calls between a solution's layers that are evidence for a failure. */
final class ContractCalls {

  private ContractCalls() {}

  /** The server's calls since its last start, up to the last event that matches. */
  static List<RecordedEvent> upTo(Predicate<RecordedEvent> isLast, int server, Timeline timeline) {
    return timeline.entries().reversed().stream()
        .dropWhile(isLast.negate())
        .takeWhile(it -> !it.event().equals(new Event.Started(server)))
        .filter(it -> it.event() instanceof ContractEvent call && call.server() == server)
        .toList()
        .reversed();
  }

  /** The steps of one submit() that hung or was rejected, if the violation is about that. */
  static List<RecordedEvent> ofBlamedSubmit(ViolationKind kind, List<RecordedEvent> calls) {
    SequencedSet<Integer> pending = new LinkedHashSet<>();
    Map<Integer, Integer> indexes = new HashMap<>(); // by call
    int rejected = NONE;
    for (RecordedEvent entry : calls) {
      switch (entry.event()) {
        case SubmitCalled it -> pending.add(it.call());
        case StartReturned it when it.index() > 0 -> indexes.put(it.call(), it.index());
        case ContractEvent.SubmitDone it -> pending.remove(it.call());
        case SubmitRefused it -> {
          pending.remove(it.call());
          rejected = it.call();
        }
        default -> {}
      }
    }
    int call =
        switch (kind) {
          case SUBMIT_REFUSED_EXECUTED, LEADER_DENIES_LEADING -> rejected;
          default -> kind.isMissingReply() && !pending.isEmpty() ? pending.getFirst() : NONE;
        };
    return calls.stream()
        .filter(entry ->
            switch (entry.event()) {
              case ContractEvent.OfSubmit it -> call != NONE && it.call() == call;
              case ContractEvent.Executed it ->
                  call != NONE && it.index() == indexes.getOrDefault(call, 0);
              default -> false;
            })
        .toList();
  }

  /** The first submit() that gave up although its server kept leading. That can be legitimate. */
  static Optional<String> abandonedSubmitNote(Timeline timeline) {
    Map<List<Integer>, StartReturned> starts = new HashMap<>(); // by server and call
    record Refusal(long eventNumber, String note) {}
    Map<Integer, Refusal> refusalsByTerm = new HashMap<>();
    Map<List<Integer>, Long> callEventNumbers = new HashMap<>();
    for (RecordedEvent entry : timeline.untilFailure()) {
      if (entry.event() instanceof SubmitCalled it) {
        callEventNumbers.put(List.of(it.server(), it.call()), entry.number());
      } else if (entry.event() instanceof StartReturned it) {
        starts.put(List.of(it.server(), it.call()), it);
        // Only the start() of a later call proves that the server had not stepped down.
        Refusal refusal = it.index() > 0 ? refusalsByTerm.get(it.term()) : null;
        if (refusal != null
            && refusal.eventNumber
                < callEventNumbers.getOrDefault(List.of(it.server(), it.call()), -1L)) {
          return Optional.of(refusal.note);
        }
      } else if (entry.event() instanceof SubmitRefused it) {
        StartReturned start = starts.get(List.of(it.server(), it.call()));
        if (start == null || start.index() < 0) {
          continue;
        }
        String note =
            "note: at %s, submit() on S%d returned WrongLeader for entry %d while still leading term %d; a retry can execute it twice"
                .formatted(
                    LogLine.seconds(entry.nanos()), it.server(), start.index(), start.term());

        refusalsByTerm.putIfAbsent(start.term(), new Refusal(entry.number(), note));
      }
    }
    return Optional.empty();
  }
}
