package labkit.simulator.slicing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.simulator.slicing.Slice.Visit;
import org.jspecify.annotations.Nullable;

/** Weighs the {@link Clue}s to every line that has run, and chooses the few to show. */
public final class Suspects {

  private static final int MAX_METHODS = 3;
  private static final int MAX_LINES = 4;

  /**
   * A method's second line with less than this share of the likeliest line's odds is not worth
   * reading.
   */
  private static final double MIN_SHARE = 0.25;

  private static final int MIN_COUNT_FOR_HABIT = 3;
  private static final double PER_NEWER_PATH = 0.9;

  /** One statement, with the strongest of each clue to any of its sites. */
  private static final class Line {

    final Site site;
    final Map<Clue, Double> clues = new EnumMap<>(Clue.class);

    /** The execution to describe. */
    @Nullable Visit visit;

    private double visitMerit;

    Line(Site site) {
      this.site = site;
    }

    void add(Clue clue, double strength) {
      clues.merge(clue, strength, Math::max);
    }

    void offer(Visit candidate, double merit) {
      if (visit == null || merit > visitMerit) {
        visit = candidate;
        visitMerit = merit;
      }
    }

    double odds() {
      return Math.exp(
          clues.entrySet().stream().mapToDouble(it -> it.getKey().weight * it.getValue()).sum());
    }

    String method() {
      return site.method.sourceName;
    }
  }

  private final Recording recording;
  private final Symptom symptom;
  private final History history;
  private final Skips skips;
  private final Starts starts;
  private final Map<String, Line> lines = new LinkedHashMap<>();
  private final List<Line> origins = new ArrayList<>();

  private Suspects(Recording recording, Symptom symptom, Hints hints) {
    this.recording = recording;
    this.symptom = symptom;
    history = new History(recording, symptom);
    skips = new Skips(recording);
    starts = new Starts(recording, symptom);
    addSlices();
    CodeClues code = new CodeClues(recording.program, hints);
    List<Site> sites = recording.program.sites.stream().filter(site -> site.count > 0).toList();
    for (Site site : sites) {
      code.of(site).forEach(lineOf(site)::add);
      addTiming(site);
    }
    addNewPaths(sites, hints);
  }

  /** The likeliest first. */
  public static List<Lead> leads(
      Recording recording, Symptom symptom, Hints hints, boolean showsTimes) {
    Suspects suspects = new Suspects(recording, symptom, hints);
    Facts facts = new Facts(recording, symptom, suspects.starts.thrower(), showsTimes);
    return suspects.choose().stream()
        .flatMap(line -> Optional.ofNullable(line.visit).stream())
        .map(visit -> new Lead(visit.step().site.place(), facts.describe(visit)))
        .toList();
  }

  private Line lineOf(Site site) {
    return lines.computeIfAbsent(site.method.sourceName + ":" + site.line, _ -> new Line(site));
  }

  private void addSlices() {
    boolean isHang = symptom.stuckSinceNanos.isPresent();
    Slice exact = new Slice(skips, history, isHang);
    starts.addExact(exact);
    for (Visit visit : exact.search()) {
      Line line = addVisit(visit, Clue.IN_SLICE, 2);
      line.add(Clue.WROTE_INTO_SLICE, visit.write() == null ? 0 : visit.closeness());
      if (visit.write() != null) {
        addLosses(line, visit.write(), Math.sqrt(visit.closeness())); // they matter even far back
      }
      line.add(Clue.REBUILT_VALUE, visit.step().rebuilt().isEmpty() ? 0 : visit.closeness());
    }
    Slice wider = new Slice(skips, history, isHang);
    starts.addWider(wider);
    wider.search().forEach(visit -> addVisit(visit, Clue.IN_WIDER_SLICE, 1));
    starts.thrower().ifPresent(step -> addOrigin(new Visit(step, 1, null, null)));
    if (symptom.missedChange != null) {
      Cell.Write write = symptom.missedChange.write;
      addOrigin(new Visit(write.step(), 1, write, null));
    }
    if (symptom.unwoken != null) {
      addOrigin(new Visit(symptom.unwoken, 1, null, null));
    }
  }

  private static void addLosses(Line line, Cell.Write write, double strength) {
    if (write.effect() == Cell.Effect.DISCARDS) {
      line.add(Clue.DISCARDED_DATA, strength);
    }
    if (write.replaced() != null && write.replaced().wasWasted()) {
      line.add(Clue.OVERWROTE_UNREAD_VALUE, strength);
    }
  }

  /**
   * Of a line's executions, the one that is closest and has written or skipped something is told.
   */
  private Line addVisit(Visit visit, Clue slice, double merit) {
    Line line = lineOf(visit.step().site);
    line.add(slice, visit.closeness());
    line.add(Clue.SKIPPED_CHANGE, visit.skip() == null ? 0 : visit.closeness());
    boolean hasReason = visit.write() != null || visit.skip() != null;
    line.offer(visit, merit * visit.closeness() * (hasReason ? 2 : 1));
    return line;
  }

  private void addOrigin(Visit visit) {
    Line line = lineOf(visit.step().site);
    line.add(Clue.ORIGIN, 1);
    line.offer(visit, Double.MAX_VALUE);
    origins.add(line);
  }

  private void addTiming(Site site) {
    Line line = lineOf(site);
    line.add(Clue.RAN_OFTEN, Math.log(site.count) / 10);
    if (site.latest != null && site.latest.nanos <= recording.endNanos) {
      line.offer(new Visit(site.latest, 0, null, null), -1);
    }
    Step latest = history.latestOnInvolvedServer(site).orElse(null);
    if (latest == null) {
      return;
    }
    line.offer(new Visit(latest, 0, null, null), 0);
    long symptomNanos =
        symptom.stuckSinceNanos.orElse(
            symptom.blamed == null ? recording.endNanos : symptom.blamed.nanos);
    line.add(Clue.RAN_NEAR_THE_SYMPTOM, 1 / (1 + Starts.logDistance(symptomNanos, latest.nanos)));
    if (symptom.stuckSinceNanos.isPresent() && latest.nanos >= symptomNanos) {
      line.add(Clue.RAN_DURING_HANG, 1);
      site.exits.forEach(edge -> line.add(Clue.NEW_HABIT, noveltyOf(edge, symptomNanos)));
      Step guard = latest.guard;
      if (latest.write != null && !latest.write.isChange() && guard != null && guard.exit != null) {
        line.add(Clue.FUTILE_WRITE, noveltyOf(guard.exit, symptomNanos));
      }
    }
  }

  /** Close to 1 only if the edge was taken many times as often after this moment as before it. */
  private double noveltyOf(Site.Edge edge, long sinceNanos) {
    int count = history.countDuringHang(edge);
    double rateSince = count / (recording.endNanos - sinceNanos + 1.0);
    double rateBefore = (edge.count - count) / (sinceNanos + 1.0);
    return count < MIN_COUNT_FOR_HABIT ? 0 : Math.pow(rateSince / (rateSince + rateBefore), 4);
  }

  private void addNewPaths(List<Site> sites, Hints hints) {
    List<Site.Edge> newestFirst =
        sites.stream()
            .filter(site -> site.isBranch() && hints.layer().test(site.place().getClassName()))
            .flatMap(site -> site.exits.stream())
            .filter(edge -> !skips.isNeverTaken(edge))
            .sorted(Comparator.comparingLong(edge -> -edge.firstNanos))
            .toList();
    for (int i = 0; i < newestFirst.size(); i++) {
      lineOf(newestFirst.get(i).from).add(Clue.NEW_PATH, Math.pow(PER_NEWER_PATH, i));
    }
  }

  /**
   * The best line of each of the likeliest methods, and then their next best, grouped by method.
   */
  private List<Line> choose() {
    List<Line> all =
        lines.values().stream()
            .filter(line -> line.visit != null && !line.site.method.isGenerated())
            .sorted(Comparator.comparingDouble(Line::odds).reversed())
            .toList();
    Map<String, Double> odds =
        all.stream().collect(Collectors.toMap(Line::method, Line::odds, Double::sum));
    List<String> methods =
        Stream.concat(
                origins.stream(),
                all.stream()
                    .sorted(Comparator.comparingDouble(it -> -odds.getOrDefault(it.method(), 0.0))))
            .map(Line::method)
            .distinct()
            .limit(MAX_METHODS)
            .toList();
    List<Line> chosen = new ArrayList<>();
    for (String method : methods) {
      Stream.concat(origins.stream(), all.stream())
          .filter(line -> line.method().equals(method))
          .limit(1)
          .forEach(chosen::add);
    }
    all.stream()
        .filter(line -> methods.contains(line.method()) && !chosen.contains(line))
        .filter(line -> line.odds() >= MIN_SHARE * all.getFirst().odds())
        .limit(MAX_LINES - chosen.size())
        .toList()
        .forEach(chosen::add);
    chosen.sort(Comparator.comparingInt(line -> methods.indexOf(line.method())));
    return chosen;
  }
}
