package labkit.timeline.service;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Collectors;
import labkit.events.RecordedEvent;
import labkit.events.Request;

/**
 * Works out which attempt each log entry came from. An entry's ID means nothing outside the
 * solution, so this goes by elimination: the attempt carried the same request, reached the entry's
 * leader before the entry was sent, and got no result before that index was applied. Equal requests
 * that wait at one leader together may stay ambiguous.
 *
 * <p>This needs the whole run. The hints have to keep up with a run as it happens, so their {@code
 * Operations} only estimates.
 */
final class AttemptMatcher {

  /** Keeps the work linear. With more equal requests waiting, matching gives up on them. */
  private static final int MAX_WAITING = 500;

  private record Target(int server, Request request) {}

  /** The attempts with one request to one server. */
  private static final class Line {
    final Queue<Attempt> undelivered = new ArrayDeque<>();
    final List<Attempt> waiting = new ArrayList<>();
  }

  private final Map<Target, Line> lines = new HashMap<>();

  /** The unmatched entries, with the attempts that each may have come from. */
  private final Map<LoggedRequest, List<Attempt>> sources = new LinkedHashMap<>();

  private AttemptMatcher() {}

  /** The attempts must be in order of delivery. */
  static void match(List<Attempt> attempts, List<LoggedRequest> log, RequestReader reader) {
    AttemptMatcher matcher = new AttemptMatcher();
    for (Attempt attempt : attempts) {
      Target target = new Target(attempt.server, attempt.request);
      matcher.lines.computeIfAbsent(target, _ -> new Line()).undelivered.add(attempt);
    }
    log.stream()
        .sorted(Comparator.comparingLong(it -> it.entry.firstSeen.number()))
        .forEach(matcher::findSources);
    boolean hasMatched = true;
    while (hasMatched) {
      hasMatched = matcher.eliminate(attempts);
    }
    matcher.matchUniqueRequests(attempts, log, reader);
  }

  private void findSources(LoggedRequest logged) {
    Entry entry = logged.entry;
    Collection<Integer> servers =
        entry.leader == null ? entry.position.appliedBy.keySet() : List.of(entry.leader.server());
    List<Attempt> possible = new ArrayList<>(1);
    for (int server : servers) {
      Line line = lines.get(new Target(server, logged.request));
      if (line != null && advance(line, entry)) {
        line.waiting.stream().filter(it -> mayHaveBecome(it, entry)).forEach(possible::add);
      }
    }
    sources.put(logged, possible);
    possible.forEach(attempt -> attempt.candidates.add(logged));
    matchIfOnlySource(logged);
  }

  /** Moves a line to the time when the entry was first seen. Returns false if it is too long. */
  private static boolean advance(Line line, Entry entry) {
    long seen = entry.firstSeen.number();
    while (!line.undelivered.isEmpty() && line.undelivered.element().delivered.number() < seen) {
      line.waiting.add(line.undelivered.remove());
    }
    long leaderSince = entry.leader == null ? 0 : entry.leader.since().number();
    line.waiting.removeIf(it ->
        it.isMatched
            || it.endNumber() < (it.hasResult ? seen : leaderSince)
            || (entry.leader == null && !it.hasResult && it.endNumber() < seen));
    if (line.waiting.size() > MAX_WAITING) {
      line.undelivered.clear();
      line.waiting.clear();
    }
    return !line.waiting.isEmpty();
  }

  private static boolean mayHaveBecome(Attempt attempt, Entry entry) {
    if (!attempt.hasResult) {
      return entry.leader != null;
    }
    // The index is enough, because a buggy server replies when another entry is applied there.
    RecordedEvent applied = entry.position.appliedBy.get(attempt.server);
    return applied != null && applied.number() < attempt.endNumber();
  }

  /** Returns whether it matched anything, which may rule out other possibilities. */
  private boolean eliminate(List<Attempt> attempts) {
    int unmatched = sources.size();
    for (Attempt attempt : attempts) {
      if (!attempt.isMatched && attempt.hasResult && attempt.candidates.size() == 1) {
        link(attempt, attempt.candidates.getFirst());
      }
    }
    List.copyOf(sources.keySet()).forEach(this::matchIfOnlySource);
    return sources.size() < unmatched;
  }

  /** Without the leader, an attempt that got no result could be the source unnoticed. */
  private void matchIfOnlySource(LoggedRequest logged) {
    List<Attempt> possible = sources.getOrDefault(logged, List.of());
    if (possible.size() == 1 && logged.entry.leader != null) {
      link(possible.getFirst(), logged);
    }
  }

  private void link(Attempt attempt, LoggedRequest logged) {
    sources.getOrDefault(logged, List.of()).forEach(other -> other.candidates.remove(logged));
    sources.remove(logged);
    attempt.candidates.forEach(
        other -> sources.getOrDefault(other, new ArrayList<>()).remove(attempt));
    attempt.candidates.clear();
    attempt.candidates.add(logged);
    attempt.isMatched = true;
    logged.attempt = attempt;
    logged.call = attempt.call;
  }

  /**
   * A request that only one call made belongs to that call, even if a server forwarded it or
   * replied too early.
   */
  private void matchUniqueRequests(
      List<Attempt> attempts, List<LoggedRequest> log, RequestReader reader) {
    Map<Target, List<Attempt>> unexplained =
        attempts.stream()
            .filter(it -> it.hasResult && it.candidates.isEmpty())
            .collect(Collectors.groupingBy(it -> new Target(it.server, it.request)));
    for (LoggedRequest logged : log) {
      if (logged.attempt != null) {
        continue;
      }
      logged.call = reader.onlyCallOf(logged.request).orElse(null);
      Entry entry = logged.entry;
      if (logged.call != null
          && entry.leader != null
          && sources.getOrDefault(logged, List.of()).isEmpty()) {
        List<Attempt> early =
            unexplained.getOrDefault(new Target(entry.leader.server(), logged.request), List.of());
        if (early.size() == 1
            && !early.getFirst().isMatched
            && early.getFirst().delivered.number() < entry.firstSeen.number()) {
          link(early.getFirst(), logged);
        }
      }
    }
  }
}
