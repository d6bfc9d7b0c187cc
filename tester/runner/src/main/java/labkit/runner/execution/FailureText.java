package labkit.runner.execution;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.CodeOrigin;
import labkit.RemoteThrowable;
import labkit.UserCode;
import labkit.cluster.CheckFailedError;
import labkit.cluster.DeadlockError;
import labkit.cluster.environment.DataRaces;
import labkit.runner.execution.Failure.Kind;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/** Describes in a few lines what a test has thrown, with the frames of the user's code only. */
public final class FailureText {

  // One screen.
  private static final int MAX_LINES = 24;
  private static final int MAX_FRAMES = 10;
  private static final int MAX_CAUSES = 3;
  private static final int LONGEST_LINE = 400;
  private static final String INDENT = "    ";

  /** Control characters, which a terminal would obey instead of showing. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

  private FailureText() {}

  /**
   * Describes what a test has thrown: a check of the kit as {@code Fatal:}, data races, an
   * assertion with its place, and anything else as {@code panic:} with its stack and causes, as Go
   * does.
   */
  public static Failure of(Throwable thrown) {
    Throwable tame = RemoteThrowable.tame(thrown);
    return switch (tame) {
      case DeadlockError check -> ofCheck(Kind.STANDSTILL, check);
      case CheckFailedError check -> ofCheck(Kind.FATAL, check);
      case DataRaces races ->
          new Failure(Kind.RACE, races.summary(), races.place(), cut(races.lines()));
      case AssertionError failed -> ofAssertion(failed);
      default ->
          new Failure(
              Kind.PANIC,
              firstLine(tame.toString()),
              placeAndCaller(tame),
              lines(Kind.PANIC.prefix, tame.toString(), frames(tame), tame));
    };
  }

  private static Failure ofCheck(Kind kind, CheckFailedError check) {
    List<String> places = ownFrames(check).map(frame -> INDENT + UserCode.place(frame)).toList();
    return new Failure(
        kind,
        firstLine(message(check)),
        placeAndCaller(check),
        lines(kind.prefix, message(check), places, check),
        "",
        check.failureCause());
  }

  private static Failure ofAssertion(AssertionError failed) {
    String place = firstPlace(failed);
    String start = INDENT + (place.isEmpty() ? "" : place + ": ");
    // A message of two lines is a sentence and its reason; of longer ones the first line says all.
    List<String> message = message(failed).strip().lines().map(String::strip).toList();
    return new Failure(
        Kind.ASSERTION,
        message.size() == 2 ? String.join(": ", message) : firstLine(message(failed)),
        place,
        lines(start, message(failed), List.of(), failed));
  }

  public static Failure ofEnd(String what, Throwable stack) {
    List<String> lines = new ArrayList<>(List.of(Kind.PANIC.prefix + what));
    lines.addAll(frames(stack));
    return new Failure(Kind.PANIC, what, firstPlace(stack), cut(lines));
  }

  /** A failure of the kit, whose stack would say nothing to the user. */
  public static AssertionError withoutStack(String message, @Nullable Throwable cause) {
    AssertionError failure = new AssertionError(message, cause);
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  private static List<String> lines(
      String start, String message, List<String> frames, Throwable thrown) {
    List<String> lines = new ArrayList<>();
    addMessage(lines, start, message);
    lines.addAll(frames);
    Throwable cause = thrown.getCause();
    for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
      addMessage(lines, "caused by: ", cause.toString());
      lines.addAll(frames(cause));
      cause = cause.getCause();
    }
    // Races that were found in a test that has failed for another reason.
    for (Throwable suppressed : thrown.getSuppressed()) {
      if (suppressed instanceof DataRaces races) {
        lines.addAll(races.lines());
      }
    }
    return cut(lines);
  }

  private static void addMessage(List<String> lines, String start, String message) {
    String[] parts = message.strip().split("\\R");
    lines.add(start + parts[0]);
    Arrays.stream(parts).skip(1).forEach(part -> lines.add("        " + part));
  }

  private static String message(Throwable thrown) {
    return thrown.getMessage() == null ? "assertion failed" : thrown.getMessage();
  }

  private static String firstLine(String message) {
    return message.strip().lines().findFirst().orElse("");
  }

  private static String firstPlace(Throwable thrown) {
    return ownFrames(thrown).findFirst().map(UserCode::place).orElse("");
  }

  /**
   * Where it was thrown. That may be in a class that is used everywhere, such as the log: so this
   * has also the place in another file where it was called.
   */
  private static String placeAndCaller(Throwable thrown) {
    String where = firstPlace(thrown);
    String file = StringUtils.substringBefore(where, ":") + ":";
    return ownFrames(thrown)
        .map(UserCode::place)
        .filter(place -> !place.startsWith(file))
        .findFirst()
        .map(caller -> where + ", called at " + caller)
        .orElse(where);
  }

  private static List<String> frames(Throwable thrown) {
    return userFrames(thrown).limit(MAX_FRAMES).map(FailureText::line).toList();
  }

  private static String line(StackTraceElement frame) {
    String jar = UserCode.jarOf(frame.getClassName());
    return INDENT + frame + (jar.isEmpty() ? "" : " of " + jar);
  }

  /** Each frame is shown once, so that the caller of an endless recursion is visible. */
  private static Stream<StackTraceElement> userFrames(Throwable thrown) {
    return Arrays.stream(thrown.getStackTrace())
        .filter(frame -> CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER)
        .distinct();
  }

  /** The frames whose source the user has, if there are any. */
  private static Stream<StackTraceElement> ownFrames(Throwable thrown) {
    return UserCode.withSource(userFrames(thrown).toList()).stream().limit(MAX_FRAMES);
  }

  private static List<String> cut(List<String> lines) {
    List<String> first = new ArrayList<>();
    for (String line : lines.subList(0, Math.min(MAX_LINES, lines.size()))) {
      first.add(StringUtils.abbreviate(CONTROL.matcher(line).replaceAll("?"), LONGEST_LINE));
    }
    if (lines.size() > MAX_LINES) {
      first.add("    ... and " + (lines.size() - MAX_LINES) + " more lines");
    }
    return first;
  }
}
