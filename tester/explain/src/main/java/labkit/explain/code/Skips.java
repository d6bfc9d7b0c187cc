package labkit.explain.code;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the branches that could have changed a variable, had they gone the other way. */
final class Skips {
  /** Leaves out a branch that is more calls and conditions than this away from the change. */
  private static final int MAX_DISTANCE = 3;

  /** One way out of a branch, and the nearest site on that way that changes a variable. */
  private record Skip(Site.Edge edge, Site effect, int distance) {}

  /** A test, and the site that it has kept from running. */
  record Skipped(Step test, Site effect) {}

  private record SiteOnServer(Site site, int server) {}

  private final Map<Variable, List<Skip>> byVariable = new HashMap<>();

  /** The steps that branch or make a change, by their numbers. */
  private final Map<SiteOnServer, NavigableMap<Integer, Step>> executions = new HashMap<>();

  Skips(Recording recording) {
    for (Step step : recording.steps()) {
      if (step.site.isBranch() ? step.exit != null : !step.site.effects.isEmpty()) {
        executionsOf(step.site, step.server).put(step.number, step);
      }
    }
    recording.program().sites.stream()
        .filter(site -> site.isBranch() && site.count > 0)
        .forEach(branch -> branch.exits.forEach(this::addSkips));
  }

  private void addSkips(Site.Edge edge) {
    Set<Variable> changed = new HashSet<>();
    for (Skip skip : skipsOf(edge)) {
      skip.effect.effects.stream()
          .filter(changed::add)
          .forEach(it -> byVariable.computeIfAbsent(it, _ -> new ArrayList<>()).add(skip));
    }
  }

  /** One for each site that this way leads to, nearest first. */
  private static List<Skip> skipsOf(Site.Edge edge) {
    Set<Site> seen = new HashSet<>(Set.of(edge.from()));
    List<Skip> skips = new ArrayList<>();
    List<Site> sites = guardedBy(List.of(edge), edge.from().method).filter(seen::add).toList();
    for (int distance = 0; distance <= MAX_DISTANCE; distance++) {
      for (Site site : sites) {
        skips.add(new Skip(edge, site, distance));
      }
      sites = sites.stream().flatMap(Skips::sitesBehind).filter(seen::add).toList();
    }
    return skips;
  }

  /**
   * Among these steps, the test that came closest to one of the wanted sites and went the other
   * way. A site counts only if none of the steps has run it.
   */
  static Optional<Skipped> nearest(List<Step> steps, Predicate<Site> isWanted) {
    Set<Site> run = new HashSet<>();
    List<Step> lastTests =
        steps.reversed().stream()
            .filter(it -> (it.exit != null || !it.site.isBranch()) && run.add(it.site))
            .filter(it -> it.site.isBranch())
            .toList();
    Skipped nearest = null;
    int distance = Integer.MAX_VALUE;
    for (Step test : lastTests) {
      List<Skip> skips =
          test.site.exits.stream()
              .filter(it -> !it.equals(test.exit))
              .flatMap(it -> skipsOf(it).stream())
              .filter(it -> isWanted.test(it.effect) && !run.contains(it.effect))
              .toList();
      for (Skip skip : skips) {
        if (skip.distance < distance && Dependences.isDecision(test)) {
          nearest = new Skipped(test, skip.effect);
          distance = skip.distance;
        }
      }
    }
    return Optional.ofNullable(nearest);
  }

  /** Those that a site guards, and those that its callees run unconditionally. */
  private static Stream<Site> sitesBehind(Site site) {
    return Stream.concat(
        guardedBy(site.exits, site.method),
        site.reached.stream()
            .flatMap(callee -> callee.sites.stream())
            .filter(it -> it.guards.stream().allMatch(guard -> guard.from().index >= it.index)));
  }

  private static Stream<Site> guardedBy(List<Site.Edge> edges, Method method) {
    return method.sites.stream().filter(it -> !Collections.disjoint(it.guards, edges));
  }

  /**
   * The last time that each branch has skipped a change on one server, strictly between two steps'
   * numbers. Those that are nearest to the change come first.
   */
  Stream<Step> between(Variable variable, int server, int after, int before) {
    return byVariable.getOrDefault(variable, List.of()).stream()
        .sorted(Comparator.comparingInt(Skip::distance))
        .flatMap(skip ->
            Stream.ofNullable(executionsOf(skip.edge.from(), server).lowerEntry(before))
                .map(Map.Entry::getValue)
                .filter(it -> it.number > after && !skip.edge.equals(it.exit))
                .filter(it -> !hasRunAnyway(skip.effect, it)))
        .distinct();
  }

  /** Both ways out of a branch can lead to a change, as in {@code if (a && b) return;}. */
  private boolean hasRunAnyway(Site effect, Step branch) {
    Integer repeated = executionsOf(branch.site, branch.server).higherKey(branch.number);
    var next = executionsOf(effect, branch.server).higherEntry(branch.number);
    return next != null
        && next.getValue().thread == branch.thread
        && (repeated == null || next.getKey() < repeated);
  }

  private NavigableMap<Integer, Step> executionsOf(Site site, int server) {
    return executions.computeIfAbsent(new SiteOnServer(site, server), _ -> new TreeMap<>());
  }
}
