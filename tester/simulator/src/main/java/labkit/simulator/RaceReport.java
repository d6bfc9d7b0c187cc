package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.CodeOrigin;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.hooks.Access;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.Actor;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.DataRace.Side;
import labkit.simulator.hooks.DataRace.Stack;
import labkit.simulator.hooks.ObjectNames;

/**
 * A data race, as a student reads it.
 *
 * @param variable its name, without what differs from object to object
 * @param summary in a line: the variable and the two places, the same for each seed
 * @param place of the access that is to blame
 * @param lines the whole report
 * @param warning the same as an event, which tells what each of the two threads did
 */
public record RaceReport(
    String variable, String summary, String place, List<String> lines, Event.Warned warning) {

  /** What is wrong with two accesses, and how to correct it. */
  private record Diagnosis(String complaint, String cure) {}

  public RaceReport {
    lines = List.copyOf(lines);
  }

  /** The report of a race. */
  public static RaceReport of(DataRace race) {
    boolean isFirstToBlame = race.first().locks().isEmpty() && !race.second().locks().isEmpty();
    Side culprit = isFirstToBlame ? race.first() : race.second();
    Side other = isFirstToBlame ? race.second() : race.first();
    Diagnosis diagnosis = diagnose(race, culprit, other);
    String server = actor(culprit).server().equals(actor(other).server()) ? ofServer(culprit) : "";
    String title = "data race: " + fullName(race) + server + " " + diagnosis.complaint;

    List<String> lines = new ArrayList<>(List.of(title));
    int width = Math.max(where(culprit).length(), where(other).length());
    lines.addAll(lines(culprit, width));
    lines.addAll(lines(other, width));
    boolean isCollection = !race.owner().isEmpty() && race.index() < 0;
    String harm =
        isCollection
            ? "see the object in the middle of an update"
            : "keep seeing a stale value indefinitely";
    lines.add(
        "  Neither access happens-before the other. In real time, a thread may " + harm + ".");
    lines.add("  " + diagnosis.cure);
    race.first().stack().ifPresent(first -> lines.add(times(race, first.nanos())));

    String variable = race.variable().isEmpty() ? "an " + race.owner() : race.variable();
    DataRace.Pair pair = race.pair();
    String places =
        pair.one() + (pair.one().equals(pair.other()) ? " twice" : " and " + pair.other());
    List<ThreadSentence> details = List.of(sentence(culprit), sentence(other));
    return new RaceReport(
        variable,
        "data race: " + variable + ", " + places,
        site(culprit).place(),
        lines,
        new Event.Warned(Event.Warning.DATA_RACE, ThreadSentence.of(title), details));
  }

  /** {@code Log.entries (an ArrayList)}. */
  private static String fullName(DataRace race) {
    if (race.owner().isEmpty()) {
      return race.variable();
    }
    String type = ObjectNames.withArticle(race.owner());
    String whole = race.variable().isEmpty() ? type : race.variable() + " (" + type + ")";
    return race.index() < 0 ? whole : "element " + race.index() + " of " + whole;
  }

  private static Diagnosis diagnose(DataRace race, Side culprit, Side other) {
    OptionalInt first = actor(race.first()).server();
    OptionalInt second = actor(race.second()).server();
    if (first.isPresent() && second.isPresent() && !first.equals(second)) {
      return new Diagnosis(
          "is shared by S%d and S%d".formatted(first.getAsInt(), second.getAsInt()),
          "Servers must communicate only by RPC, not through shared memory. Make it an"
              + " instance field.");
    }
    if (!culprit.locks().isEmpty()) {
      return new Diagnosis(
          "is guarded by two different locks", "Hold the same lock in both places.");
    }
    if (!other.locks().isEmpty()) {
      String lock = other.locks().getLast();
      return new Diagnosis(
          "is " + (reads(culprit) ? "read" : "written") + " without the lock that guards it",
          "Hold %s at %s as well.".formatted(lock, placeToLock(culprit, lock)));
    }
    String or =
        race.owner().isEmpty()
            ? ", or make the field volatile if no invariant ties it to other fields"
            : "";
    return new Diagnosis(
        "is accessed by two threads without a lock",
        "Hold the same lock in both places" + or + ".");
  }

  /** Where to take a lock: at the access if the lock belongs to its class, else at the caller. */
  private static String placeToLock(Side side, String lock) {
    String place = site(side).place();
    boolean isOwn = List.of(lock.split("[ .]")).contains(place.substring(0, place.indexOf('.')));
    return caller(side).filter(_ -> !isOwn).map(RaceReport::place).orElse(place);
  }

  private static String times(DataRace race, long firstNanos) {
    long secondNanos = race.second().stack().map(Stack::nanos).orElse(0L);
    return String.format(
        Locale.ROOT,
        "  (The access at %s came first, %.3f ms earlier, at %.6f s.)",
        site(race.first()).place(),
        (secondNanos - firstNanos) / 1e6,
        firstNanos / 1e9);
  }

  // ---- one of the two accesses

  private static List<String> lines(Side side, int width) {
    String line =
        ("  %-" + width + "s  %-6s  %s, thread %d%s; %s")
            .formatted(
                where(side),
                verb(side),
                actor(side).name(),
                actor(side).number(),
                ofServer(side),
                locks(side));
    return caller(side)
        .map(frame -> "    called from " + place(frame) + " " + method(frame.getMethodName()))
        .map(calledFrom -> List.of(line, calledFrom))
        .orElse(List.of(line));
  }

  /** The access as a detail of a warning. */
  private static ThreadSentence sentence(Side side) {
    Actor actor = actor(side);
    return ThreadSentence.of(
        "data race: ",
        new ServerThread(
            actor.server().orElse(Caller.TESTER), actor.name(), actor.name() + ofServer(side)),
        " %s at %s (%s); %s"
            .formatted(verb(side), site(side).place(), method(site(side).method()), locks(side)));
  }

  private static Actor actor(Side side) {
    return side.access().context().actor();
  }

  private static AccessSite site(Side side) {
    return side.access().site();
  }

  private static boolean reads(Side side) {
    return side.access().kind() == Access.Kind.READ;
  }

  private static String verb(Side side) {
    return reads(side) ? "reads" : "writes";
  }

  private static String where(Side side) {
    return site(side).place() + "  " + method(site(side).method());
  }

  /** Empty for a thread of the test. */
  private static String ofServer(Side side) {
    OptionalInt server = actor(side).server();
    return server.isPresent() ? " of S" + server.getAsInt() : "";
  }

  private static String locks(Side side) {
    return side.locks().isEmpty() ? "no lock" : "holds " + String.join(" and ", side.locks());
  }

  /** The name for a report: class files have artificial ones for lambdas and constructors. */
  private static String method(String name) {
    if (name.startsWith("lambda$")) {
      return "lambda in " + name.substring("lambda$".length(), name.lastIndexOf('$'));
    }
    return switch (name) {
      case "<init>" -> "constructor";
      case "<clinit>" -> "static initializer";
      default -> name;
    };
  }

  /** The innermost frame of another class of the user's: the one that called the helper. */
  private static Optional<StackTraceElement> caller(Side side) {
    String type = outermost(site(side).type().replace('/', '.'));
    return side.stack().map(Stack::frames).orElse(List.of()).stream()
        .filter(frame -> frame.getModuleName() == null)
        .filter(frame -> CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER)
        .filter(frame -> !outermost(frame.getClassName()).equals(type))
        .findFirst();
  }

  private static String place(StackTraceElement frame) {
    return frame.getFileName() + ":" + frame.getLineNumber();
  }

  private static String outermost(String type) {
    int nested = type.indexOf('$');
    return nested < 0 ? type : type.substring(0, nested);
  }
}
