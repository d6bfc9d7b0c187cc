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

  /** In a collection, earlier changes still show. */
  private static final double EARLIER_CHANGE = 0.9;

  /**
   * A step in the slice.
   *
   * @param closeness 1 at the symptom itself, and less with each link
   * @param write set if it is in the slice because of this write
   * @param skip set if it is in the slice because it has skipped this change
   * @param dependent the visit that depends on it; null at the symptom itself
   */
  record Visit(
      Step step,
      double closeness,
      Cell.@Nullable Write write,
      Skips.@Nullable Skip skip,
      @Nullable Visit dependent) {

    Visit(Step start) {
      this(start, 1, null, null, null);
    }

    static Visit ofSkip(Skips.Skipped it, double closeness, @Nullable Visit dependent) {
      return new Visit(
          it.step(), closeness * SKIP * it.skip().weight(), null, it.skip(), dependent);
    }

    /** For a step of the same thread. */
    Visit then(Step source) {
      return new Visit(source, closeness * GUARD, null, null, this);
    }

    Visit then(Cell.Write source, double factor) {
      return new Visit(source.step(), closeness * factor, source, null, this);
    }

    List<Lead.Hop> path() {
      List<Lead.Hop> path = new ArrayList<>();
      for (Visit it = this; it != null; it = it.dependent) {
        Step at = it.step;
        boolean isChange = it.write != null || it.skip != null;
        path.add(
            new Lead.Hop(at.site.place(), at.number, at.server, at.thread, at.nanos, isChange));
      }
      return path;
    }
  }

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

  private void add(Visit dependent, @Nullable Step step, double factor) {
    if (step != null) {
      add(new Visit(step, dependent.closeness * factor, null, null, dependent));
    }
  }

  void add(Visit visit) {
    if (visit.closeness >= MIN_CLOSENESS) {
      queue.add(visit);
    }
  }

  /** Adds the branches that have skipped a change on a server, between two steps' numbers. */
  void addSkips(Visit dependent, Variable variable, int server, int after, int before) {
    skips
        .between(variable, server, after, before)
        .forEach(it -> add(Visit.ofSkip(it, dependent.closeness, dependent)));
  }

  /** For a thread that is still waiting, adds what has happened since to the cells that it read. */
  void addLaterChanges(Visit reader, int server) {
    Step step = reader.step;
    for (Cell cell : step.cellsRead().toList()) {
      cell.firstChangeAfter(step).ifPresent(it -> add(reader.then(it, STATE)));
      if (cell.variable != null) {
        addSkips(reader, cell.variable, server, step.number, Integer.MAX_VALUE);
      }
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
        follow(visit);
      }
    }
    return visits;
  }

  private void follow(Visit visit) {
    add(visit, visit.step.guard, GUARD);
    add(visit, visit.step.caller, CALL);
    for (Input input : visit.step.allInputs()) {
      Step source = input.source();
      switch (input.link()) {
        case LOCAL -> add(visit, source, LOCAL);
        case ARGUMENT -> add(visit, source, ARGUMENT);
        case RESULT -> add(visit, source, RESULT);
        case CREATION -> add(visit, source, isInConstructor(source) ? WIRING : CREATION);
        case STATE -> followState(visit, input);
      }
    }
  }

  private static boolean isInConstructor(@Nullable Step step) {
    return step != null && step.site.method.isConstructor();
  }

  private void followState(Visit visit, Input input) {
    Step reader = visit.step;
    Variable variable = input.cell() == null ? null : input.cell().variable;
    boolean isWiring =
        variable != null
            && variable.kind() != Variable.Kind.FIELD
            && isInConstructor(input.source());
    double factor = isWiring ? WIRING : STATE;
    if (!isHang && !hasChangedSinceLastRead(reader, input)) {
      factor *= OLD_NEWS;
    }
    for (Cell.Write write = input.write(); write != null; write = write.earlier()) {
      // Storing the same value again matters only if it keeps a hang going.
      if (write.isChange() || isHang) {
        add(visit.then(write, factor * (write.isChange() ? 1 : SAME_VALUE)));
      }
      if (write.isChange() && (write.value() != null || write.cell().isEntry)) {
        break; // it has replaced the earlier values
      }
      factor *= EARLIER_CHANGE;
    }
    if (variable != null) {
      Step source = input.source();
      addSkips(visit, variable, reader.server, source == null ? -1 : source.number, reader.number);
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
