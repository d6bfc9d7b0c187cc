package labkit.explain.code;

import static labkit.timeline.CodeTrace.ABSENT;
import static labkit.timeline.CodeTrace.OMITTED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.OneLine;
import labkit.explain.code.LockOrigins.LockWait;
import labkit.explain.code.StartingPlaces.Start;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Role;
import labkit.usercode.SolutionSource;
import org.jspecify.annotations.Nullable;

/** Converts an {@link Excerpt} of a recording to the {@link CodeTrace} that a timeline shows. */
public final class CodeTraces {

  private static final int MAX_TEXT_LENGTH = 300;

  private final Recording recording;
  private final Excerpt excerpt;
  private final List<Step> steps;
  private final StateExport states;
  private final Waits waits;
  private final Map<Step, Integer> stepIndexes = new HashMap<>();

  private CodeTraces(Recording recording, List<Start> starts, List<Step> waiting) {
    this.recording = recording;
    waits = new Waits(recording.program());
    excerpt = new Excerpt(recording, starts.stream().map(Start::step).toList(), waiting, waits);
    steps = excerpt.steps();
    states = new StateExport(recording, steps);
    steps.forEach(step -> stepIndexes.put(step, stepIndexes.size()));
  }

  /** Empty if none of the solution's code has run. Call this once for a recording. */
  static Optional<CodeTrace> of(
      Recording recording, Symptom symptom, List<Lead> suspects, boolean isSameRun) {
    if (recording.steps().isEmpty()) {
      return Optional.empty();
    }
    List<Step> waiting = symptom.blockedThreads().toList();
    List<Start> starts = StartingPlaces.of(recording, symptom, suspects);
    return Optional.of(
        new CodeTraces(recording, starts, waiting)
            .build(starts, waiting, symptom.lockWaits, isSameRun));
  }

  /** The trace of a run that has passed; empty if there is no place to start. */
  static Optional<CodeTrace> of(Recording recording, List<Start> starts) {
    return starts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new CodeTraces(recording, starts, List.of())
                .build(starts, List.of(), List.of(), /* isSameRun= */ true));
  }

  private CodeTrace build(
      List<Start> starts, List<Step> waiting, List<LockWait> lockWaits, boolean isSameRun) {
    Program program = recording.program();
    Map<Step, Integer> callIndexes = new HashMap<>();
    List<CodeTrace.Call> calls = new ArrayList<>();
    List<CodeTrace.Step> rows = new ArrayList<>();
    for (Step step : steps.reversed()) { // a call's oldest steps may have forgotten their caller
      if (callIndexes.putIfAbsent(step.call.first, calls.size()) == null) {
        int caller = step.isForgotten ? OMITTED : indexOf(step.caller);
        calls.add(
            new CodeTrace.Call(
                step.home().server,
                step.client,
                step.home().call.incarnation,
                step.thread,
                caller,
                step.call.last.position + 1,
                step.call.hasReturned,
                states.include(step.call.self)));
      }
      int exit = step.next != null ? step.next.site.number : step.isForgotten ? OMITTED : ABSENT;
      rows.add(
          new CodeTrace.Step(
              step.site.number,
              callIndexes.getOrDefault(step.call.first, 0),
              step.position,
              step.nanos / 1000,
              exit));
    }
    Map<String, CodeTrace.SourceFile> files = filesRun();
    List<String> paths = List.copyOf(files.keySet());
    Map<String, List<String>> lines = new HashMap<>();
    files.forEach((path, file) -> lines.put(path, file.text().lines().toList()));
    return new CodeTrace(
        List.copyOf(files.values()),
        program.methods.stream()
            .map(it ->
                new CodeTrace.Method(
                    it.sourceName.replaceAll(".*/", ""),
                    paths.indexOf(it.path()),
                    it.name.startsWith("lambda$")))
            .toList(),
        program.sites.stream()
            .map(it -> convert(it, lines.getOrDefault(it.method.path(), List.of())))
            .toList(),
        program.variables.stream()
            .map(it -> it.isField() ? it.name() : "any " + it.name())
            .toList(),
        calls,
        rows.reversed(),
        values(),
        starts.stream()
            .filter(it -> indexOf(it.step()) >= 0)
            .map(it ->
                new CodeTrace.Start(
                    it.reason(),
                    indexOf(it.step()),
                    it.remark(),
                    it.wrong() == null ? ABSENT : it.wrong().index))
            .toList(),
        isSameRun ? rpcs() : List.of(),
        states.states(),
        waiting.stream().map(this::indexOf).filter(it -> it >= 0).toList(),
        lockWaits.stream()
            .filter(it -> indexOf(it.step()) >= 0)
            .map(it ->
                new CodeTrace.LockWait(
                    indexOf(it.step()), it.holder(), indexOf(it.taken()), indexOf(it.position())))
            .toList(),
        recording.steps().getFirst().number == 0 ? 0 : recording.steps().getFirst().nanos / 1000,
        recording.endNanos() / 1000,
        isSameRun);
  }

  private Map<String, CodeTrace.SourceFile> filesRun() {
    Map<String, CodeTrace.SourceFile> files = new TreeMap<>();
    for (Site site : steps.stream().map(it -> it.site).distinct().toList()) {
      files.computeIfAbsent(
          site.method.path(),
          path -> new CodeTrace.SourceFile(path, SolutionSource.fileOf(site.place()).orElse("")));
    }
    return files;
  }

  private CodeTrace.Site convert(Site site, List<String> source) {
    return new CodeTrace.Site(
        site.method.number,
        site.line,
        site.loopEnd(),
        site.guards.stream()
            .map(it -> new CodeTrace.Edge(it.from().number, it.to().number))
            .toList(),
        site.isEmpty(),
        0 < site.line && site.line <= source.size() && isSilent(site, source.get(site.line - 1)),
        site.callees.stream().map(it -> it.number).distinct().toList(),
        waits.endersOf(site).map(all -> all.stream().map(it -> it.number).toList()).orElse(null),
        excerpt.lastRunsOf(site).stream()
            .map(it -> new CodeTrace.LastRun(it.home().server, indexOf(it), it.nanos / 1000))
            .toList());
  }

  /** The jump that ends a block has the line of its brace, which a catch or an else may share. */
  private static boolean isSilent(Site site, String line) {
    List<Site> sites = site.method.sites;
    boolean endsLine =
        site.index + 1 == sites.size() || sites.get(site.index + 1).line != site.line;
    return site.isEmpty()
        && line.strip().startsWith("}")
        && !(endsLine && line.matches("[^/]*\\b(break|continue|return)\\b.*"));
  }

  private List<CodeTrace.Rpc> rpcs() {
    Map<Long, Integer> senders = new TreeMap<>();
    Map<Long, Integer> handlers = new HashMap<>();
    for (Step step : steps) {
      if (step.sentRpc != Step.NO_RPC) {
        senders.put(step.sentRpc, indexOf(step));
      }
      if (step.call.handledRpc != Step.NO_RPC) {
        senders.putIfAbsent(step.call.handledRpc, OMITTED);
        handlers.putIfAbsent(step.call.handledRpc, indexOf(step));
      }
    }
    return senders.entrySet().stream()
        .map(it ->
            new CodeTrace.Rpc(
                it.getKey(), it.getValue(), handlers.getOrDefault(it.getKey(), OMITTED)))
        .toList();
  }

  /** Those that a line shows, those in a field's history, and those that they came from. */
  private List<CodeTrace.Value> values() {
    List<Value> all = new ArrayList<>();
    for (Step step : steps) {
      step.values().stream()
          .filter(it -> it.isShown() || it.isChange)
          .forEach(it -> include(it, all));
    }
    List<CodeTrace.Value> converted = new ArrayList<>();
    while (converted.size() < all.size()) {
      converted.add(convert(all.get(converted.size()), all));
    }
    return converted;
  }

  private CodeTrace.Value convert(Value value, List<Value> all) {
    List<Value> chain = value.chain();
    Origin route = value.origin;
    for (int i = 0; i < chain.size() - 1; i++) {
      route = Collections.max(List.of(route, chain.get(i).origin));
    }
    String text = Previews.format(value.preview, value.type);
    return new CodeTrace.Value(
        indexOf(value.step),
        roleOf(value),
        nameOf(value),
        OneLine.withoutMiddle(text, MAX_TEXT_LENGTH),
        value.origin,
        include(value.from, all),
        include(chain.isEmpty() ? null : chain.getLast(), all),
        route,
        include(value.lastWrite, all),
        states.include(value.history),
        value.variable == null
            ? null
            : new CodeTrace.Access(
                value.variable.number(),
                value.owner,
                value.changes,
                value.isChange,
                excerpt.guardsOf(value).stream()
                    .map(this::indexOf)
                    .filter(it -> it >= 0)
                    .toList()));
  }

  /** A field's history says which element was written. */
  private static String nameOf(Value value) {
    Expression expression = value.expression;
    if (value.key == null) {
      return expression.text;
    }
    String container = expression.operands.getFirst().text;
    String key = OneLine.withoutMiddle(Previews.format(value.key), MAX_TEXT_LENGTH);
    return expression.isAssignment()
        ? container + "[" + key + "]"
        : container
            + "."
            + expression.name
            + "("
            + key
            + (expression.operands.size() > 2 ? ", …)" : ")");
  }

  private static Role roleOf(Value value) {
    if (!value.isShown() && value.expression.kind != Expression.Kind.PARAMETER) {
      return Role.LINK;
    }
    return switch (value.expression.kind) {
      case PARAMETER -> Role.ARGUMENT;
      case RETURN -> Role.RESULT;
      default -> value.expression.isAssignment() ? Role.WRITE : Role.READ;
    };
  }

  /** Returns its index. */
  private int include(@Nullable Value value, List<Value> all) {
    if (value != null && value.index == OMITTED && stepIndexes.containsKey(value.step)) {
      value.index = all.size();
      all.add(value);
    }
    return value == null ? ABSENT : value.index;
  }

  private int indexOf(@Nullable Step step) {
    return step == null ? ABSENT : stepIndexes.getOrDefault(step, OMITTED);
  }
}
