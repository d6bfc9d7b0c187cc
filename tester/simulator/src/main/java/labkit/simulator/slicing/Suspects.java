package labkit.simulator.slicing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private final Set<String> slicedMethods = new HashSet<>();

  private Suspects(Recording recording, Symptom symptom, Hints hints) {
    this.recording = recording;
    this.symptom = symptom;
    history = new History(recording, symptom);
    skips = new Skips(recording);
    starts = new Starts(recording, symptom);
    addSlices();
    CodeClues code = new CodeClues(recording.program, hints);
    WordClues words = new WordClues(recording.program, hints);
    TimingClues timing = new TimingClues(recording, symptom, history, hints);
    for (Site site : recording.sitesRun()) {
      code.of(site).forEach(lineOf(site)::add);
      words.of(site).forEach(lineOf(site)::add);
      timing.of(site).forEach(lineOf(site)::add);
      lineOf(site)
          .add(Clue.METHOD_IN_SLICE, slicedMethods.contains(site.method.sourceName) ? 1 : 0);
      offerLatest(site);
    }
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
      Line line = offer(visit, 2);
      slicedMethods.add(line.method());
      line.add(Clue.IN_SLICE, 1);
      line.add(Clue.RARE_IN_SLICE, visit.closeness() / (1 + Math.log(visit.step().site.count)));
      if (visit.write() != null) {
        line.add(Clue.WROTE_INTO_SLICE, visit.closeness());
        addLosses(line, visit.write(), Math.sqrt(visit.closeness())); // they matter even far back
      }
      line.add(Clue.REBUILT_VALUE, visit.step().rebuilt().isEmpty() ? 0 : visit.closeness());
    }
    Slice stalled = new Slice(skips, history, isHang);
    starts.addStalled(stalled);
    stalled
        .search()
        .forEach(visit -> offer(visit, 1).add(Clue.IN_SLICE_OF_HANG, visit.closeness()));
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
    Variable variable = write.cell().variable;
    // A flag is routinely set and cleared while nobody looks.
    boolean isFlag = write.value() instanceof Boolean || (variable != null && variable.isBoolean());
    if (write.replaced() != null && write.replaced().wasWasted() && !isFlag) {
      line.add(Clue.OVERWROTE_UNREAD_VALUE, strength);
    }
  }

  /**
   * Of a line's executions, the one that is closest and has written or skipped something is told.
   */
  private Line offer(Visit visit, double merit) {
    Line line = lineOf(visit.step().site);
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

  /** For a line that is in neither slice. */
  private void offerLatest(Site site) {
    Line line = lineOf(site);
    if (site.latest != null && site.latest.nanos <= recording.endNanos) {
      line.offer(new Visit(site.latest, 0, null, null), -1);
    }
    history
        .latestOnInvolvedServer(site)
        .ifPresent(it -> line.offer(new Visit(it, 0, null, null), 0));
  }

  /**
   * The best line of each of the likeliest methods, and then the one of their other likely lines
   * that is closest to the symptom, grouped by method.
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
        .sorted(Comparator.comparingDouble(line -> -line.visitMerit))
        .limit(MAX_LINES - chosen.size())
        .toList()
        .forEach(chosen::add);
    chosen.sort(Comparator.comparingInt(line -> methods.indexOf(line.method())));
    return chosen;
  }
}
