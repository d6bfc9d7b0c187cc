package labkit.verdict;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.events.EventLog;
import labkit.events.Notice;
import labkit.events.RunDetails;
import labkit.events.WorkDone;
import labkit.execution.Execution;
import labkit.execution.Failure;
import labkit.execution.RunEvidence;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Judge}'s decision about one run. Nothing that happens afterward can change it.
 *
 * @param ground why the run has failed, or {@link Ground#NONE}
 * @param failure without an explanation; null unless the run has failed
 * @param evidence of the run that decided the verdict, which may be a rerun with targeted faults
 * @param attackNote what targeted fault injection found; empty if there is nothing to tell
 * @param doubt why a check that could have failed the run did not finish; empty if all of them did
 */
public record Verdict(
    Execution execution,
    Ground ground,
    @Nullable Failure failure,
    RunEvidence evidence,
    Optional<Notice> attackNote,
    Optional<String> doubt) {

  public enum Ground {
    NONE,
    /** The test threw, or one of its threads did. */
    THROWN,
    /** No check failed, but the run proves nothing. */
    VACUOUS,
    /** The test passed, but {@code -monitors strict} fails it for an invariant violation. */
    STRICT_MONITORS,
    TARGETED_FAULTS
  }

  /** The verdict on a run against which nothing has been found so far. */
  static Verdict of(Execution execution) {
    return new Verdict(
        execution,
        Ground.NONE,
        null,
        execution.evidence(),
        Optional.empty(),
        execution.evidence().undecidedCheck());
  }

  Verdict failedBy(Ground why, Failure cause, RunEvidence run) {
    return new Verdict(execution, why, cause, run, attackNote, doubt);
  }

  Verdict withAttackNote(Notice note) {
    return new Verdict(execution, ground, failure, evidence, Optional.of(note), doubt);
  }

  /** Keeps the first doubt. */
  Verdict withDoubt(Optional<String> why) {
    return new Verdict(execution, ground, failure, evidence, attackNote, doubt.or(() -> why));
  }

  public TaskResult.Kind kind() {
    if (failure != null) {
      return TaskResult.Kind.FAILED;
    }
    if (doubt.isPresent()) {
      return TaskResult.Kind.UNDECIDED;
    }
    return execution.skipReason() == null ? TaskResult.Kind.PASSED : TaskResult.Kind.SKIPPED;
  }

  /** Takes only the wording of a failure and the details from the account. */
  public TaskResult toResult(Task task, Explanation.Account account) {
    Optional<RunDetails> details = execution.log().map(EventLog::details);
    List<Notice> warnings = new ArrayList<>(details.map(RunDetails::warnings).orElse(List.of()));
    attackNote.filter(_ -> failure == null).ifPresent(warnings::add);
    doubt.filter(_ -> failure == null).map(Notice::undecided).ifPresent(warnings::add);
    return new TaskResult(
        task.number(),
        kind(),
        kind() == TaskResult.Kind.SKIPPED ? execution.skipReason() : null,
        failure == null ? null : account.failure().orElse(failure),
        execution.time().toNanos(),
        execution.hash() == null ? null : Long.toHexString(execution.hash()),
        warnings,
        details.map(RunDetails::work).orElse(WorkDone.NONE),
        account.details());
  }
}
