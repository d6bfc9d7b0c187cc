package labkit.runner.workers;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import labkit.ClassList;
import labkit.events.EventLog;
import labkit.events.OpenQuestion;
import labkit.events.Violation;
import labkit.runner.execution.Failure;
import labkit.runner.execution.SimulatedTestExecutor;
import labkit.simulator.Investigation;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.FieldSelection;
import labkit.simulator.fields.SolutionOutline;

/** Adds to a failure's report what an {@link Investigation} finds in the solution's fields. */
final class FailureInvestigation {

  /** With removing the hooks afterward, a failure takes at most five more seconds of CPU time. */
  private static final Duration CPU_LIMIT = Duration.ofSeconds(4);

  private FailureInvestigation() {}

  /** Returns the failure as it is if the run that produced the log leaves no question open. */
  static Failure explain(Failure failure, EventLog log, SimulatedTestExecutor executor) {
    Optional<OpenQuestion> question =
        log.diagnosis()
            .openQuestion()
            .filter(
                it -> failure.kind() != Failure.Kind.PANIC || it instanceof OpenQuestion.NewValue);
    List<String> classes = question.isPresent() ? ClassList.SOLUTION.read() : List.of();
    if (classes.isEmpty()) {
      return failure;
    }
    List<Integer> servers = question.orElseThrow().servers();
    List<Selector> selectors =
        servers.isEmpty()
            ? List.of(new Selector(null, null, null))
            : servers.stream().map(server -> new Selector(server, null, null)).toList();
    FieldSelection selection =
        new FieldSelection(
            new SolutionOutline(classes, ClassList.PRECOMPILED.read()),
            new FieldQuery(selectors, null));
    List<String> findings =
        Investigation.answer(
            question.orElseThrow(),
            log.diagnosis().failureNanos(),
            selection,
            CPU_LIMIT,
            () -> executor.repeatWithMonitorsOnly(log));
    Optional<Violation> violation = log.diagnosis().violationInQuestion();
    Optional<Violation> above =
        violation.or(() -> log.diagnosis().explanation().stream().findFirst());
    String indent = violation.isPresent() ? "  " : "";
    return failure.withLinesBelow(above, findings.stream().map(indent::concat).toList());
  }
}
