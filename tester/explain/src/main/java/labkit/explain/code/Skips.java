package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the branches that could have changed a variable, had they gone the other way. */
final class Skips {

  private static final double PER_LEVEL = 0.85;
  private static final double IF_TAKEN_BEFORE = 0.6;

  /** A branch that guards many changes says less about each of them. */
  private static final double WIDTH_EXPONENT = -0.15;

  /**
   * A change that one way out of a branch leads to.
   *
   * @param effect the site that makes it
   * @param weight how strongly to suspect the branch if the change is missing, at most 1
   */
  record Skip(Site.Edge edge, Variable variable, Site effect, double weight) {}

  /** The last time that a branch has skipped the change. */
  record Skipped(Skip skip, Step step) {}

  private final Recording recording;
  private final Map<Variable, List<Skip>> byVariable = new HashMap<>();

  /** The steps that branch or make a change, by site and then by server, oldest first. */
  private final Map<Site, Map<Integer, List<Step>>> executions = new HashMap<>();

  Skips(Recording recording) {
    this.recording = recording;
    for (Step step : recording.steps) {
      if (step.site.isBranch() ? step.exit != null : !step.site.effects.isEmpty()) {
        executions
            .computeIfAbsent(step.site, _ -> new HashMap<>())
            .computeIfAbsent(step.server, _ -> new ArrayList<>())
            .add(step);
      }
    }
    recording.program.sites.stream()
        .filter(site -> site.isBranch() && executions.containsKey(site))
        .forEach(branch -> branch.exits.forEach(this::addSkips));
  }

  private void addSkips(Site.Edge edge) {
    Map<Site, Integer> depths = guardedBy(edge);
    Map<Variable, Site> nearest = new LinkedHashMap<>();
    depths.keySet().forEach(site -> site.effects.forEach(it -> nearest.putIfAbsent(it, site)));
    boolean isNeverTaken = edge.firstNanos > recording.endNanos;
    double weight = (isNeverTaken ? 1 : IF_TAKEN_BEFORE) * Math.pow(nearest.size(), WIDTH_EXPONENT);
    nearest.forEach((variable, site) -> {
      double discount = Math.pow(PER_LEVEL, depths.getOrDefault(site, 0));
      byVariable
          .computeIfAbsent(variable, _ -> new ArrayList<>())
          .add(new Skip(edge, variable, site, weight * discount));
    });
  }

  /** Nearest first, each with the number of further branches and calls on the way to it. */
  private static Map<Site, Integer> guardedBy(Site.Edge edge) {
    Map<Site, Integer> depths = new LinkedHashMap<>(Map.of(edge.from, 0));
    Deque<Site> queue = new ArrayDeque<>();
    edge.from.method.sites.stream()
        .filter(site -> site.guards.contains(edge) && depths.putIfAbsent(site, 0) == null)
        .forEach(queue::add);
    while (!queue.isEmpty()) {
      Site site = queue.remove();
      int depth = depths.getOrDefault(site, 0) + 1;
      List<Site> next = new ArrayList<>();
      if (site.isBranch()) {
        site.method.sites.stream()
            .filter(it -> !Collections.disjoint(it.guards, site.exits))
            .forEach(next::add);
      }
      site.reached.stream()
          .flatMap(callee -> callee.sites.stream())
          .filter(it -> it.guards.stream().allMatch(guard -> guard.from.index >= it.index))
          .forEach(next::add);
      next.stream().filter(it -> depths.putIfAbsent(it, depth) == null).forEach(queue::add);
    }
    depths.remove(edge.from);
    return depths;
  }

  /** On one server, strictly between two steps' numbers. */
  List<Skipped> between(Variable variable, int server, int after, int before) {
    List<Skipped> found = new ArrayList<>();
    for (Skip skip : byVariable.getOrDefault(variable, List.of())) {
      Step step = lastExecution(skip.edge.from, server, before).orElse(null);
      if (step != null
          && step.number > after
          && !skip.edge.equals(step.exit)
          && !hasRunAnyway(skip.effect, step)) {
        found.add(new Skipped(skip, step));
      }
    }
    return found;
  }

  /** Both ways out of a branch can lead to a change, as in {@code if (a && b) return;}. */
  private boolean hasRunAnyway(Site effect, Step branch) {
    int repeated =
        nextExecution(branch.site, branch).map(it -> it.number).orElse(Integer.MAX_VALUE);
    return nextExecution(effect, branch)
        .filter(it -> it.thread == branch.thread && it.number < repeated)
        .isPresent();
  }

  private Optional<Step> nextExecution(Site site, Step after) {
    List<Step> steps = executionsOf(site, after.server);
    int next = countBefore(steps, after.number + 1);
    return next == steps.size() ? Optional.empty() : Optional.of(steps.get(next));
  }

  private Optional<Step> lastExecution(Site branch, int server, int before) {
    List<Step> steps = executionsOf(branch, server);
    int earlier = countBefore(steps, before);
    return earlier == 0 ? Optional.empty() : Optional.of(steps.get(earlier - 1));
  }

  private List<Step> executionsOf(Site site, int server) {
    return executions.getOrDefault(site, Map.of()).getOrDefault(server, List.of());
  }

  private static int countBefore(List<Step> steps, int number) {
    int low = 0;
    int high = steps.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (steps.get(middle).number < number) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
