package labkit.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.hooks.Access;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.DataRace.Side;
import labkit.simulator.hooks.DataRace.Stack;
import labkit.simulator.hooks.ObjectNames;
import labkit.simulator.hooks.ThreadDescriptor;
import labkit.usercode.CodeOrigin;
import labkit.usercode.UserCode;

/**
 * A data race, explained for a student. Each of its two accesses is a {@link Side}.
 *
 * @param variable the variable's name without an element index, or its type if it has no name
 * @param summary one line with the variable and both source locations, the same for every seed
 * @param place the source location of the access that is most likely at fault, with its method and
 *     caller
 * @param lines the full report
 * @param warning the report as an event, with a detail for each thread
 */
public record RaceReport(
    String variable, String summary, String place, List<String> lines, Event.Warned warning) {

  private record Diagnosis(String problem, String fix) {}

  public RaceReport {
    lines = List.copyOf(lines);
  }

  public static RaceReport of(DataRace race) {
    // Blame the access that holds no lock; if that does not decide it, blame the later access.
    boolean blamesFirst = race.first().locks().isEmpty() && !race.second().locks().isEmpty();
    Side culprit = blamesFirst ? race.first() : race.second();
    Side other = blamesFirst ? race.second() : race.first();
    Diagnosis diagnosis = diagnose(race, culprit, other);
    String commonServer =
        thread(culprit).server().equals(thread(other).server()) ? serverSuffix(culprit) : "";
    String title = "data race: " + fullName(race) + commonServer + " " + diagnosis.problem;

    List<String> lines = new ArrayList<>(List.of(title));
    int width = Math.max(location(culprit).length(), location(other).length());
    lines.addAll(accessLines(culprit, width));
    lines.addAll(accessLines(other, width));
    boolean isCollection = !race.containerType().isEmpty() && race.index() < 0;
    String effect =
        isCollection
            ? "see the object in the middle of an update"
            : "keep seeing a stale value indefinitely";
    lines.add(
        "  Neither access happens-before the other. In real time, a thread may " + effect + ".");
    lines.add("  " + diagnosis.fix);
    race.first().stack().ifPresent(first -> lines.add(timingLine(race, first.nanos())));

    String variable =
        race.variable().isEmpty() ? ObjectNames.withArticle(race.containerType()) : race.variable();
    DataRace.Key key = race.key();
    String places =
        key.firstPlace()
            + (key.firstPlace().equals(key.secondPlace()) ? " twice" : " and " + key.secondPlace());
    List<ThreadSentence> details = List.of(describeAccess(culprit), describeAccess(other));
    return new RaceReport(
        variable,
        "data race: " + variable + ", " + places,
        "%s in %s%s"
            .formatted(
                site(culprit).place(),
                methodLabel(site(culprit).method()),
                anyCaller(culprit)
                    .map(it -> ", called from " + UserCode.describeMethod(it))
                    .orElse("")),
        lines,
        new Event.Warned(Event.Warning.DATA_RACE, ThreadSentence.of(title), details));
  }

  /** For example, {@code Log.entries (an ArrayList)}. */
  private static String fullName(DataRace race) {
    if (race.containerType().isEmpty()) {
      return race.variable();
    }
    String type = ObjectNames.withArticle(race.containerType());
    String container = race.variable().isEmpty() ? type : race.variable() + " (" + type + ")";
    return race.index() < 0 ? container : "element " + race.index() + " of " + container;
  }

  private static Diagnosis diagnose(DataRace race, Side culprit, Side other) {
    OptionalInt first = thread(race.first()).server();
    OptionalInt second = thread(race.second()).server();
    if (first.isPresent() && second.isPresent() && !first.equals(second)) {
      return new Diagnosis(
          "is shared by S%d and S%d".formatted(first.getAsInt(), second.getAsInt()),
          "Servers must communicate only by RPC, not through shared memory. Make it an"
              + " instance field.");
    }
    if (culprit.locksValue() || other.locksValue()) {
      return new Diagnosis(
          "is guarded by a lock on a boxed value",
          "Each new value is another object, and so another lock. Lock an object in a final field instead.");
    }
    if (!culprit.locks().isEmpty()) {
      return new Diagnosis(
          "is guarded by two different locks", "Hold the same lock in both places.");
    }
    if (!other.locks().isEmpty()) {
      String lock = other.locks().getLast();
      return new Diagnosis(
          "is " + (isRead(culprit) ? "read" : "written") + " without the lock that guards it",
          "Hold %s at %s as well.".formatted(lock, placeToLock(culprit, lock)));
    }
    String alternative =
        race.containerType().isEmpty()
            ? ", or make the field volatile if no invariant ties it to other fields"
            : "";
    return new Diagnosis(
        "is accessed by two threads without a lock",
        "Hold the same lock in both places" + alternative + ".");
  }

  /**
   * Where to take the lock: at the access if the lock's name, such as {@code Raft.lock}, mentions
   * the class of the access's source file; otherwise in the caller.
   */
  private static String placeToLock(Side side, String lock) {
    String place = site(side).place();
    boolean isInOwningClass =
        List.of(lock.split("[ .]")).contains(place.substring(0, place.indexOf('.')));
    return caller(side)
        .filter(it -> !isInOwningClass && UserCode.isSolution(it.getClassName(), ""))
        .map(RaceReport::place)
        .orElse(place);
  }

  private static String timingLine(DataRace race, long firstNanos) {
    long secondNanos = race.second().stack().map(Stack::nanos).orElse(0L);
    return String.format(
        Locale.ROOT,
        "  (The access at %s came first, %.3f ms earlier, at %.6f s.)",
        site(race.first()).place(),
        (secondNanos - firstNanos) / 1e6,
        firstNanos / 1e9);
  }

  // ---- Describing one access

  private static List<String> accessLines(Side side, int width) {
    String line =
        ("  %-" + width + "s  %-6s  %s, thread %d%s; %s")
            .formatted(
                location(side),
                verb(side),
                thread(side).name(),
                thread(side).number(),
                serverSuffix(side),
                describeLocks(side));
    return anyCaller(side)
        .map(frame -> "    called from " + place(frame) + " " + methodLabel(frame.getMethodName()))
        .map(calledFrom -> List.of(line, calledFrom))
        .orElse(List.of(line));
  }

  private static ThreadSentence describeAccess(Side side) {
    ThreadDescriptor thread = thread(side);
    return ThreadSentence.of(
        "data race: ",
        new ServerThread(
            thread.server().orElse(Caller.TESTER),
            thread.name(),
            thread.name() + serverSuffix(side)),
        " %s at %s (%s); %s"
            .formatted(
                verb(side),
                site(side).place(),
                methodLabel(site(side).method()),
                describeLocks(side)));
  }

  private static ThreadDescriptor thread(Side side) {
    return side.access().context().thread();
  }

  private static AccessSite site(Side side) {
    return side.access().site();
  }

  private static boolean isRead(Side side) {
    return side.access().kind() == Access.Kind.READ;
  }

  private static String verb(Side side) {
    return isRead(side) ? "reads" : "writes";
  }

  private static String location(Side side) {
    return site(side).place() + "  " + methodLabel(site(side).method());
  }

  /** Such as " of S2"; empty for a test thread. */
  private static String serverSuffix(Side side) {
    OptionalInt server = thread(side).server();
    return server.isPresent() ? " of S" + server.getAsInt() : "";
  }

  private static String describeLocks(Side side) {
    return side.locks().isEmpty() ? "no lock" : "holds " + String.join(" and ", side.locks());
  }

  private static String methodLabel(String name) {
    if (name.startsWith("lambda$")) {
      return "lambda in " + name.substring("lambda$".length(), name.lastIndexOf('$'));
    }
    return switch (name) {
      case "<init>" -> "constructor";
      case "<clinit>" -> "static initializer";
      default -> name;
    };
  }

  /** A getter's caller may be in the same class. */
  private static Optional<StackTraceElement> anyCaller(Side side) {
    return caller(side)
        .or(() ->
            side.stack().map(Stack::frames).orElse(List.of()).stream()
                .filter(frame -> frame.getClassName().equals(site(side).type().replace('/', '.')))
                .filter(frame ->
                    side.locks().isEmpty()
                        && frame.getLineNumber() > 0
                        && !place(frame).equals(site(side).place()))
                .findFirst());
  }

  /** The nearest caller in another user class, which matters if the access is in a helper. */
  private static Optional<StackTraceElement> caller(Side side) {
    String type = CodeOrigin.topLevelClass(site(side).type().replace('/', '.'));
    return side.stack().map(Stack::frames).orElse(List.of()).stream()
        .filter(frame -> frame.getModuleName() == null)
        .filter(frame -> CodeOrigin.of(frame.getClassName()) == CodeOrigin.USER)
        .filter(frame -> !CodeOrigin.topLevelClass(frame.getClassName()).equals(type))
        .findFirst();
  }

  private static String place(StackTraceElement frame) {
    return frame.getFileName() + ":" + frame.getLineNumber();
  }
}
