package labkit.simulator;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.simulator.StallPoint.Kind;
import labkit.simulator.hooks.KitMethod;

/**
 * Finds and numbers the {@link StallPoint}s of one run, by looking at the running thread's stack.
 *
 * <p>Threading: used only by the running simulated thread.
 */
final class StallPoints {

  /** Two concurrent calls can fare differently, but further ones rarely add anything. */
  private static final int THREADS_PER_PLACE = 2;

  /** A synchronized getter is a different place for each of its callers. */
  private static final int FRAMES_PER_PLACE = 2;

  /** Much cheaper than {@link #METHODS}, and enough to rule out most calls. */
  private static final StackWalker CLASSES =
      StackWalker.getInstance(StackWalker.Option.DROP_METHOD_INFO);

  private static final StackWalker METHODS = StackWalker.getInstance();

  private static final Set<String> KIT_ENTRY_CLASSES =
      Set.of(KitMethod.CALL.owner.replace('/', '.'), KitMethod.SAVE.owner.replace('/', '.'));

  /** A kill() or a step-down must be able to fall at every point of these calls. */
  private static final Set<String> EXHAUSTIVE_CALLS = Set.of("submit", "kill");

  /** What a thread is about to do. */
  enum Step {
    /** Takes a lock, or uses a queue, a future, an atomic or a volatile field. */
    SYNC,
    /** A call that counts as synchronization but tells the thread nothing new, such as unlock(). */
    INERT_SYNC,
    /** Calls a concurrent collection through an ordinary interface, such as Map. */
    COLLECTION_CALL,
    /** Calls any collection, for the first time since Raft's start() returned to this thread. */
    CALL_AFTER_START,
    /** Calls the network or the Persister. */
    KIT_CALL,
    START_THREAD
  }

  /** One line can synchronize several times, so a place is identified by its instructions. */
  record Instruction(String type, String method, int offset) {}

  /** Where a thread is in the solution's code, innermost instruction first. */
  record Place(boolean isExtra, boolean startsThread, List<Instruction> instructions) {}

  /** A thread's arrival at a place. */
  record Arrival(Kind kind, Place place, List<StackFrame> frames) {

    /** A synchronized method locks before its first line, so its frame has no line number yet. */
    String describe() {
      String lines =
          frames.stream()
              .filter(frame -> frame.getLineNumber() > 0)
              .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
              .reduce((inner, outer) -> inner + " (called from " + outer + ")")
              .orElse("the start of " + frames.getFirst().getMethodName() + "()");
      return place.startsThread ? "its start in " + lines : lines;
    }
  }

  private final Set<String> packages;
  private final boolean findsBasic;
  private final boolean findsExtra;
  private final Map<String, Boolean> isOwnByClass = new HashMap<>();
  private final Map<Place, Set<Integer>> visitorsByPlace = new HashMap<>();
  private final Set<Place> placesWithSibling = new HashSet<>();
  private final List<StallPoint> found = new ArrayList<>();
  private int nextBasic = 1;
  private int nextExtra = StallPoint.FIRST_EXTRA;
  private int nextSibling = StallPoint.FIRST_SIBLING;

  /** Finds all points if {@code wanted} is 0, and otherwise only those needed to count up to it. */
  StallPoints(Set<String> packages, int wanted) {
    this.packages = packages;
    findsBasic = wanted < StallPoint.FIRST_EXTRA;
    findsExtra = wanted == 0 || !findsBasic;
  }

  List<StallPoint> found() {
    return List.copyOf(found);
  }

  /** Makes the places that were reached before count again. */
  void forgetVisitors() {
    visitorsByPlace.clear();
    placesWithSibling.clear();
  }

  /** Where the running thread is; empty if it should not stall there. */
  Optional<Arrival> locate(SimulatedThread thread, Step step) {
    return kindOf(step, thread.heldLocks.hasUserLock())
        .filter(kind -> kind == Kind.EXTRA ? findsExtra : findsBasic)
        .flatMap(kind -> arrivalAt(kind, step));
  }

  /** Numbers the arrival, unless the thread or enough others have been there before. */
  Optional<StallPoint> count(SimulatedThread thread, Arrival arrival) {
    Set<Integer> visitors = visitorsByPlace.computeIfAbsent(arrival.place, _ -> new HashSet<>());
    if (arrival.place.startsThread
        && visitors.contains(thread.number())
        && placesWithSibling.add(arrival.place)) {
      found.add(new StallPoint(nextSibling++, Kind.EXTRA, arrival.describe()));
      return Optional.of(found.getLast());
    }
    if (visitors.size() == THREADS_PER_PLACE || !visitors.add(thread.number())) {
      return Optional.empty();
    }
    int number = arrival.place.isExtra ? nextExtra++ : nextBasic++;
    found.add(new StallPoint(number, arrival.kind, arrival.describe()));
    return Optional.of(found.getLast());
  }

  private Optional<Kind> kindOf(Step step, boolean holdsLock) {
    if (step != Step.SYNC && step != Step.INERT_SYNC) {
      return Optional.of(Kind.EXTRA).filter(_ -> findsExtra && isCalledByOwnCode());
    }
    if (!findsBasic && !holdsLock) {
      return Optional.empty();
    }
    int depth = CLASSES.walk(this::depthOfOwnCode);
    if (depth != 0) { // in a layer below, whose state the thread's locks do not protect
      return depth > 0 ? Optional.of(Kind.BASIC) : Optional.empty();
    }
    if (holdsLock) {
      return step == Step.SYNC ? Optional.of(Kind.EXTRA) : Optional.empty();
    }
    return Optional.of(step == Step.SYNC ? Kind.BASIC : Kind.REDUNDANT);
  }

  /** The number of frames between the simulator and the solution's code; -1 if there is none. */
  private int depthOfOwnCode(Stream<StackFrame> stack) {
    int depth = 0;
    for (var frames = stack.iterator(); frames.hasNext(); ) {
      String type = frames.next().getClassName();
      if (isOwn(type)) {
        return depth;
      }
      depth += depth == 0 && isSimulator(type) ? 0 : 1;
    }
    return -1;
  }

  private boolean isCalledByOwnCode() {
    return CLASSES.walk(stack ->
        stack
            .map(StackFrame::getClassName)
            .dropWhile(StallPoints::isCallee)
            .limit(1)
            .anyMatch(this::isOwn));
  }

  private Optional<Arrival> arrivalAt(Kind kind, Step step) {
    List<StackFrame> own =
        METHODS.walk(stack ->
            stack
                .dropWhile(frame -> step == Step.KIT_CALL && isCallee(frame.getClassName()))
                .filter(frame -> isOwn(frame.getClassName()))
                .toList());
    // The script itself calls getState(), and could not go on without the result.
    String call = own.getLast().getMethodName();
    if (call.equals("getState")) {
      return Optional.empty();
    }
    List<StackFrame> frames = own.subList(0, Math.min(own.size(), FRAMES_PER_PLACE));
    List<Instruction> instructions =
        frames.stream()
            .map(
                it -> new Instruction(it.getClassName(), it.getMethodName(), it.getByteCodeIndex()))
            .toList();
    Place place = new Place(kind == Kind.EXTRA, step == Step.START_THREAD, instructions);
    boolean isPromoted =
        kind == Kind.EXTRA && (step == Step.CALL_AFTER_START || EXHAUSTIVE_CALLS.contains(call));
    return Optional.of(new Arrival(isPromoted ? Kind.BASIC : kind, place, frames));
  }

  private static boolean isSimulator(String type) {
    return type.startsWith("labkit.simulator.");
  }

  /** Whether the class can lie between the solution's call and the simulator's hook. */
  private static boolean isCallee(String type) {
    return isSimulator(type)
        || type.startsWith("java.")
        || type.startsWith("jdk.")
        || KIT_ENTRY_CLASSES.contains(type);
  }

  private boolean isOwn(String type) {
    Boolean isOwn = isOwnByClass.get(type); // not computeIfAbsent, which would allocate per frame
    if (isOwn == null) {
      String topPackage = type.substring(0, Math.max(0, type.indexOf('.')));
      isOwn = packages.contains(topPackage) && !Lab.isScriptClass(type);
      isOwnByClass.put(type, isOwn);
    }
    return isOwn;
  }
}
