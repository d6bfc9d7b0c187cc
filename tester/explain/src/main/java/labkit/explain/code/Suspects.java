package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.explain.code.Slice.Visit;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/**
 * Weighs the {@link Clue}s to each method, and shows a line of the likeliest few. That line must be
 * connected to the subject, and have a value that made a difference.
 */
final class Suspects {

  private static final int MAX_LINES = 3;

  /** A method with a smaller share of the odds is hardly ever the faulty one. */
  private static final double MIN_SHARE = 0.02;

  /** A thread's main loop is one call. */
  private static final int MAX_STEPS_OF_CALL = 500;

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
  private final Starts starts;
  private final Map<String, Line> lines = new LinkedHashMap<>();
  private final Map<Method, Step.Call> closestCalls = new HashMap<>();
  private final Map<Method, Step.Call> closestCallsAstray = new HashMap<>();
  private final List<Starts.Origin> origins;

  private final Facts facts;

  private Suspects(Recording recording, Symptom symptom, boolean showsTimes) {
    this.recording = recording;
    this.symptom = symptom;
    facts = new Facts(recording, symptom, showsTimes);
    history = new History(recording, symptom);
    starts = new Starts(recording, symptom);
    origins = new ArrayList<>(starts.origins());
    addSlices();

    WordClues words = new WordClues(recording.program, symptom.question);
    TimingClues timing = new TimingClues(recording, symptom, history);
    for (Site site : recording.sitesRun()) {
      Line line = lineOf(site);
      line.add(Clue.IN_SUSPECTED_LAYER, symptom.question.isInLayer(site) ? 1 : 0);
      line.add(Clue.TESTS, site.isTest() ? 1 : 0);
      line.add(Clue.COMPARES_ORDER, site.comparesOrder() ? 1 : 0);
      line.add(Clue.COMPUTES, site.computes() ? 1 : 0);
      words.of(site).forEach(line::add);
      timing.of(site).forEach(line::add);
    }
  }

  /** The likeliest first. */
  static List<Lead> leads(Recording recording, Symptom symptom, boolean showsTimes) {
    return new Suspects(recording, symptom, showsTimes).choose();
  }

  private Line lineOf(Site site) {
    return lines.computeIfAbsent(site.method.sourceName + ":" + site.line, _ -> new Line(site));
  }

  private void addSlices() {
    boolean isHang = symptom.stuckSinceNanos.isPresent();
    Slice exact = new Slice(recording.skips(), history, isHang);
    starts.addExact(exact);
    List<Visit> visits = exact.search();
    origins.addAll(starts.staleView(visits));
    for (Visit visit : visits) {
      Line line = offer(visit, 2);

      line.add(Clue.IN_SLICE, 1);
      line.add(Clue.RARE_IN_SLICE, visit.closeness() / (1 + Math.log(visit.step().site.count)));
      if (visit.write() != null) {
        line.add(Clue.WROTE_INTO_SLICE, visit.closeness());
        addLosses(line, visit.write(), Math.sqrt(visit.closeness())); // they matter even far back
      }
    }
    Slice stalled = new Slice(recording.skips(), history, isHang);
    starts.addStalled(stalled);
    stalled.search().forEach(it -> offer(it, 1).add(Clue.IN_SLICE_OF_HANG, it.closeness()));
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
    Step step = visit.step();
    // A wrong value can come from anywhere, but what is stuck is stuck here and now.
    boolean isAstray = symptom.stuckSinceNanos.isPresent() && !isInFocus(step);
    if (!isOfAnotherCall(visit, isAstray ? closestCallsAstray : closestCalls)
        && !isOfAnotherClerk(step)
        && !isBystander(visit)
        && (step.home().server < 0 || !symptom.isClerksFault())
        && (!starts.isDirectCall() || symptom.involves(step))
        && Facts.hasDecidingValue(visit)) {
      double strength =
          merit * visit.closeness() * (visit.write() != null || visit.skip() != null ? 2 : 1);
      line.offer(visit, isAstray ? -1 / (1 + strength) : strength);
    }
    return line;
  }

  /**
   * If a closer call of the method has run the same line, that is the one which the subject stands
   * for. Another is of interest only if it has lost data. Call this for the closest visits first.
   */
  private boolean isOfAnotherCall(Visit visit, Map<Method, Step.Call> calls) {
    Step step = visit.step();
    Step.Call closest = calls.computeIfAbsent(step.site.method, _ -> step.call);
    return symptom.question.subject().call().isPresent()
        && !closest.equals(step.call)
        && (visit.write() == null || !visit.write().isLoss())
        && Stream.iterate(closest.last, Objects::nonNull, it -> it.previous)
            .limit(MAX_STEPS_OF_CALL)
            .anyMatch(it -> it.site.isOnLineOf(step.site));
  }

  /** Whether it belongs to another client's call, or to an earlier call of the same clerk. */
  private boolean isOfAnotherClerk(Step step) {
    Step own = symptom.blamed == null ? symptom.callEnd : symptom.blamed;
    return own != null
        && own.server < 0
        && step.server < 0
        && step.site.method.owner.equals(own.site.method.owner)
        && !step.site.method.isConstructor()
        && step.chain(it -> it.caller).noneMatch(it -> it.call.equals(own.outermostCall()));
  }

  /** Whether it works for a call beside the one that hangs, without affecting anything shared. */
  private boolean isBystander(Visit visit) {
    if (symptom.callEnd == null || visit.write() != null || visit.skip() != null) {
      return false;
    }
    Step.Call own = symptom.callEnd.outermostCall();
    Method entry = own.first.site.method;
    return !own.hasReturned
        && visit.step().worksFor(it -> it.first.site.method.equals(entry))
        && !visit.step().worksFor(own::equals);
  }

  /** On a server that the failure names, and since its last restart. */
  private boolean isInFocus(Step step) {
    return symptom.involves(step) && !recording.isBeforeRestart(step);
  }

  /** The origins, and then the guesses. */
  private List<Lead> choose() {
    List<Starts.Origin> conclusive = starts.conclusive();
    if (!conclusive.isEmpty()) {
      return describe(conclusive);
    }
    List<Lead> leads = new ArrayList<>(describe(origins));
    Optional<Visit> writer =
        leads.size() == 1 ? Starts.lastWriter(origins.getFirst().visit()) : Optional.empty();
    // If a server's own state has caused an exception, other servers' lines are far-fetched.
    Optional<Step> cause = writer.filter(_ -> symptom.thrown != null).map(Visit::step);
    guesses()
        .filter(it -> cause.stream().allMatch(own -> own.server == it.step().server))
        .limit(Math.max(0, MAX_LINES - leads.size()))
        .forEach(it -> facts.describe(it, "").ifPresent(leads::add));
    writer.ifPresent(it -> preferWriter(it, leads));
    return leads.stream().limit(MAX_LINES).toList();
  }

  private List<Lead> describe(List<Starts.Origin> shown) {
    return shown.stream().flatMap(it -> facts.describe(it.visit(), it.remark()).stream()).toList();
  }

  /** The best line of each likely method that no origin is in, likeliest first. */
  private Stream<Visit> guesses() {
    List<Line> all =
        lines.values().stream()
            .filter(it -> !it.site.isEmpty() && !it.site.method.isGenerated())
            .sorted(Comparator.comparingDouble(Line::odds).reversed())
            .toList();
    double total = all.stream().mapToDouble(Line::odds).sum();
    Map<String, Double> shares =
        all.stream().collect(Collectors.toMap(Line::method, it -> it.odds() / total, Double::sum));
    Set<String> listed = new HashSet<>();
    origins.forEach(it -> listed.add(it.visit().step().site.method.sourceName));
    return all.stream()
        .filter(it -> shares.getOrDefault(it.method(), 0.0) >= MIN_SHARE)
        .filter(it -> it.visit != null && listed.add(it.method()))
        .sorted(Comparator.comparingDouble(it -> -shares.getOrDefault(it.method(), 0.0)))
        .flatMap(it -> Stream.ofNullable(it.visit));
  }

  /**
   * In a method that is listed, the line that matters is the one which fed the first line. For an
   * exception, that line matters wherever it is.
   */
  private void preferWriter(Visit writer, List<Lead> leads) {
    String method = UserCode.methodName(writer.step().site.place());
    Predicate<Lead> isSameMethod = it -> UserCode.methodName(it.place()).equals(method);
    facts
        .describe(writer, "")
        .filter(_ -> symptom.thrown != null || leads.stream().anyMatch(isSameMethod))
        .ifPresent(lead -> {
          leads.subList(1, leads.size()).removeIf(isSameMethod);
          leads.add(1, lead);
        });
  }
}
