package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import labkit.explain.code.Step.Input;
import org.jspecify.annotations.Nullable;

/**
 * The steps that some starting steps depend on. In a replicated system, that is soon nearly all of
 * them, so each link has a cost, and the search visits the closest steps first.
 */
final class Slice {

  private static final int MAX_VISITS = 1500;

  /** A loop would otherwise use up the visits. */
  private static final int MAX_VISITS_PER_SITE = 4;

  private static final double MIN_CLOSENESS = 0.05;

  // What is left of the closeness after each kind of link. Passing a value on costs little.
  private static final double LOCAL = 0.98;
  private static final double RESULT = 0.95;
  private static final double GUARD = 0.9;
  private static final double CREATION = 0.9;
  private static final double ARGUMENT = 0.88;
  private static final double STATE = 0.85;
  private static final double CALL = 0.8;
  private static final double SKIP = 0.8;

  /** What a constructor has set up for good, such as a lock, is read everywhere. */
  private static final double WIRING = 0.4;

  /** A value that the same line has read before, without harm. */
  private static final double OLD_NEWS = 0.7;

  private static final double SAME_VALUE = 0.7;

  /** A value that a later one has replaced. In a collection, earlier changes still show. */
  private static final double EARLIER_WRITE = 0.5;

  private static final double EACH_STILL_EARLIER_WRITE = 0.9;

  /**
   * A step in the slice.
   *
   * @param closeness 1 at the symptom itself, and less with each link
   * @param write set if it is in the slice because of this write
   * @param skip set if it is in the slice because it has skipped this change
   */
  record Visit(
      Step step, double closeness, Cell.@Nullable Write write, Skips.@Nullable Skip skip) {}

  private final Skips skips;
  private final History history;
  private final boolean isHang;
  private final PriorityQueue<Visit> queue =
      new PriorityQueue<>(Comparator.comparingDouble(Visit::closeness).reversed());

  Slice(Skips skips, History history, boolean isHang) {
    this.skips = skips;
    this.history = history;
    this.isHang = isHang;
  }

  void add(@Nullable Step step, double closeness) {
    if (step != null) {
      add(new Visit(step, closeness, null, null));
    }
  }

  void add(Visit visit) {
    if (visit.closeness >= MIN_CLOSENESS) {
      queue.add(visit);
    }
  }

  /** Adds the branches that have skipped a change on a server, between two steps' numbers. */
  void addSkips(Variable variable, int server, int after, int before, double closeness) {
    for (Skips.Skipped it : skips.between(variable, server, after, before)) {
      add(new Visit(it.step(), closeness * SKIP * it.skip().weight(), null, it.skip()));
    }
  }

  /** Closest first. Call this once. */
  List<Visit> search() {
    List<Visit> visits = new ArrayList<>();
    Set<Step> visited = new HashSet<>();
    Map<Site, Integer> counts = new HashMap<>();
    while (!queue.isEmpty() && visits.size() < MAX_VISITS) {
      Visit visit = queue.remove();
      if (!visited.add(visit.step)) {
        if (visit.write != null || visit.skip != null) {
          visits.add(visit); // another reason to suspect it
        }
      } else if (counts.merge(visit.step.site, 1, Integer::sum) <= MAX_VISITS_PER_SITE) {
        visits.add(visit);
        follow(visit.step, visit.closeness);
      }
    }
    return visits;
  }

  private void follow(Step step, double closeness) {
    add(step.guard, closeness * GUARD);
    add(step.caller, closeness * CALL);
    for (Input input : step.allInputs()) {
      Step source = input.source();
      switch (input.link()) {
        case LOCAL -> add(source, closeness * LOCAL);
        case ARGUMENT -> add(source, closeness * ARGUMENT);
        case RESULT -> add(source, closeness * RESULT);
        case CREATION -> add(source, closeness * (isInConstructor(source) ? WIRING : CREATION));
        case STATE -> followState(step, input, closeness);
      }
    }
  }

  private static boolean isInConstructor(@Nullable Step step) {
    return step != null && step.site.method.isConstructor();
  }

  private void followState(Step reader, Input input, double closeness) {
    Variable variable = input.cell() == null ? null : input.cell().variable;
    boolean isWiring =
        variable != null
            && variable.kind() != Variable.Kind.FIELD
            && isInConstructor(input.source());
    double next = closeness * (isWiring ? WIRING : STATE);
    if (!isHang && !hasChangedSinceLastRead(reader, input)) {
      next *= OLD_NEWS;
    }
    boolean isLatest = true;
    boolean isCollection = input.write() != null && input.write().value() == null;
    for (Cell.Write write = input.write(); write != null; write = write.earlier()) {
      add(new Visit(write.step(), next * (write.isChange() ? 1 : SAME_VALUE), write, null));
      next *=
          isCollection || !isLatest
              ? EACH_STILL_EARLIER_WRITE
              : write.isChange() ? EARLIER_WRITE : 1;
      isLatest = false;
    }
    if (variable != null) {
      Step source = input.source();
      addSkips(
          variable, reader.server, source == null ? -1 : source.number, reader.number, closeness);
    }
  }

  private boolean hasChangedSinceLastRead(Step reader, Input input) {
    for (Cell.Write write = input.write(); write != null; write = write.earlier()) {
      if (write.isChange()) {
        return write.step().number >= history.previousExecution(reader);
      }
    }
    return true;
  }
}
