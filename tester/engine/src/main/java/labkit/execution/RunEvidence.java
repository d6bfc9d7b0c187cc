package labkit.execution;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.Notice;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.RuleId;
import labkit.events.TestOutput;
import labkit.events.Violation;
import labkit.events.ViolationKind;

/**
 * What one run of a test leaves for its report. Later runs do not affect it.
 *
 * @param recording its events and violations; empty if the test recorded none
 * @param notes the kit's notes about its failure
 */
public record RunEvidence(Optional<RecordedRun> recording, List<String> notes) {

  public static final RunEvidence NONE = new RunEvidence(Optional.empty(), List.of());

  public RunEvidence {
    notes = List.copyOf(notes);
  }

  /**
   * Collects the evidence of the test that is running or has just ended. A test method returns
   * nothing, so this is how its evidence reaches whoever started it.
   */
  public static RunEvidence collect() {
    return new RunEvidence(RecordedRun.latest(), TestOutput.explanation());
  }

  /**
   * Prints a note about the latest run, and adds it to those that a multi-seed report summarizes.
   */
  static void addNote(Notice note) {
    RecordedRun.latest().ifPresent(run -> run.log().details().warn(note));
    TestOutput.printNote(note.line());
  }

  static void addNote(String text) {
    addNote(Notice.note(text));
  }

  public Optional<EventLog> log() {
    return recording.map(RecordedRun::log);
  }

  public List<Violation> violations() {
    return log().map(log -> log.diagnosis().violations()).orElse(List.of());
  }

  /** Why one of the test's own checks reached no verdict. */
  public Optional<String> undecidedCheck() {
    return log().flatMap(log -> log.details().undecidedCheck());
  }

  /** Why the {@link #violations} may be incomplete. */
  public Optional<String> monitorMalfunction() {
    return log()
        .flatMap(log -> log.diagnosis().malfunction())
        .map(it -> it + ", so a bug may have been missed");
  }

  /** Those that a note may state. */
  public List<Violation> foundedViolations() {
    return log().map(log -> log.diagnosis().foundedViolations()).orElse(List.of());
  }

  /** The invariant violations that may explain a failure, most relevant first. */
  public List<Violation> explainingViolations() {
    return log().map(log -> log.diagnosis().explanation()).orElse(List.of());
  }

  /** Describes what the run threw, together with the violation that best explains it. */
  public Failure describeFailure(Throwable thrown) {
    List<Violation> violations = explainingViolations();
    Failure failure = withHarm(FailureText.of(thrown, violations));
    return log()
        .filter(_ -> violations.stream().limit(1).noneMatch(RunEvidence::explainsDivergence))
        .flatMap(log -> log.diagnosis().describeDivergence())
        .map(it ->
            Report.of(Role.DIAGNOSIS, Report.INDENT, Violation.Certainty.OBSERVED.prefix + it))
        .map(failure::withDiagnosis)
        .orElse(failure);
  }

  /** Replicas are bound to differ after a bug in Raft, or in how Rsm handles snapshots. */
  private static boolean explainsDivergence(Violation violation) {
    return violation.isSure()
        && (!violation.kind().isAboveRaft()
            || violation.rule().equals(RuleId.CONTRACTS)
            || violation.kind() == ViolationKind.SNAPSHOT_NOT_RESTORED);
  }

  private Failure withHarm(Failure failure) {
    return log()
        .flatMap(log ->
            Stream.of(Harm.values())
                .filter(log.diagnosis().ranker()::failureDemonstrates)
                .findFirst())
        .map(failure::withHarm)
        .orElse(failure);
  }
}
