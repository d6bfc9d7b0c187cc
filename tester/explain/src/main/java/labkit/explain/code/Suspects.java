package labkit.explain.code;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.explain.code.Slice.Visit;
import labkit.usercode.SolutionSource;
import org.jspecify.annotations.Nullable;

/** Weighs the {@link Clue}s to every line that has run, and chooses the few to show. */
public final class Suspects {

  /**
   * A system property that names a file for each line's clues, from which their weights are fitted.
   */
  public static final String CLUES_FILE = "labkit.cluesFile";

  private static final int MAX_LINES = 3;

  /** At this closeness, the start of the slice has itself read what a step wrote. */
  private static final double DIRECT_WRITE = 0.75;

  /** About as far as the fields from which a sender has built its message. */
  private static final double NEARBY = 0.4;

  /** Without one of these, only its looks and its timing speak for a method. */
  private static final Set<Clue> LINKS =
      EnumSet.of(
          Clue.METHOD_IN_SLICE,
          Clue.IN_SLICE_OF_HANG,
          Clue.IN_WAITING_METHOD,
          Clue.RAN_DURING_HANG,
          Clue.METHOD_MATCHES_FAILURE,
          Clue.BODY_MATCHES_FAILURE,
          Clue.MATCHES_TEST_NAME);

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

    Optional<Lead> toLead(Facts facts) {
      // A closing brace has code if it closes a resource.
      boolean isBrace = SolutionSource.statementAt(site.place()).equals(Optional.of("}"));
      return Optional.ofNullable(visit)
          .filter(_ -> !isBrace)
          .flatMap(it -> facts.describe(it).map(fact -> new Lead(it.step(), fact)));
    }

    boolean isLinked() {
      return LINKS.stream().anyMatch(it -> clues.getOrDefault(it, 0.0) > 0);
    }

    /** If the failure names a call, any other line would only lead away from it. */
    boolean isBehind(Step call) {
      return visit != null
          && (visit.step().thread == call.thread
              ? Math.abs(visit.step().nanos - call.nanos) < Recording.MOMENT_NANOS
              : visit.step().server == call.server
                  && visit.write() != null
                  && visit.closeness() >= DIRECT_WRITE);
    }

    /** Another server or incarnation can cause an exception only through a message or the disk. */
    boolean mayLeadTo(Step thrower, Recording recording) {
      return visit != null
          && (thrower.server < 0
              || (visit.step().server == thrower.server && !recording.isBeforeRestart(visit.step()))
              || visit.closeness() >= NEARBY);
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
    skips = recording.skips();
    starts = new Starts(recording, symptom, hints);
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
    Facts facts =
        new Facts(
            recording,
            symptom,
            suspects.starts.thrower(),
            suspects.starts.decisionOfFailedCall(),
            suspects.starts.largestGrowth(),
            showsTimes);
    Optional.ofNullable(System.getProperty(CLUES_FILE))
        .map(Path::of)
        .ifPresent(suspects::writeClues);
    return suspects.choose(facts);
  }

  private void writeClues(Path file) {
    List<String> rows =
        candidates().stream()
            .map(line ->
                Stream.of(Clue.values())
                    .map(it -> line.clues.getOrDefault(it, 0.0).toString())
                    .collect(
                        Collectors.joining(
                            "\t",
                            "%s\t%s\t%d\t"
                                .formatted(line.method(), line.site.method.file, line.site.line),
                            "")))
            .toList();
    try {
      Files.write(file, rows);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
    Stream.of(
            starts.thrower(),
            starts.decisionOfFailedCall(),
            starts.largestGrowth(),
            starts.postponement(),
            starts.handOver())
        .flatMap(Optional::stream)
        .forEach(step -> addOrigin(new Visit(step, 1, null, null)));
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
    if (!visit.step().site.isEmpty()) {
      double strength = merit * visit.closeness() * (hasReason ? 2 : 1);
      // A wrong value can come from anywhere, but what is stuck is stuck here and now.
      boolean isAstray = symptom.stuckSinceNanos.isPresent() && !isInFocus(visit.step());
      line.offer(visit, isAstray ? -1 / (1 + strength) : strength);
    }
    return line;
  }

  /** On a server that the failure names, and since its last restart. */
  private boolean isInFocus(Step step) {
    return symptom.involves(step) && !recording.isBeforeRestart(step);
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
    if (site.isEmpty()) {
      return;
    }
    if (site.latest != null && site.latest.nanos <= recording.endNanos) {
      line.offer(new Visit(site.latest, 0, null, null), -1);
    }
    history
        .latestOnInvolvedServer(site)
        .ifPresent(it -> line.offer(new Visit(it, 0, null, null), 0));
  }

  /** A thread that has ended too early is in no slice of the hang that follows. */
  private boolean hasMissedAChange(Line line) {
    Visit visit = line.visit;
    return symptom.stuckSinceNanos.isPresent()
        && visit != null
        && visit.step().site.isBranch()
        && visit.step().allInputs().stream()
            .flatMap(it -> Stream.ofNullable(it.cell()))
            .flatMap(it -> Stream.ofNullable(it.latestChange))
            .anyMatch(it -> it.step().number > visit.step().number);
  }

  /** Likeliest first. */
  private List<Line> candidates() {
    return lines.values().stream()
        .filter(line -> line.visit != null && !line.site.method.isGenerated())
        .sorted(Comparator.comparingDouble(Line::odds).reversed())
        .toList();
  }

  /**
   * The origins, and then for each of the likeliest methods its best line that has something to
   * say.
   */
  private List<Lead> choose(Facts facts) {
    Optional<Step> thrower = starts.thrower();
    Optional<Step> call = starts.decisionOfFailedCall();
    List<Line> all = candidates();
    Map<String, Double> odds =
        all.stream().collect(Collectors.toMap(Line::method, Line::odds, Double::sum));
    Stream<Lead> guesses =
        all.stream()
            .filter(
                line -> call.map(line::isBehind).orElse(line.isLinked() || hasMissedAChange(line)))
            .map(Line::method)
            .distinct()
            .filter(method -> origins.stream().noneMatch(it -> it.method().equals(method)))
            .sorted(Comparator.comparingDouble(method -> -odds.getOrDefault(method, 0.0)))
            .limit(MAX_LINES)
            .flatMap(method ->
                all.stream()
                    .filter(it -> it.method().equals(method))
                    .filter(it ->
                        call.stream().allMatch(it::isBehind)
                            && thrower.stream().allMatch(step -> it.mayLeadTo(step, recording)))
                    .flatMap(it -> it.toLead(facts).stream())
                    .limit(1));
    return Stream.concat(
            origins.stream().distinct().flatMap(it -> it.toLead(facts).stream()), guesses)
        .limit(MAX_LINES)
        .toList();
  }
}
