package labkit.execution;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Harm;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Report.Visibility;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Why a test failed or a run was aborted.
 *
 * @param reason one line, without the kind's prefix
 * @param gist the same without explanations; see {@link labkit.cluster.CheckFailedError#gist}
 * @param location the place in the user's code; empty if there is none
 * @param report at most one screenful of it is for the terminal
 * @param firstViolation the first invariant violation's headline; empty if none is known
 * @param violationKind that violation's kind
 * @param certainty that violation's certainty
 * @param cause whether the test was too slow, ran out of time, or failed for another reason
 * @param harm the damage that the failure shows, or else its first violation's; null if unknown
 */
public record Failure(
    Kind kind,
    String reason,
    String gist,
    String location,
    Report report,
    String firstViolation,
    @Nullable ViolationKind violationKind,
    @Nullable Certainty certainty,
    Cause cause,
    @Nullable Harm harm) {

  /** Determines the message's prefix, such as {@code panic: }. */
  public enum Kind {
    /** One of the kit's checks failed. */
    FATAL("Fatal: "),
    /** A deadlock, or no progress for a long time. */
    STANDSTILL("Fatal: "),
    ASSERTION(""),
    /** An uncaught exception, or anything else that kills a thread or the process. */
    PANIC("panic: "),
    RACE(""),
    /** Every check passed, but the solution bypassed the network. */
    NOTHING_HAPPENED("Fatal: "),
    /** A user or another program stopped the run. */
    STOPPED("");

    final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  private static final int MAX_SUMMARY_LENGTH = 160;
  private static final int MAX_HEADLINE_LENGTH = 400; // as in the full report

  public Failure {
    Objects.requireNonNull(report);
  }

  Failure(Kind kind, String reason, String location, Report report) {
    this(kind, reason, reason, location, report, "", null, null, Cause.OTHER, null);
  }

  public static Failure of(Kind kind, String reason) {
    return new Failure(kind, reason, "", Report.of(Role.MESSAGE, 0, kind.prefix + reason));
  }

  public Failure with(Report newReport) {
    return new Failure(
        kind,
        reason,
        gist,
        location,
        newReport,
        firstViolation,
        violationKind,
        certainty,
        cause,
        harm);
  }

  public Failure plus(Report more) {
    return with(report.plus(more));
  }

  Failure withHarm(Harm shown) {
    return new Failure(
        kind,
        reason,
        gist,
        location,
        report,
        firstViolation,
        violationKind,
        certainty,
        cause,
        shown);
  }

  /** What a terminal shows of the report, unwrapped. */
  public List<String> lines() {
    return report.onScreen().text();
  }

  /** Only the message, plus the top stack frame of an exception. */
  public Report brief() {
    return report
        .only(Role.MESSAGE, Role.DETAIL)
        .filter(line -> line.visibility() == Visibility.ALWAYS)
        .plus(report.only(Role.STACK).with(Visibility.ALWAYS).limit(kind == Kind.PANIC ? 1 : 0));
  }

  /**
   * A copy whose report shows the first invariant violation below the reason. The next violation
   * about a server's state changing across a restart follows, if there is one. A mere suspicion is
   * also followed by the account of where work had stopped.
   *
   * @param violations best explanation first; see {@link labkit.events.Diagnosis#explanation}
   */
  public Failure explainedBy(List<Violation> violations) {
    if (violations.isEmpty()) {
      return this;
    }
    Violation first = violations.getFirst();
    Stream<Report> restart =
        violations.stream()
            .skip(1)
            .filter(it -> it.isAboutRestart() && it.kind() != first.kind())
            .limit(1)
            .map(it -> Report.of(Role.DIAGNOSIS, Report.INDENT, asObservation(it)));
    Stream<Report> accounts =
        violations.stream()
            .skip(1)
            .filter(it -> it.certainty() == Certainty.OBSERVED && !first.isSure())
            .map(Failure::reportOn);
    return new Failure(
        kind,
        reason,
        gist,
        location,
        withDiagnosis(Stream.concat(restart, accounts).reduce(reportOn(first), Report::plus))
            .report,
        first.headline(),
        first.kind(),
        first.certainty(),
        cause,
        first.harm());
  }

  /** A copy whose report has these lines below the message and any earlier diagnosis. */
  Failure withDiagnosis(Report more) {
    Role[] above = {Role.MESSAGE, Role.DIAGNOSIS};
    return with(report.only(above).plus(more).plus(report.without(above)));
  }

  /** A copy whose report shows lines of the solution, and leaves its evidence to the files. */
  public Failure withOwnLines(Report own) {
    return own.isEmpty()
        ? this
        : with(report.map(
                it -> it.visibility() == Visibility.EVIDENCE ? it.with(Visibility.FILES_ONLY) : it))
            .plus(own);
  }

  /** Only one violation can be the first, so a later one is shown as an observation. */
  private static String asObservation(Violation later) {
    return (later.isSure() ? Certainty.OBSERVED : later.certainty()).prefix + later.text();
  }

  private static Report reportOn(Violation violation) {
    return Report.of(Role.DIAGNOSIS, Report.INDENT, violation.line())
        .plus(
            Report.of(Role.DIAGNOSIS, Report.INDENT + Report.HANG, violation.moreEvidence())
                .with(Visibility.EVIDENCE));
  }

  /** The first violation's {@linkplain Violation#title title}; empty if none is known. */
  public String violationTitle() {
    return certainty == null || firstViolation.isEmpty()
        ? firstViolation
        : certainty.prefix + firstViolation;
  }

  /** A one-line summary, which includes the source location where that helps. */
  public String summary() {
    return summary(MAX_SUMMARY_LENGTH);
  }

  private String summary(int maxLength) {
    UnaryOperator<String> shorten = text -> StringUtils.abbreviate(text, maxLength);
    return switch (kind) {
      case FATAL, RACE, STANDSTILL, STOPPED, NOTHING_HAPPENED ->
          shorten.apply(kind.prefix + reason);
      case ASSERTION -> shorten.apply(location.isEmpty() ? reason : location + ": " + reason);
      case PANIC ->
          shorten.apply(kind.prefix + reason) + (location.isEmpty() ? "" : ", in " + location);
    };
  }

  /** The short form for a multi-seed report: the first violation, if known, and the summary. */
  public List<String> headlines() {
    String message = summary(MAX_HEADLINE_LENGTH); // advice tends to come last
    return firstViolation.isEmpty() ? List.of(message) : List.of(violationTitle(), message);
  }

  /**
   * A key that is equal for similar failures. It ignores numbers, which vary from seed to seed,
   * except for the line numbers of a race.
   */
  public String groupingKey() {
    return kind == Kind.RACE
        ? summary()
        : groupingKey(firstViolation.isEmpty() ? summary() : violationTitle());
  }

  /**
   * A key that is equal for failures that a test has noticed in the same way, whatever their cause.
   */
  public String symptom() {
    return switch (kind) {
      case RACE -> summary();
      case ASSERTION, PANIC -> groupingKey(summary());
      case FATAL, STANDSTILL, STOPPED, NOTHING_HAPPENED -> kind + " " + groupingKey(gist);
    };
  }

  /** Masks a line's numbers, and everything between its first and last quotation marks. */
  public static String groupingKey(String line) {
    return line.replaceAll("[0-9]+", "#").replaceAll("\".*\"", "\"...\"");
  }
}
