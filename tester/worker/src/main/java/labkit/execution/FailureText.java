package labkit.execution;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.environment.DataRaces;
import labkit.cluster.internal.CommonCause;
import labkit.cluster.internal.DeadlockError;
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

  private static final String CAUSE_PREFIX = "caused by: ";
  private static final String INDENT = "    ";
  private static final String CONTINUATION_INDENT = INDENT + INDENT;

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
    List<String> guess =
        CommonCause.of(thrown).filter(_ -> !isExplained).map(CONTINUATION_INDENT::concat).stream()
            .toList();
    Failure failure =
        switch (safe) {
          case DeadlockError check -> ofCheck(Kind.STANDSTILL, check, guess);
          case CheckFailedError check -> ofCheck(Kind.FATAL, check, guess);
          case DataRaces races -> {
            List<String> lines = truncateAndClean(races.lines());
            yield new Failure(
                Kind.RACE, races.summary(), races.place(), lines, lines.subList(0, 1));
          }
          case AssertionError failed -> ofAssertion(failed, guess);
          default -> ofException(safe);
        };
    return failure.explainedBy(violations);
  }

  private static Failure ofCheck(Kind kind, CheckFailedError check, List<String> guess) {
    List<String> message = messageLines(kind.prefix, message(check));
    return new Failure(
        kind,
        firstLine(message(check)),
        locationAndCaller(check),
        lines(concat(message, guess), placesToShow(check), check),
        evidence(concat(message, guess), places(check), check),
        truncateAndClean(message),
        /* firstViolation= */ "",
        /* violationKind= */ null,
        /* certainty= */ null,
        check.failureCause(),
        /* harm= */ null);
  }

  private static Failure ofAssertion(AssertionError failed, List<String> guess) {
    String place = topLocation(failed);
    List<String> message =
        messageLines(INDENT + (place.isEmpty() ? "" : place + ": "), message(failed));
    // For the summary, join a two-line message (statement and reason); otherwise use line 1.
    List<String> parts = message(failed).strip().lines().map(String::strip).toList();
    List<String> shown =
        placesToShow(failed).stream().filter(it -> !it.strip().equals(place)).toList();
    return new Failure(
            Kind.ASSERTION,
            parts.size() == 2 ? String.join(": ", parts) : firstLine(message(failed)),
            place,
            lines(concat(message, guess), shown, failed),
            truncateAndClean(message))
        .plusEvidence(
            evidence(concat(message, guess), places(failed).stream().skip(1).toList(), failed));
  }

  private static Failure ofException(Throwable thrown) {
    List<String> message = messageLines(Kind.PANIC.prefix, thrown.toString());
    return new Failure(
            Kind.PANIC,
            firstLine(thrown.toString()),
            locationAndCaller(thrown),
            lines(message, frames(thrown), thrown),
            withTopFrame(message, thrown))
        .plusEvidence(evidence(message, frames(thrown), thrown));
  }

  /** A failure that ends the worker process: a hang, a call to exit, or a bug in the kit. */
  public static Failure ofFatalError(String reason, Throwable thrown) {
    List<String> message = List.of(Kind.PANIC.prefix + reason);
    List<String> lines = truncateAndClean(concat(message, frames(thrown)));
    return new Failure(
        Kind.PANIC, reason, locationAndCaller(thrown), lines, withTopFrame(message, thrown));
  }

  /** An error that the kit raises itself, so its stack trace would not help the user. */
  public static AssertionError withoutStack(String message, @Nullable Throwable cause) {
    AssertionError failure = new AssertionError(message, cause);
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  private static List<String> lines(List<String> message, List<String> frames, Throwable thrown) {
    List<String> lines = new ArrayList<>(message);
    lines.addAll(frames);
    Throwable cause = thrown.getCause();
    for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
      lines.addAll(messageLines(CAUSE_PREFIX, cause.toString()));
      // As in a Java stack trace, a cause omits the frames that are already listed.
      lines.addAll(frames(cause).stream().filter(frame -> !lines.contains(frame)).toList());
      cause = cause.getCause();
    }
    // A test that failed for another reason carries its data races as a suppressed exception.
    for (Throwable suppressed : thrown.getSuppressed()) {
      if (suppressed instanceof DataRaces races) {
        lines.addAll(races.lines());
      }
    }
    return truncateAndClean(lines);
  }

  /** What the solution's own lines can replace: every frame, and the end of a long message. */
  private static List<String> evidence(
      List<String> message, List<String> frames, Throwable thrown) {
    int kept =
        message.size() > MAX_MESSAGE_LINES
            ? endOfSentence(message, MIN_MESSAGE_LINES)
            : message.size();
    return Stream.concat(
            lines(message, frames, thrown).stream(),
            lines(message, placesToShow(thrown), thrown).stream().skip(message.size()))
        .skip(kept)
        .filter(line -> !line.startsWith(CAUSE_PREFIX))
        .distinct()
        .toList();
  }

  /**
   * How many lines to keep, so that about {@code wanted} remain and none ends at a comma or a
   * colon.
   */
  static int endOfSentence(List<String> lines, int wanted) {
    int end = Math.min(wanted, lines.size());
    while (end < lines.size() && lines.get(end - 1).endsWith(",")) {
      end++;
    }
    return 1 < end && end < lines.size() && lines.get(end - 1).endsWith(":") ? end - 1 : end;
  }

  private static List<String> messageLines(String prefix, String message) {
    return (prefix + message.strip())
        .replaceAll("\\R", "\n" + CONTINUATION_INDENT)
        .lines()
        .toList();
  }

  private static List<String> withTopFrame(List<String> message, Throwable thrown) {
    return truncateAndClean(concat(message, frames(thrown).stream().limit(1).toList()));
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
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

  private static List<String> frames(Throwable thrown) {
    return userFrames(thrown).limit(MAX_FRAMES).map(FailureText::describeFrame).toList();
  }

  /** In a lab, the frames of its tests would look like the student's own code. */
  private static List<String> placesToShow(Throwable thrown) {
    return places(preferredFrames(thrown).filter(FailureText::isUsersOwn));
  }

  /** Without a list of the solution's classes, the tests are probably the user's too. */
  private static boolean isUsersOwn(StackTraceElement frame) {
    return ClassList.SOLUTION.read().isEmpty() || ClassList.SOLUTION.contains(frame);
  }

  private static List<String> places(Throwable thrown) {
    return places(preferredFrames(thrown));
  }

  /** The innermost place, then its callers on one line, which always ends with the outermost. */
  private static List<String> places(Stream<StackTraceElement> frames) {
    List<String> all =
        frames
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
    return all.stream().map(INDENT::concat).toList();
  }

  private static String describeFrame(StackTraceElement frame) {
    String jar = UserCode.jarOf(frame.getClassName());
    return INDENT + frame + (jar.isEmpty() ? "" : " of " + jar) + originOf(frame);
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

  private static List<String> truncateAndClean(List<String> lines) {
    List<String> shown = new ArrayList<>();
    for (String line : lines.subList(0, Math.min(MAX_LINES, lines.size()))) {
      shown.add(StringUtils.abbreviate(CONTROL.matcher(line).replaceAll("?"), MAX_LINE_LENGTH));
    }
    if (lines.size() > MAX_LINES) {
      shown.add("    ... and " + (lines.size() - MAX_LINES) + " more lines");
    }
    return shown;
  }
}
