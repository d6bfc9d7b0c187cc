package labkit.explain.code;

import static labkit.timeline.CodeTrace.ABSENT;
import static labkit.timeline.CodeTrace.OMITTED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Origin;
import labkit.timeline.CodeTrace.Reason;
import labkit.timeline.CodeTrace.Role;
import labkit.usercode.SolutionSource;
import org.jspecify.annotations.Nullable;

/** Converts an {@link Excerpt} of a recording to the {@link CodeTrace} that a timeline shows. */
public final class CodeTraces {

  private static final int MAX_STARTS_PER_REASON = 4;
  private static final int MAX_TEXT_LENGTH = 300;

  private record Start(Reason reason, Step step, String remark) {}

  private final Recording recording;
  private final Excerpt excerpt;
  private final List<Step> steps;
  private final Map<Step, Integer> stepIndexes = new HashMap<>();

  private CodeTraces(Recording recording, List<Start> starts) {
    this.recording = recording;
    excerpt = new Excerpt(recording, starts.stream().map(Start::step).toList());
    steps = excerpt.steps();
    steps.forEach(step -> stepIndexes.put(step, stepIndexes.size()));
  }

  /** Empty if none of the solution's code has run. Call this once for a recording. */
  public static Optional<CodeTrace> of(
      Recording recording, Symptom symptom, Hints hints, List<Lead> suspects, boolean isSameRun) {
    if (recording.steps.isEmpty()) {
      return Optional.empty();
    }
    List<Start> starts = startsOf(recording, symptom, hints, suspects);
    return Optional.of(new CodeTraces(recording, starts).build(starts, isSameRun));
  }

  private static List<Start> startsOf(
      Recording recording, Symptom symptom, Hints hints, List<Lead> suspects) {
    Starts origins = new Starts(recording, symptom, hints);
    List<Start> starts = new ArrayList<>();
    add(starts, Reason.EXCEPTION, origins.thrower().stream());
    add(starts, Reason.FAILED_CALL, origins.decisionOfFailedCall().stream());
    add(starts, Reason.WRONG_EVENT, Stream.ofNullable(symptom.blamed));
    // A young thread is serving a request, whereas an old one may only be waiting for work.
    add(
        starts,
        Reason.STUCK_THREAD,
        Stream.concat(
            Stream.ofNullable(symptom.unwoken),
            symptom.stuckThreads.stream().sorted(Comparator.comparingInt(it -> -it.thread))));
    for (Lead lead : suspects) {
      lead.anchor()
          .map(it -> it.step)
          .or(() ->
              recording.steps.reversed().stream()
                  .filter(it -> Starts.isAt(it.site, lead.place()))
                  .findFirst())
          .ifPresent(step -> starts.add(new Start(Reason.SUSPECT, step, lead.fact())));
    }
    add(
        starts,
        Reason.LAST_MESSAGE,
        recording.lastMessages.stream()
            .map(Message::step)
            .filter(symptom::involves)
            .sorted(Comparator.comparingInt(it -> -it.number)));
    add(starts, Reason.WAITING_THREAD, symptom.otherThreads.stream().filter(symptom::involves));
    starts.removeIf(it -> it.step.number > recording.steps.getLast().number);
    if (starts.isEmpty()) {
      starts.add(new Start(Reason.LAST_STEP, recording.steps.getLast(), ""));
    }
    return starts;
  }

  /** Many threads may be at the same line, so each line counts once. */
  private static void add(List<Start> starts, Reason reason, Stream<Step> steps) {
    Set<Site> seen =
        starts.stream().map(it -> it.step.site).collect(Collectors.toCollection(HashSet::new));
    steps
        .filter(step -> seen.add(step.site))
        .limit(MAX_STARTS_PER_REASON)
        .forEach(step -> starts.add(new Start(reason, step, "")));
  }

  private CodeTrace build(List<Start> starts, boolean isSameRun) {
    Program program = recording.program;
    Map<Step, Integer> callIndexes = new HashMap<>();
    List<CodeTrace.Call> calls = new ArrayList<>();
    List<CodeTrace.Step> rows = new ArrayList<>();
    for (Step step : steps.reversed()) { // a call's oldest steps may have forgotten their caller
      if (callIndexes.putIfAbsent(step.call.first, calls.size()) == null) {
        int caller = step.isForgotten ? OMITTED : indexOf(step.caller);
        calls.add(
            new CodeTrace.Call(
                step.server,
                step.call.incarnation,
                step.thread,
                caller,
                step.call.last.position + 1,
                step.call.hasReturned));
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
    return new CodeTrace(
        List.copyOf(files.values()),
        program.methods.stream()
            .map(it ->
                new CodeTrace.Method(
                    it.sourceName.replaceAll(".*/", ""),
                    paths.indexOf(it.path()),
                    it.name.startsWith("lambda$")))
            .toList(),
        program.sites.stream().map(CodeTraces::convert).toList(),
        program.variables.stream()
            .map(it -> it.isField() ? it.name() : "any " + it.name())
            .toList(),
        calls,
        rows.reversed(),
        values(),
        starts.stream()
            .filter(it -> indexOf(it.step) >= 0)
            .map(it -> new CodeTrace.Start(it.reason, indexOf(it.step), it.remark))
            .toList(),
        isSameRun ? rpcs() : List.of(),
        recording.endNanos / 1000,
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

  private static CodeTrace.Site convert(Site site) {
    int loopEnd =
        site.method.sites.stream()
            .skip(site.index)
            .filter(later -> later.exits.stream().anyMatch(edge -> edge.to.equals(site)))
            .mapToInt(later -> later.number)
            .max()
            .orElse(ABSENT);
    return new CodeTrace.Site(
        site.method.number,
        site.line,
        loopEnd,
        site.guards.stream().map(it -> new CodeTrace.Edge(it.from.number, it.to.number)).toList(),
        site.isEmpty());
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
    Expression expression = value.expression;
    String text =
        Previews.format(
            value.preview, (value.isOperand ? expression.operands.getLast() : expression).type);
    return new CodeTrace.Value(
        indexOf(value.step),
        roleOf(value),
        nameOf(value),
        OneLine.withoutMiddle(text, MAX_TEXT_LENGTH),
        value.origin,
        include(value.from, all),
        include(chain.isEmpty() ? null : chain.getLast(), all),
        route,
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
    if (!value.isShown()) {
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
