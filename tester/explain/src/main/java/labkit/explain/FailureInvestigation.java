package labkit.explain;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Adaptations;
import labkit.cluster.RunSettings;
import labkit.events.Act;
import labkit.events.Diagnosis;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.Notice;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.Report;
import labkit.events.Report.Line;
import labkit.events.Report.Role;
import labkit.events.Report.Visibility;
import labkit.events.TraceLevel;
import labkit.events.Violation;
import labkit.execution.Failure;
import labkit.explain.code.Investigation;
import labkit.explain.code.Lead;
import labkit.explain.code.Walkthrough;
import labkit.explain.code.WriteAudit;
import labkit.index.Call;
import labkit.report.Screen;
import labkit.simulator.Inspection;
import labkit.timeline.CodeTrace;
import labkit.timeline.Timeline;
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

  /** A slow solution gets only the start of its run checked. */
  private static final Duration MAX_CPU_FOR_WRITES = Duration.ofSeconds(3);

  /** How many times as long as the original run its rerun may take. */
  private static final int MAX_SLOWDOWN = 6;

  /** With their indentation and separator, a place and its source fit in 100 columns. */
  private static final int MAX_ROW_LENGTH = 91;

  private static final int MIN_SOURCE_LENGTH = 37;

  /** The test's name and title, the replay command, the timeline's path and the three verdicts. */
  private static final int ROWS_AROUND_FAILURE = 7;

  /** A report keeps this many lines, even if it then exceeds a screen. */
  private static final int MIN_LEADS = 4;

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
            log -> report.amendFailure(it -> it.withOwnLines(answer(questionAbout(it), log))));
  }

  /** The same for a violation in a run that has passed. Returns the lines to print. */
  Report explain(Violation violation) {
    EventLog log = report.evidence().log().orElseThrow();
    return answer(questionAbout(violation), log);
  }

  /** Returns the lines to add, and gives the log a {@link CodeTrace} if it will get a timeline. */
  private Report answer(Investigation.Question question, EventLog log) {
    Duration cpuLimit =
        Range.of(MIN_CPU_LIMIT, MAX_CPU_LIMIT).fit(report.runCpuTime().multipliedBy(MAX_SLOWDOWN));
    Investigation.Answer answer =
        Investigation.answer(
            question, usersClasses(), cpuLimit, () -> reruns.repeatWithMonitorsOnly(log));
    boolean showsLines = Adaptations.current().showsSuspectLines();
    List<Lead> leads = showsLines ? fitOnScreen(answer) : List.of();
    log.details().attach(Lead[].class, () -> Optional.of(leads.toArray(Lead[]::new)));
    if (setup.artifacts().timelinePolicy() != WantedFiles.TimelinePolicy.NONE) {
      log.details().attach(CodeTrace.class, () -> answer.trace().apply(leads));
      boolean lacksLines =
          log.hasServers() && showsLines && leads.isEmpty() && report.failure().isPresent();
      answer
          .problem()
          .or(() -> Optional.of(NO_LINES).filter(_ -> lacksLines))
          .ifPresent(it -> report.addNote("note: " + it));
    }
    return describe(answer, leads);
  }

  /** Drops the last supporting lines while the failure's report is longer than a screen. */
  private List<Lead> fitOnScreen(Investigation.Answer answer) {
    List<Lead> leads = new ArrayList<>(answer.leads());
    for (int i = leads.size() - 1; i >= MIN_LEADS && isTooLong(describe(answer, leads)); i--) {
      if (leads.get(i).isSupporting()) {
        leads.remove(i);
      }
    }
    return leads;
  }

  private boolean isTooLong(Report own) {
    return report
        .failure()
        .map(it -> Screen.rows(it.withOwnLines(own).report().onScreen().text()))
        .filter(rows -> rows + ROWS_AROUND_FAILURE > Screen.ROWS)
        .isPresent();
  }

  private static Report describe(Investigation.Answer answer, List<Lead> leads) {
    Report lines = Report.of(Role.PROOF, Report.INDENT, answer.proof());
    if (!leads.isEmpty()) {
      lines = lines.plus(Role.SUSPECTS_HEADING, Report.INDENT, Report.SUSPECTS_HEADING);
    }
    return leads.stream().map(FailureInvestigation::describe).reduce(lines, Report::plus);
  }

  private static List<String> usersClasses() {
    return ClassList.SOLUTION.read().stream()
        .filter(name -> CodeOrigin.ofInternalName(name) == CodeOrigin.USER)
        .toList();
  }

  /** Repeats a run that has passed, and returns a note about its first wrong write. */
  static Optional<Notice> auditWrites(Reruns reruns) {
    RunSettings settings = reruns.setup().settings(reruns.task(), TraceLevel.MONITORS_ONLY);
    Inspection.setCpuLimit(MAX_CPU_FOR_WRITES);
    try {
      return WriteAudit.run(usersClasses(), () -> reruns.attempt(settings, reruns.options()))
          .map(it ->
              Notice.warning(
                      "%s %s%s"
                          .formatted(
                              UserCode.describeMethod(it.place()),
                              it.text(),
                              it.server() < 0 ? "" : ", on S" + it.server()))
                  .about(Notice.Subject.VIOLATION)
                  .withTopic(Notice.WRONG_WRITE));
    } finally {
      Inspection.setCpuLimit(null);
    }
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

  private Investigation.Question questionAbout(Violation violation) {
    return new Investigation.Question(
        violation.subjects(),
        Optional.of(violation),
        timeline().entry(violation.eventNumber()),
        Optional.empty(),
        Optional.empty(),
        /* hasThrown= */ false,
        violation.nanos());
  }

  private Investigation.Question questionAbout(Failure failure) {
    Timeline timeline = timeline();
    Diagnosis diagnosis = timeline.diagnosis();
    Optional<Violation> violation = timeline.topViolation();
    // One of the test's own checks may also fail inside a call from the solution.
    boolean hasThrown =
        failure.kind() == Failure.Kind.PANIC
            || (failure.kind() == Failure.Kind.ASSERTION
                && timeline.events(Event.Threw.class).findAny().isPresent());

    return new Investigation.Question(
        diagnosis.subjects().subject(),
        violation,
        violation
            .flatMap(it -> timeline.entry(it.eventNumber()))
            // The last of these results has made the history illegal.

            .or(() ->
                timeline.nonLinearizableCalls().reversed().stream().findFirst().flatMap(Call::end)),
        diagnosis.openQuestion().filter(_ -> !hasThrown),
        diagnosis
            .subjects()
            .act()
            .or(() ->
                Optional.of(Act.RESENT)
                    .filter(_ -> diagnosis.ranker().failureDemonstrates(Harm.MESSAGES))),
        hasThrown,
        diagnosis.failureNanos());
  }

  private Timeline timeline() {
    return Timeline.of(report.evidence().recording().orElseThrow());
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
