package labkit.timeline.service;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.index.Call;
import labkit.timeline.Timeline;
import labkit.timeline.service.ServiceData.Restore;
import labkit.timeline.service.ServiceData.WrongResult;

/**
 * Attaches the monitors' violations to the operations whose results they blame, and to the log
 * entries involved. It judges nothing itself, so a story always agrees with the failure report.
 */
record Blame(
    Timeline timeline, List<LoggedRequest> log, List<Attempt> attempts, List<Restore> restores) {

  private static final Set<ViolationKind> BLAMING_A_SNAPSHOT =
      EnumSet.of(
          ViolationKind.SNAPSHOT_NOT_RESTORED,
          ViolationKind.SNAPSHOT_LACKS_LAST_OPERATION,
          ViolationKind.WRONG_REPLY_AFTER_SNAPSHOT);

  private static final Set<ViolationKind> WRONG_READS =
      EnumSet.of(
          ViolationKind.STALE_READ,
          ViolationKind.STALE_READ_BYPASSED_LOG,
          ViolationKind.GET_RETURNED_WRONG_VERSION);

  static final int MAX_SENTENCE_LENGTH = 300;

  /** At most one for each operation. Also marks the attempts that they blame. */
  List<WrongResult> all() {
    Map<Call, WrongResult> wrongResults = new LinkedHashMap<>();
    for (Violation violation : violations()) {
      Optional<RecordedEvent> event = timeline.entry(violation.eventNumber());
      event
          .flatMap(timeline::callAnsweredBy)
          .ifPresent(call ->
              wrongResults.computeIfAbsent(
                  call, _ -> describe(violation, call, event.orElseThrow())));
    }
    return List.copyOf(wrongResults.values());
  }

  /**
   * Certain ones first. A correct run can raise a suspicion, so that takes a failure to explain.
   */
  private List<Violation> violations() {

    List<Violation> causes =
        timeline.failure().isPresent() ? timeline.diagnosis().explanation() : List.of();
    return Stream.concat(
            timeline.diagnosis().violations().stream().filter(Violation::isSure), causes.stream())
        .filter(it -> it.explainsWrongAnswer() && it.kind().isAboveRaft())
        .toList();
  }

  private WrongResult describe(Violation violation, Call call, RecordedEvent event) {
    boolean isWrongRead = WRONG_READS.contains(violation.kind());
    Optional<Attempt> wrong =
        attempts.stream()
            .filter(it -> it.call.equals(call))
            .filter(it -> isWrongRead ? isPassedOn(it) : event.equals(it.ended))
            .findFirst();
    wrong.ifPresent(it -> it.isWrong = true);
    List<LoggedRequest> own = log.stream().filter(it -> call.equals(it.call)).toList();
    Optional<LoggedRequest> missed = wrong.flatMap(this::firstMissedWrite);
    List<String> sentences = new ArrayList<>();
    sentences.add(violation.isSure() ? violation.headline() : violation.title());
    sentences.addAll(violation.evidence().lines().toList());
    missed.map(Blame::describeMissedWrite).ifPresent(sentences::add);
    if (wrong.isEmpty() && call.hasAnswer(Event.Answer.REFUSED)) {
      own.stream()
          .filter(it -> it.hasResult(Code.OK))
          .forEach(
              it -> sentences.add("The Put took effect at index " + it.entry.position.index + "."));
    }
    Stream<Integer> entryIndexes =
        Stream.concat(own.stream(), missed.stream()).map(it -> it.entry.position.index);
    return new WrongResult(
        call.position,
        wrong.map(it -> it.server).orElse(-1),
        wrong.map(it -> it.result).map(Blame::abbreviate).orElse("wrong reply"),
        sentences.stream().map(it -> OneLine.of(it, MAX_SENTENCE_LENGTH)).toList(),
        Stream.concat(violation.subjects().indexes().stream(), entryIndexes).distinct().toList(),
        wrong
            .filter(_ -> BLAMING_A_SNAPSHOT.contains(violation.kind()))
            .flatMap(it -> lastRestore(it.server, event))
            .orElse(null));
  }

  /** Whether the clerk returned this attempt's reply, so that a wrong result is the server's. */
  private static boolean isPassedOn(Attempt attempt) {
    return attempt.rpc.filter(attempt.call::isLastReplied).isPresent()
        && attempt.call.result().filter(it -> it.response().equals(attempt.result)).isPresent();
  }

  /** The write after the version that a Get read, if it was applied before the Get arrived. */
  private Optional<LoggedRequest> firstMissedWrite(Attempt attempt) {
    if (!(attempt.result instanceof Response.Found) && !Code.ERR_NO_KEY.equals(attempt.result)) {
      return Optional.empty();
    }
    long nextVersion = attempt.result instanceof Response.Found found ? found.version() + 1 : 1;
    return log.stream()
        .filter(it -> it.request.key().equals(attempt.request.key()) && it.hasResult(Code.OK))
        .filter(it -> requireNonNull(it.effect).newVersion() == nextVersion)
        .filter(it ->
            requireNonNull(it.entry.position.firstApplied).number() < attempt.delivered.number())
        .findFirst();
  }

  private static String describeMissedWrite(LoggedRequest write) {
    return "That reply lacks the write at index %d, which created version %d."
        .formatted(write.entry.position.index, requireNonNull(write.effect).newVersion());
  }

  private Optional<Restore> lastRestore(int server, RecordedEvent before) {
    return restores.reversed().stream()
        .filter(it -> it.server() == server && it.atMicros() <= before.micros())
        .findFirst();
  }

  private static String abbreviate(Response reply) {
    return switch (reply) {
      case Response.Found found -> "replied v" + found.version();
      case Code code -> code.equals(Code.OK) ? "replied OK" : code.name();
      default -> "wrong reply";
    };
  }
}
