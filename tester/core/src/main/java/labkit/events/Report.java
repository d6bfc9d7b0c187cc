package labkit.events;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the kit says about a run. The terminal, the log, the feedback and the timeline all lay out
 * this one value. They choose its lines by {@link Role}, and never by their wording.
 */
public record Report(List<Line> lines) {

  public static final Report EMPTY = new Report(List.of());

  /** The indentation of whatever belongs to a message. */
  public static final int INDENT = 4;

  /** How much further a line that continues or details another is indented. */
  public static final int HANG = 2;

  private static final int MAX_INDENT = 120;

  public static final String SUSPECTS_HEADING = "suspect lines in your code:";

  /** The grader stores these names, so they must not change. */
  public enum Role {
    /** What the kit printed as the run ended, which goes above the message. */
    REMARK,
    /** The first line about a failure. */
    MESSAGE,
    /** The first violation, and what the kit has observed. */
    DIAGNOSIS,
    /** The rest of a long message. */
    DETAIL,
    /** The common cause of such a failure. */
    GUESS,
    /** Stack frames, an exception's causes and data races. */
    STACK,
    /** The scenario, the stall or the injected faults that the failure needs. */
    TRIGGER,
    /** What an experiment has shown. */
    PROOF,
    SUSPECTS_HEADING,
    /** The place of a suspect line. Its {@link #FACT} follows. */
    SUSPECT,
    FACT,
    /** How many of a test's runs have passed. */
    COVERAGE,
    NOTE,
    /** A command to paste into a shell. */
    COMMAND,
    /** Where a file has been written, and the table of {@code FIELD=}. */
    FILE,
    /** Part of the report on a simulation that has reproduced a real-time failure. */
    SIMULATION;

    /** Commands and paths have to be copied whole, and a quoted report keeps its margin. */
    public boolean canWrap() {
      return this != COMMAND && this != FILE && this != SIMULATION;
    }
  }

  public enum Visibility {
    ALWAYS,
    /** On the screen too, unless the solution's own lines take its place. */
    EVIDENCE,
    FILES_ONLY
  }

  /**
   * One line, before it is wrapped.
   *
   * @param source the solution's code that it quotes, which no other field may contain; or null
   */
  public record Line(
      Role role, int indent, String text, @Nullable String source, Visibility visibility) {

    /** A report may come from a worker that runs hostile code. */
    public Line {
      Objects.requireNonNull(role);
      Objects.requireNonNull(text);
      Objects.requireNonNull(visibility);
      indent = Math.clamp(indent, 0, MAX_INDENT);
    }

    public Line(Role role, int indent, String text) {
      this(role, indent, text, null, Visibility.ALWAYS);
    }

    public Line withText(String newText) {
      return new Line(role, indent, newText, source, visibility);
    }

    public Line withIndent(int newIndent) {
      return new Line(role, newIndent, text, source, visibility);
    }

    public Line with(Visibility newVisibility) {
      return new Line(role, indent, text, source, newVisibility);
    }

    @Override
    public String toString() {
      return " ".repeat(indent) + text + (source == null ? "" : " | " + source);
    }
  }

  public Report {
    lines = List.copyOf(lines);
  }

  public static Report of(Role role, int indent, List<String> texts) {
    return new Report(texts.stream().map(text -> new Line(role, indent, text)).toList());
  }

  public static Report of(Role role, int indent, String text) {
    return of(role, indent, List.of(text));
  }

  public static Report replay(int indent, String command) {
    return of(Role.COMMAND, indent, "replay: " + command);
  }

  public Report plus(Report more) {
    return new Report(Stream.concat(lines.stream(), more.lines.stream()).toList());
  }

  public Report plus(Role role, int indent, String text) {
    return plus(of(role, indent, text));
  }

  public Report only(Role... roles) {
    return filter(line -> List.of(roles).contains(line.role));
  }

  public Report without(Role... roles) {
    return filter(line -> !List.of(roles).contains(line.role));
  }

  public Report filter(Predicate<Line> isKept) {
    return new Report(lines.stream().filter(isKept).toList());
  }

  public Report limit(int maxLines) {
    return new Report(lines.stream().limit(maxLines).toList());
  }

  public Report map(UnaryOperator<Line> change) {
    return new Report(lines.stream().map(change).toList());
  }

  public Report indented(int more) {
    return map(it -> it.withIndent(it.indent + more));
  }

  public Report with(Visibility visibility) {
    return map(line -> line.with(visibility));
  }

  public Report withSeed(long seed) {
    return map(it -> it.role == Role.MESSAGE ? it.withText("seed " + seed + ": " + it.text) : it);
  }

  /** For the files that a student may post. A fact spells out the expressions on its line. */
  public Report withoutCode() {
    return without(Role.FACT).map(it -> new Line(it.role, it.indent, it.text, null, it.visibility));
  }

  public Report onScreen() {
    return filter(line -> line.visibility != Visibility.FILES_ONLY);
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** The suspect lines and their facts, without a heading or its indentation. */
  public List<String> suspectLines() {
    return only(Role.SUSPECT, Role.FACT).indented(-INDENT - HANG).text();
  }

  /** Every line, unwrapped. */
  public List<String> text() {
    return lines.stream().map(Line::toString).toList();
  }
}
