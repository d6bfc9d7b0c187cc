package labkit.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError.Cause;
import labkit.events.Harm;
import labkit.events.Violation;
import labkit.events.Violation.Certainty;
import labkit.events.ViolationKind;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Why a test failed or a run was aborted.
 *
 * @param reason one line, without the kind's prefix
 * @param location the place in the user's code; empty if there is none
 * @param lines the report for the terminal, at most one screenful
 * @param evidence more lines for the log. Some are also among {@code lines}, until the solution's
 *     own lines replace them
 * @param briefLines only the message, plus the top stack frame of an exception
 * @param firstViolation the first invariant violation's headline; empty if none is known
 * @param violationKind that violation's kind
 * @param certainty that violation's certainty
 * @param cause whether the test was too slow, ran out of time, or failed for another reason
 * @param harm the damage that the failure shows, or else its first violation's; null if unknown
 */
public record Failure(
    Kind kind,
    String reason,
    String location,
    List<String> lines,
    List<String> evidence,
    List<String> briefLines,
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
    /** The run was marked as not applicable, but its test must apply to every solution. */
    SKIPPED("Fatal: "),
    /** A user or another program stopped the run. */
    STOPPED("");

    final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }
  }

  public static final String SUSPECTS_HEADING =
      "suspect lines in your code (a guess, likeliest first):";

  private static final int MAX_SUMMARY_LENGTH = 160;
  private static final int MAX_HEADLINE_LENGTH = 400; // as in the full report
  private static final int MAX_BRIEF_LINES = 5;
  private static final String INDENT = "    ";
  private static final String DETAIL_INDENT = INDENT + "  ";

  public Failure {
    lines = List.copyOf(lines);
    evidence = List.copyOf(evidence);
    briefLines =
        List.copyOf(briefLines.subList(0, FailureText.endOfSentence(briefLines, MAX_BRIEF_LINES)));
  }

  Failure(Kind kind, String reason, String location, List<String> lines, List<String> briefLines) {
    this(kind, reason, location, lines, List.of(), briefLines, "", null, null, Cause.OTHER, null);
  }

  public static Failure of(Kind kind, String reason) {
    List<String> lines = List.of(kind.prefix + reason);
    return new Failure(kind, reason, "", lines, lines);
  }

  public Failure withLines(List<String> newLines) {
    return with(newLines, evidence);
  }

  Failure plusEvidence(List<String> more) {
    return with(lines, Stream.concat(evidence.stream(), more.stream()).distinct().toList());
  }

  private Failure with(List<String> newLines, List<String> newEvidence) {
    return new Failure(
        kind,
        reason,
        location,
        newLines,
        newEvidence,
        briefLines,
        firstViolation,
        violationKind,
        certainty,
        cause,
        harm);
  }

  Failure withHarm(Harm shown) {
    return new Failure(
        kind,
        reason,
        location,
        lines,
        evidence,
        briefLines,
        firstViolation,
        violationKind,
        certainty,
        cause,
        shown);
  }

  /** A copy whose report has only the {@link #briefLines}. */
  public Failure inBrief() {
    return withLines(briefLines);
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
    List<String> newLines = new ArrayList<>(lines);
    List<String> violationLines = new ArrayList<>(linesOf(first));
    violations.stream()
        .skip(1)
        .filter(it -> it.isAboutRestart() && it.kind() != first.kind())
        .limit(1)
        .forEach(restart -> violationLines.add(INDENT + asObservation(restart)));
    violations.stream()
        .skip(1)
        .filter(it -> it.certainty() == Certainty.OBSERVED && !first.isSure())
        .forEach(account -> violationLines.addAll(linesOf(account)));
    newLines.addAll(Math.min(1, newLines.size()), violationLines);
    Stream<String> details = violationLines.stream().filter(it -> it.startsWith(DETAIL_INDENT));
    return new Failure(
        kind,
        reason,
        location,
        newLines,
        Stream.concat(evidence.stream(), details).toList(),
        briefLines,
        first.headline(),
        first.kind(),
        first.certainty(),
        cause,
        first.harm());
  }

  /** A copy whose report has more evidence, below the violation's lines or else the message. */
  public Failure withLinesBelow(Optional<Violation> violation, List<String> more) {
    int end =
        violation
            .map(Failure::linesOf)
            .filter(own -> lines.contains(own.getFirst()))
            .map(own -> lines.indexOf(own.getFirst()) + own.size())
            .orElse(1);
    List<String> newLines = new ArrayList<>(lines);
    newLines.addAll(end, more.stream().map(INDENT::concat).toList());
    return withLines(newLines);
  }

  /** A copy whose report shows lines of the solution, and leaves its evidence to the log. */
  public Failure withOwnLines(List<String> own) {
    return own.isEmpty()
        ? this
        : withLines(
            Stream.concat(
                    lines.stream().filter(line -> !evidence.contains(line)),
                    own.stream().map(INDENT::concat))
                .toList());
  }

  /** The lines below the {@link #SUSPECTS_HEADING}, without its indentation. */
  public List<String> suspectLines() {
    return lines.stream()
        .dropWhile(line -> !line.equals(INDENT + SUSPECTS_HEADING))
        .filter(line -> line.startsWith(DETAIL_INDENT))
        .map(line -> line.substring(DETAIL_INDENT.length()))
        .toList();
  }

  /** The report, followed by the evidence that it leaves out. */
  public List<String> linesForLog() {
    return Stream.concat(lines.stream(), evidence.stream().filter(it -> !lines.contains(it)))
        .toList();
  }

  /** Only one violation can be the first, so a later one is shown as an observation. */
  private static String asObservation(Violation later) {
    return (later.isSure() ? Certainty.OBSERVED : later.certainty()).prefix + later.text();
  }

  private static List<String> linesOf(Violation violation) {
    return Stream.concat(
            Stream.of(INDENT + violation.line()),
            violation.moreEvidence().stream().map(DETAIL_INDENT::concat))
        .toList();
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
      case FATAL, RACE, STANDSTILL, STOPPED, NOTHING_HAPPENED, SKIPPED ->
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

  /** Masks a line's numbers, and everything between its first and last quotation marks. */
  public static String groupingKey(String line) {
    return line.replaceAll("[0-9]+", "#").replaceAll("\".*\"", "\"...\"");
  }

  /** The report, with the seed inserted in its first line. */
  public List<String> linesWithSeed(long seed) {
    List<String> all = new ArrayList<>(lines);
    all.set(0, lines.getFirst().replaceFirst("^\\s*", "$0seed " + seed + ": "));
    return all;
  }
}
