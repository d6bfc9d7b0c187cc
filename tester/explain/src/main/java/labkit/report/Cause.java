package labkit.report;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.Subject;
import labkit.events.ThreadSentence;
import labkit.events.Violation;
import labkit.timeline.CommandConflict;
import labkit.timeline.EventFormatter;
import labkit.timeline.Timeline;

/**
 * Why a run failed, as far as its events show. Every report blames this one cause.
 *
 * @param nanos when it began
 * @param servers those that are involved
 * @param indexes the log indexes that are involved, the most important first
 * @param violation for a history that is not linearizable, what may explain the impossible answer
 * @param event the one that it blames, unless there is none or it was evicted
 */
public record Cause(
    Kind kind,
    long nanos,
    String headline,
    List<String> evidence,
    List<Integer> servers,
    List<Integer> indexes,
    Optional<Violation> violation,
    Optional<RecordedEvent> event) {

  public enum Kind {
    VIOLATION,
    DEADLOCK,
    EXCEPTION,
    NOT_LINEARIZABLE,
    /** Two commands were applied at the same index. */
    CONFLICT,
    /** A check that ran after the recording had ended blames an entry that was applied earlier. */
    APPLIED_ENTRY
  }

  /** For a cause that the monitors have no part in. */
  private Cause(
      Kind kind, RecordedEvent event, String headline, List<String> evidence, Subject subject) {
    this(
        kind,
        event.nanos(),
        headline,
        evidence,
        subject.servers(),
        subject.indexes(),
        Optional.empty(),
        Optional.of(event));
  }

  /** A mere suspicion ranks below a non-linearizable history and conflicting applied commands. */
  public static Optional<Cause> of(Timeline timeline) {
    Optional<Cause> damage = notLinearizable(timeline).or(() -> conflict(timeline));
    return timeline
        .topViolation()
        .filter(it -> it.isSure() || damage.isEmpty())
        .map(it -> of(timeline, it))
        .or(() -> deadlock(timeline))
        .or(() -> exception(timeline))
        .or(() -> damage)
        .or(() -> entryOfLaterCheck(timeline));
  }

  public static Cause of(Timeline timeline, Violation violation) {
    return new Cause(
        Kind.VIOLATION,
        violation.sinceNanos(),
        violation.headline(),
        violation.evidence().lines().toList(),
        Stream.concat(violation.servers().stream(), violation.subjects().servers().stream())
            .distinct()
            .toList(),
        violation.subjects().indexes().stream().filter(it -> it > 0).distinct().toList(),
        Optional.of(violation),
        timeline.entry(violation.eventNumber()));
  }

  /** The last of the unanswered calls to arrive has completed the cycle. */
  public static Optional<Cause> deadlock(Timeline timeline) {
    return timeline
        .deadlock()
        .map(warning -> {
          List<Integer> cycle = warning.servers();
          RecordedEvent last =
              RpcsBehind.deadlock(timeline, cycle).stream()
                  .flatMap(it -> it.delivered().stream())
                  .max(Comparator.comparingLong(RecordedEvent::nanos))
                  .orElseGet(() -> lastProgressOn(cycle, timeline));
          List<String> waits = sentencesOf(warning).stream().map(ThreadSentence::text).toList();
          return new Cause(
              Kind.DEADLOCK,
              last,
              "threads wait for each other in a cycle",
              waits,
              new Subject(cycle, List.of()));
        });
  }

  private static RecordedEvent lastProgressOn(List<Integer> servers, Timeline timeline) {
    return timeline.untilFailure().reversed().stream()
        .filter(it -> it.event().isProgress() && servers.contains(it.event().bufferId()))
        .findFirst()
        .orElse(timeline.entries().getFirst());
  }

  /** The summary is only a fallback, because it repeats the details. */
  public static List<ThreadSentence> sentencesOf(Event.Warned warning) {
    return warning.details().isEmpty() ? List.of(warning.summary()) : warning.details();
  }

  private static Optional<Cause> exception(Timeline timeline) {
    for (RecordedEvent entry : timeline.untilFailure()) {
      if (entry.event() instanceof Event.Threw it) {
        String headline = "S%d threw %s".formatted(it.server(), it.exception());
        Subject server = new Subject(List.of(it.server()), List.of());
        return Optional.of(new Cause(Kind.EXCEPTION, entry, headline, List.of(), server));
      }
    }
    return Optional.empty();
  }

  private static Optional<Cause> notLinearizable(Timeline timeline) {
    return timeline
        .linearizabilityViolation()
        .map(verdict -> {
          Optional<Violation> wrongReply =
              timeline.topViolation().filter(Violation::explainsWrongAnswer);
          Optional<Cause> suspected = wrongReply.map(it -> of(timeline, it));
          return new Cause(
              Kind.NOT_LINEARIZABLE,
              timeline.nonLinearizableCalls().stream()
                  .mapToLong(it -> it.end().orElse(it.start).nanos())
                  .max()
                  .orElse(timeline.failureNanos()),
              ResultText.describeNotLinearizable(verdict),
              wrongReply.map(it -> List.of(it.text())).orElse(verdict.explanation()),
              suspected.map(Cause::servers).orElse(List.of()),
              suspected.map(Cause::indexes).orElse(List.of()),
              wrongReply,
              suspected.flatMap(Cause::event));
        });
  }

  private static Optional<Cause> conflict(Timeline timeline) {
    return CommandConflict.of(timeline)
        .map(conflict -> {
          Event.Conflict it = conflict.event();
          return new Cause(
              Kind.CONFLICT,
              conflict.secondApply().orElse(conflict.entry()),
              new EventFormatter(timeline).describe(it),
              List.of(),
              new Subject(List.of(it.first(), it.second()), List.of(it.index())));
        });
  }

  private static Optional<Cause> entryOfLaterCheck(Timeline timeline) {
    Subject subject = timeline.diagnosis().subjects().subject();
    for (RecordedEvent entry :
        timeline.failure().isEmpty() ? timeline.entries() : List.<RecordedEvent>of()) {
      if (entry.event() instanceof Event.Applied(int server, int index, _)
          && subject.servers().contains(server)
          && subject.indexes().contains(index)) {
        String headline =
            "S%d applies entry %d, which the failure is about".formatted(server, index);
        return Optional.of(new Cause(Kind.APPLIED_ENTRY, entry, headline, List.of(), subject));
      }
    }
    return Optional.empty();
  }

  /** Whether the test's own message says more than the headline. */
  boolean isInTestsMessage() {
    return kind == Kind.DEADLOCK || kind == Kind.CONFLICT || kind == Kind.APPLIED_ENTRY;
  }

  /** The violation, if that is the cause itself. */
  public Optional<Violation> asViolation() {
    return violation.filter(_ -> kind == Kind.VIOLATION);
  }

  /** The server that the blamed event happened on, or else all that are involved. */
  public List<Integer> culprits() {
    return event
        .flatMap(it -> it.event().laneServer())
        .filter(servers::contains)
        .map(List::of)
        .orElse(servers);
  }
}
