package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the steps that the Code view keeps, so that its size does not depend on the run's: those
 * that are the fewest clicks away from its starting points, and then the most recent ones.
 */
final class Excerpt {

  private static final int MAX_NEAR_STEPS = 12_000;
  private static final int MAX_STEPS = 18_000;

  /** Elections, restarts and snapshots run such lines, and a student may go straight to those. */
  private static final int MAX_RUNS_OF_RARE_SITE = 10;

  private static final int CLICKS_TO_RARE_STEP = 4;
  private static final int MAX_CHANGES_PER_READ = 3;
  private static final int MAX_GUARDS_PER_READ = 4;

  /** A stream may call a lambda for each entry of a log. */
  private static final int MAX_CALLEES = 8;

  private final Skips skips;
  private final int lastNumber;
  private final Map<Step, List<Step>> callees = new HashMap<>();
  private final NavigableMap<Integer, Deque<Step>> byClicks = new TreeMap<>();
  private final Map<Site, Map<Integer, Step>> lastRuns = new HashMap<>();
  private final Set<Step> kept = new HashSet<>();

  Excerpt(Recording recording, List<Step> starts, List<Step> waiting, Waits waits) {
    skips = new Skips(recording);
    lastNumber = recording.steps().getLast().number;
    starts.forEach(step -> offer(step, 0));
    Set<Step> blocked = new HashSet<>(waiting);
    for (Step step : recording.steps()) {
      boolean isCutShort = step.isUnfinished() && !blocked.contains(step);
      lastRuns
          .computeIfAbsent(step.site, _ -> new TreeMap<>())
          .put(2 * step.home().server + (isCutShort ? 1 : 0), step);
      if (step.position == 0 && step.caller != null) {
        callees.computeIfAbsent(step.caller, _ -> new ArrayList<>(1)).add(step);
      }
      if (step.site.count <= MAX_RUNS_OF_RARE_SITE) {
        offer(step, CLICKS_TO_RARE_STEP);
      }
    }
    for (Step start : starts) {
      waits.endersOf(start.site).orElse(List.of()).stream()
          .flatMap(it -> lastRunsOf(it).stream())
          .filter(it -> it.home().server == start.home().server)
          .forEach(it -> offer(it, 1));
    }
    Set<Integer> servers = starts.stream().map(it -> it.home().server).collect(Collectors.toSet());
    Stream.concat(
            waiting.stream(),
            recording.program().sites.stream().flatMap(it -> lastRunsOf(it).stream()))
        .forEach(
            it -> offer(it, CLICKS_TO_RARE_STEP - (servers.contains(it.home().server) ? 1 : 0)));
    keepNearest();
    recording.steps().reversed().stream()
        .takeWhile(_ -> kept.size() < MAX_STEPS)
        .forEach(kept::add);
  }

  /** Oldest first. */
  List<Step> steps() {
    return kept.stream().sorted(Comparator.comparingInt(it -> it.number)).toList();
  }

  /** See {@link labkit.timeline.CodeTrace.Site}. */
  Collection<Step> lastRunsOf(Site site) {
    return lastRuns.getOrDefault(site, Map.of()).values();
  }

  /** The branches that could have changed what was read, since it last changed. */
  List<Step> guardsOf(Value read) {
    if (read.variable == null || read.isChange || !read.isShown()) {
      return List.of();
    }
    if (read.guards == null) {
      read.guards = findGuards(read, read.variable);
    }
    return read.guards;
  }

  private List<Step> findGuards(Value read, Variable variable) {
    int after = read.previousChange == null ? -1 : read.previousChange.step.number;
    // A thread that is still waiting has missed everything up to the end.
    boolean isWaiting = read.step.next == null && !read.step.site.exits.isEmpty();
    return skips
        .between(variable, read.step.server, after, isWaiting ? lastNumber : read.step.number)
        .limit(MAX_GUARDS_PER_READ)
        .toList();
  }

  private void keepNearest() {
    while (!byClicks.isEmpty() && kept.size() < MAX_NEAR_STEPS) {
      int clicks = byClicks.firstKey();
      Step step = byClicks.firstEntry().getValue().poll();
      if (step == null) {
        byClicks.remove(clicks);
      } else {
        keepIteration(step, clicks);
      }
    }
  }

  /** Keeps the steps that the view shows together. A loop's other iterations are a click away. */
  private void keepIteration(Step step, int clicks) {
    if (kept.contains(step)) {
      return;
    }
    Step first = step;
    while (first.previous != null && !first.startsIteration()) {
      first = first.previous;
    }
    offer(first.previous, clicks + 1);
    Step next = first;
    do {
      kept.add(next);
      offerLinks(next, clicks + 1);
      next = next.next;
    } while (next != null && next.number <= lastNumber && !next.startsIteration());
    offer(next, clicks + 1);
    offer(step.caller, clicks + 1);
    offer(step.call.first, clicks);
    offer(step.call.last, clicks + 1);
  }

  private void offerLinks(Step step, int clicks) {
    callees.getOrDefault(step, List.of()).stream()
        .limit(MAX_CALLEES)
        .forEach(it -> offer(it, clicks));
    for (Value value : step.values()) {
      if (value.isShown()) {
        List<Value> chain = value.chain();
        chain.forEach(link -> offer(link.step, link.equals(chain.getLast()) ? clicks : clicks + 1));
        offer(value.lastWrite == null ? null : value.lastWrite.step, clicks);
        guardsOf(value).forEach(guard -> offer(guard, clicks + 1));
        Value change = value.previousChange;
        for (int i = 0;
            change != null && i < MAX_CHANGES_PER_READ;
            i++, change = change.previousChange) {
          offer(change.step, clicks + 1);
        }
      }
    }
  }

  private void offer(@Nullable Step step, int clicks) {
    if (step != null && step.number <= lastNumber && !kept.contains(step)) {
      byClicks.computeIfAbsent(clicks, _ -> new ArrayDeque<>()).add(step);
    }
  }
}
