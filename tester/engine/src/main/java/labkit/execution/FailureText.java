package labkit.execution;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.internal.CommonCause;
import labkit.cluster.internal.DeadlockError;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.Report.Visibility;
import labkit.events.Violation;
import labkit.execution.Failure.Kind;
import labkit.usercode.ClassList;
import labkit.usercode.CodeOrigin;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.UserCode;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Turns a throwable into a short {@link Failure} that shows only the user's stack frames. */
public final class FailureText {

  // These limits keep a report on one screen.
  private static final int MAX_LINES = 24;
  private static final int MAX_FRAMES = 10;
  private static final int MAX_CAUSES = 3;
  private static final int MAX_LINE_LENGTH = 400;
  private static final int MAX_MESSAGE_LINES = 5;
  private static final int MIN_MESSAGE_LINES = 3;

  private static final int INDENT = Report.INDENT;

  /** Control characters, which a terminal would interpret instead of displaying. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t]]");

  private FailureText() {}

  /**
   * Follows Go's conventions: a failed kit check is {@code Fatal:}, an assertion shows its source
   * location, and any other exception is {@code panic:} with its stack and causes.
   */
  public static Failure of(Throwable thrown) {
    return of(thrown, List.of());
  }

  /** Adds the violation that best explains the failure. See {@link Failure#explainedBy}. */
  public static Failure of(Throwable thrown, List<Violation> violations) {
    Throwable safe = RemoteThrowable.safeToPrint(thrown);
    // A violation that explains the wrong answer is better than a guess.
    boolean isExplained = !violations.isEmpty() && violations.getFirst().explainsWrongAnswer();
    Report guess =
        Report.of(
            Role.GUESS,
            2 * INDENT,
            CommonCause.of(thrown).filter(_ -> !isExplained).stream().toList());
    Failure failure =
        switch (safe) {
          case DeadlockError check -> ofCheck(Kind.STANDSTILL, check, guess);
          case CheckFailedError check -> ofCheck(Kind.FATAL, check, guess);
          case DataRaces races -> {
            Report report =
                Report.of(Role.MESSAGE, 0, races.lines().getFirst())
                    .plus(Report.of(Role.STACK, 0, races.lines().stream().skip(1).toList()));
            yield new Failure(Kind.RACE, races.summary(), races.place(), fitted(report));
          }
          case AssertionError failed -> ofAssertion(failed, guess);
          default -> ofException(safe);
        };
    return failure.explainedBy(violations);
  }

  private static Failure ofCheck(Kind kind, CheckFailedError check, Report guess) {
    Report message = messageLines(0, kind.prefix + message(check).strip()).plus(guess);
    return new Failure(
        kind,
        firstLine(message(check)),
        firstLine(check.gist()),
        locationAndCaller(check),
        report(message, placesOf(check, ""), check),
        /* firstViolation= */ "",
        /* violationKind= */ null,
        /* certainty= */ null,
        check.failureCause(),
        /* harm= */ null);
  }

  private static Failure ofAssertion(AssertionError failed, Report guess) {
    String place = topLocation(failed);
    Report message =
        messageLines(INDENT, (place.isEmpty() ? "" : place + ": ") + message(failed).strip())
            .plus(guess);
    // The summary has one line. Two are a statement and its reason, and more are one sentence.
    List<String> parts = message(failed).strip().lines().map(String::strip).toList();
    return new Failure(
        Kind.ASSERTION,
        String.join(parts.size() == 2 ? ": " : " ", parts),
        place,
        report(message, placesOf(failed, place), failed));
  }

  private static Failure ofException(Throwable thrown) {
    Report message = messageLines(0, Kind.PANIC.prefix + thrown.toString().strip());
    return new Failure(
        Kind.PANIC,
        firstLine(thrown.toString()),
        locationAndCaller(thrown),
        report(message, stack(frames(thrown).toList()), thrown));
  }

  /** A failure that ends the worker process: a hang, a call to exit, or a bug in the kit. */
  public static Failure ofFatalError(String reason, Throwable thrown) {
    Report report =
        Report.of(Role.MESSAGE, 0, Kind.PANIC.prefix + reason).plus(stack(frames(thrown).toList()));
    return new Failure(Kind.PANIC, reason, locationAndCaller(thrown), fitted(report));
  }

  /** An error that the kit raises itself, so its stack trace would not help the user. */
  public static AssertionError withoutStack(String message, @Nullable Throwable cause) {
    AssertionError failure = new AssertionError(message, cause);
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  private static Report report(Report message, Report frames, Throwable thrown) {
    List<String> text = message.text();
    int kept =
        text.size() > MAX_MESSAGE_LINES ? endOfSentence(text, MIN_MESSAGE_LINES) : text.size();
    Report end = new Report(message.lines().subList(kept, text.size())).with(Visibility.EVIDENCE);
    Report report = message.limit(kept).plus(end).plus(frames);
    // As in a Java stack trace, a cause omits the frames that are already listed.
    Set<StackTraceElement> listed =
        new HashSet<>(thrown instanceof AssertionError ? List.of() : frames(thrown).toList());
    Throwable cause = thrown.getCause();
    for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
      report =
          report
              .plus(lines(Role.STACK, Role.STACK, 0, "caused by: " + cause.toString().strip()))
              .plus(stack(frames(cause).filter(listed::add).toList()));
      cause = cause.getCause();
    }
    // A test that failed for another reason carries its data races as a suppressed exception.
    for (Throwable suppressed : thrown.getSuppressed()) {
      if (suppressed instanceof DataRaces races) {
        report = report.plus(Report.of(Role.STACK, 0, races.lines()).with(Visibility.EVIDENCE));
      }
    }
    return fitted(report);
  }

  /**
   * How many lines to keep, so that about {@code wanted} remain and none ends at a comma or a
   * colon.
   */
  private static int endOfSentence(List<String> lines, int wanted) {
    int end = Math.min(wanted, lines.size());
    while (end < lines.size() && lines.get(end - 1).endsWith(",")) {
      end++;
    }
    return 1 < end && end < lines.size() && lines.get(end - 1).endsWith(":") ? end - 1 : end;
  }

  private static Report messageLines(int indent, String message) {
    return lines(Role.MESSAGE, Role.DETAIL, indent, message);
  }

  private static Report lines(Role ofFirst, Role ofRest, int indent, String text) {
    List<String> lines = List.of(text.split("\\R"));
    return Report.of(ofFirst, indent, lines.getFirst())
        .plus(Report.of(ofRest, 2 * INDENT, lines.subList(1, lines.size())));
  }

  private static String message(Throwable thrown) {
    return thrown.getMessage() == null ? "assertion failed" : thrown.getMessage();
  }

  private static String firstLine(String message) {
    return message.strip().lines().findFirst().orElse("");
  }

  private static String topLocation(Throwable thrown) {
    return preferredFrames(thrown).findFirst().map(UserCode::describeLocation).orElse("");
  }

  /**
   * The method that threw, plus the first caller in another file, because the top frame is often in
   * a widely used helper such as the Raft log.
   */
  private static String locationAndCaller(Throwable thrown) {
    List<StackTraceElement> own =
        UserCode.preferFramesWithSource(UserCode.solutionFrames(thrown.getStackTrace()));
    List<StackTraceElement> frames = own.isEmpty() ? preferredFrames(thrown).toList() : own;
    Stream<StackTraceElement> caller =
        frames.stream()
            .filter(it -> !Objects.equals(it.getFileName(), frames.getFirst().getFileName()))
            .limit(1);
    return UserCode.describeCalls(Stream.concat(frames.stream().limit(1), caller).toList(), 2);
  }

  private static Stream<StackTraceElement> frames(Throwable thrown) {
    return userFrames(thrown).limit(MAX_FRAMES);
  }

  private static Report stack(List<StackTraceElement> frames) {
    return Report.of(Role.STACK, INDENT, frames.stream().map(FailureText::describeFrame).toList())
        .with(Visibility.EVIDENCE);
  }

  /**
   * In a lab, the frames of its tests would look like the student's own code, so only the files
   * have those. The message may already have named the innermost place.
   */
  private static Report placesOf(Throwable thrown, String named) {
    List<StackTraceElement> all = preferredFrames(thrown).toList();
    List<StackTraceElement> own = all.stream().filter(FailureText::isUsersOwn).toList();
    List<String> shown = places(own).stream().filter(it -> !it.equals(named)).toList();
    List<String> rest =
        places(all).stream()
            .skip(named.isEmpty() ? 0 : 1)
            .filter(it -> !shown.contains(it))
            .toList();
    return Report.of(Role.STACK, INDENT, shown)
        .with(Visibility.EVIDENCE)
        .plus(Report.of(Role.STACK, INDENT, rest).with(Visibility.FILES_ONLY));
  }

  /** Without a list of the solution's classes, the tests are probably the user's too. */
  private static boolean isUsersOwn(StackTraceElement frame) {
    return ClassList.SOLUTION.read().isEmpty() || ClassList.SOLUTION.contains(frame);
  }

  /** The innermost place, then its callers on one line, which always ends with the outermost. */
  private static List<String> places(List<StackTraceElement> frames) {
    List<String> all =
        frames.stream()
            .map(it ->
                ClassList.SOLUTION.contains(it)
                    ? UserCode.describeMethod(it)
                    : UserCode.describeLocation(it) + originOf(it))
            .distinct()
            .toList();
    if (all.size() > 2) {
      List<String> callers = new ArrayList<>(all.subList(1, Math.min(MAX_FRAMES, all.size() - 1)));
      callers.add(all.getLast());
      all = List.of(all.getFirst(), String.join(", ", callers));
    }
    return all;
  }

  private static String describeFrame(StackTraceElement frame) {
    String jar = UserCode.jarOf(frame.getClassName());
    return frame + (jar.isEmpty() ? "" : " of " + jar) + originOf(frame);
  }

  private static String originOf(StackTraceElement frame) {
    if (isUsersOwn(frame)) {
      return "";
    }
    return ClassList.PRECOMPILED.contains(frame) ? " (precompiled, not yours)" : " (a test)";
  }

  /** Each frame is shown once, so that the caller of an endless recursion is visible. */
  private static Stream<StackTraceElement> userFrames(Throwable thrown) {
    return Arrays.stream(thrown.getStackTrace())
        .filter(frame -> CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER)
        .distinct();
  }

  /** The user's stack frames, preferring those whose source files the user has. */
  private static Stream<StackTraceElement> preferredFrames(Throwable thrown) {
    return UserCode.preferFramesWithSource(userFrames(thrown).toList()).stream();
  }

  /** Keeps what the screen shows to one screenful of printable text. */
  private static Report fitted(Report report) {
    Report clean =
        report.map(line ->
            line.withText(
                StringUtils.abbreviate(
                    CONTROL.matcher(line.text()).replaceAll("?"),
                    MAX_LINE_LENGTH - line.indent())));
    int excess = clean.onScreen().lines().size() - MAX_LINES;
    return excess <= 0
        ? clean
        : clean
            .onScreen()
            .limit(MAX_LINES)
            .plus(
                Report.of(Role.DETAIL, INDENT, "... and " + excess + " more lines")
                    .with(Visibility.EVIDENCE));
  }
}
