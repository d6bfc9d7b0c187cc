package labkit.explain;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import labkit.Adaptations;
import labkit.events.Diagnosis;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Report;
import labkit.events.Report.Line;
import labkit.events.Report.Role;
import labkit.events.Report.Visibility;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.explain.code.Investigation;
import labkit.explain.code.Investigation.Product;
import labkit.explain.code.Lead;
import labkit.explain.code.Walkthrough;
import labkit.timeline.CodeTrace;
import labkit.usercode.ClassList;
import labkit.usercode.CodeOrigin;
import labkit.usercode.SolutionSource;
import labkit.usercode.UserCode;
import labkit.verdict.Reruns;
import labkit.verdict.WantedFiles;
import labkit.verdict.WorkerSetup;
import org.apache.commons.lang3.Range;

/** Adds to a failure's report the lines of the solution that an {@link Investigation} finds. */
record FailureInvestigation(Reruns reruns, WorkerSetup setup, ReportDraft report) {

  /** With removing the hooks afterward, an ordinary failure takes at most nine more seconds. */
  private static final Duration MIN_CPU_LIMIT = Duration.ofSeconds(8);

  /** A long run gets more time, because late lines are better than none. */
  private static final Duration MAX_CPU_LIMIT = Duration.ofSeconds(24);

  /** How many times as long as the original run its rerun may take. */
  private static final int MAX_SLOWDOWN = 6;

  /** With their indentation and separator, a place and its source fit in 100 columns. */
  private static final int MAX_ROW_LENGTH = 91;

  private static final int MIN_SOURCE_LENGTH = 37;

  private static final String NO_LINES =
      "no line of your code has a known role in this failure, so start from the timeline's Code view";

  static boolean isPossible(WorkerSetup setup) {
    return setup.investigatesFailures() && !ClassList.SOLUTION.read().isEmpty();
  }

  /** Repeats the run that the report describes, to find the lines behind its failure. */
  void explainFailure() {
    report
        .evidence()
        .log()
        .filter(log -> log.diagnosis().hasListener()) // else the run was too long to trace
        .ifPresent(
            log -> report.amendFailure(it -> it.withOwnLines(answer(questionAbout(it, log), log))));
  }

  /** The same for a violation in a run that has passed. Returns the lines to print. */
  Report explain(Violation violation) {
    EventLog log = report.evidence().log().orElseThrow();
    return answer(questionAbout(violation, log), log);
  }

  /** Returns the lines to add, and gives the log a {@link CodeTrace} if it will get a timeline. */
  private Report answer(Investigation.Question question, EventLog log) {
    Set<Product> wanted = EnumSet.noneOf(Product.class);
    Duration cpuLimit =
        Range.of(MIN_CPU_LIMIT, MAX_CPU_LIMIT).fit(report.runCpuTime().multipliedBy(MAX_SLOWDOWN));
    if (Adaptations.current().showsSuspectLines()) {
      wanted.add(Product.SUSPECT_LINES);
    }
    if (setup.artifacts().timelinePolicy() != WantedFiles.TimelinePolicy.NONE) {
      wanted.add(Product.CODE_TRACE);
    }
    Investigation.Answer answer =
        Investigation.answer(
            question, usersClasses(), wanted, cpuLimit, () -> reruns.repeatWithMonitorsOnly(log));
    log.details().attach(CodeTrace.class, answer.trace());
    Lead[] leads = answer.leads().toArray(Lead[]::new);
    log.details().attach(Lead[].class, () -> Optional.of(leads));
    Report lines = Report.of(Role.PROOF, Report.INDENT, answer.proof().stream().toList());
    if (wanted.contains(Product.CODE_TRACE)) {
      boolean lacksLines =
          log.hasServers() && wanted.contains(Product.SUSPECT_LINES) && answer.leads().isEmpty();
      answer
          .problem()
          .or(() -> Optional.of(NO_LINES).filter(_ -> lacksLines && report.failure().isPresent()))
          .ifPresent(it -> report.addNote("note: " + it));
    }
    if (!answer.leads().isEmpty()) {
      lines = lines.plus(Role.SUSPECTS_HEADING, Report.INDENT, Report.SUSPECTS_HEADING);
    }
    return answer.leads().stream().map(FailureInvestigation::describe).reduce(lines, Report::plus);
  }

  private static List<String> usersClasses() {
    return ClassList.SOLUTION.read().stream()
        .filter(name -> CodeOrigin.ofInternalName(name) == CodeOrigin.USER)
        .toList();
  }

  /** Repeats a run that has passed, for its timeline's Code view. */
  void recordCode() {
    EventLog log = report.evidence().log().orElse(null);
    if (log == null || !log.hasServers() || log.details().hasAttachment(CodeTrace.class)) {
      return;
    }
    long endNanos = log.entries().stream().mapToLong(RecordedEvent::nanos).max().orElse(0);
    Runnable replay = () -> reruns.repeatWithMonitorsOnly(log);
    log.details()
        .attach(
            CodeTrace.class,
            Walkthrough.record(usersClasses(), endNanos, MAX_CPU_LIMIT.multipliedBy(2), replay));
  }

  private Investigation.Question questionAbout(Violation violation, EventLog log) {
    return new Investigation.Question(
        violation.subjects(),
        Optional.of(violation),
        find(log.entries(), entry -> entry.number() == violation.eventNumber()),
        Optional.empty(),
        /* hasThrown= */ false,
        violation.nanos());
  }

  private Investigation.Question questionAbout(Failure failure, EventLog log) {
    Diagnosis diagnosis = log.diagnosis();
    Optional<Violation> violation = diagnosis.explanation().stream().findFirst();
    List<RecordedEvent> entries = log.entries();
    // One of the test's own checks may also fail inside a call from the solution.
    boolean hasThrown =
        failure.kind() == Failure.Kind.PANIC
            || (failure.kind() == Failure.Kind.ASSERTION
                && entries.stream().anyMatch(it -> it.event() instanceof Event.Threw));

    return new Investigation.Question(
        diagnosis.subjects().subject(),
        violation,
        violation
            .flatMap(it -> find(entries, entry -> entry.number() == it.eventNumber()))
            .or(() -> impossibleResult(entries)),
        diagnosis.openQuestion().filter(_ -> !hasThrown),
        hasThrown,
        diagnosis.failureNanos());
  }

  /** The result that has made the history illegal, if it is not linearizable. */
  private static Optional<RecordedEvent> impossibleResult(List<RecordedEvent> entries) {
    for (RecordedEvent entry : entries) {
      if (entry.event() instanceof Event.NotLinearizable verdict
          && !verdict.operations().isEmpty()) {
        int operation = verdict.operations().getLast();
        return find(
            entries,
            it -> it.event() instanceof Event.Returned end && end.operation() == operation);
      }
    }
    return Optional.empty();
  }

  private static Optional<RecordedEvent> find(
      List<RecordedEvent> entries, Predicate<RecordedEvent> wanted) {
    return entries.stream().filter(wanted).findFirst();
  }

  private static Report describe(Lead lead) {
    // Such a lambda usually runs long after the constructor has returned.
    String prefix = lead.place().getMethodName().startsWith("lambda$new$") ? "a lambda in " : "";
    String place = prefix + UserCode.describeMethod(lead.place());
    int room = Math.max(MIN_SOURCE_LENGTH, MAX_ROW_LENGTH - place.length());
    String source =
        SolutionSource.statementAt(lead.place()).map(text -> OneLine.of(text, room)).orElse(null);
    int indent = Report.INDENT + Report.HANG;
    return new Report(
        List.of(
            new Line(Role.SUSPECT, indent, place, source, Visibility.ALWAYS),
            new Line(Role.FACT, indent + Report.HANG, lead.fact())));
  }
}
