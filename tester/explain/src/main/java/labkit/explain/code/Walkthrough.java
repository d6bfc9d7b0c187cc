package labkit.explain.code;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.explain.code.StartingPlaces.Start;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import labkit.simulator.fields.SolutionOutline;
import labkit.timeline.CodeTrace;
import labkit.timeline.CodeTrace.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Records the Code view of a run that has passed. With no failure to start from, it offers a few
 * steps for each line of the script: where a client's call was answered and returned, and where the
 * rarest code ran.
 */
public final class Walkthrough {
  private static final int MAX_STARTS_PER_LINE = 3;
  private static final int MAX_STARTS_WITHOUT_SCRIPT = 12;

  /** A line of the script, the number of the first step after it began, and what returned. */
  private record Stage(String text, int firstStep, List<Step> returns) {}

  private final Recorder recorder;
  private final List<Stage> stages = new ArrayList<>(List.of(new Stage("", 0, new ArrayList<>())));
  private final Set<Long> clientRpcs = new HashSet<>();

  // Where handlers answered clients: by RPC until the reply arrives, and then by client.
  private final Map<Long, Step> replies = new HashMap<>();
  private final Map<Integer, Step> lastReplies = new HashMap<>();

  private long lastEventNanos;

  private Walkthrough(Recorder recorder) {
    this.recorder = recorder;
  }

  /**
   * Repeats the run. The result takes a while, and is empty if the code could not be recorded.
   *
   * @param classes the internal names of the classes whose source the user has
   * @param cpuLimit if the rerun takes longer, the record ends early
   */
  public static Supplier<Optional<CodeTrace>> record(
      List<String> classes, long endNanos, Duration cpuLimit, Runnable replay) {
    Program program = new Program(new SolutionOutline(classes), Program.Detail.STEPS_AND_VALUES);
    Walkthrough tour = new Walkthrough(new Recorder(program, endNanos));
    Inspection.setCpuLimit(cpuLimit);
    try {
      return StepRecording.tryRun(program, tour.recorder, (_, entry) -> tour.onEvent(entry), replay)
              && tour.recorder.valueError().isEmpty()
          ? tour::trace
          : Optional::empty;
    } finally {
      Inspection.setCpuLimit(null);
    }
  }

  private void onEvent(RecordedEvent entry) {
    if (!Simulation.isRunning()) {
      return;
    }
    lastEventNanos = entry.nanos();
    Optional<Step> cause = recorder.onEvent(entry.event());
    switch (entry.event()) {
      case Event.ScriptLine line ->
          stages.add(new Stage(line.text(), recorder.stepCount(), new ArrayList<>()));
      case Event.Sent sent when sent.from().server().isEmpty() -> clientRpcs.add(sent.rpc());
      case Event.Answered answered when clientRpcs.remove(answered.rpc()) ->
          cause.ifPresent(it -> replies.put(answered.rpc(), it));
      case Event.Lost lost -> addReturn(replies.remove(lost.rpc()));
      case Event.Arrived arrived ->
          Optional.ofNullable(replies.remove(arrived.rpc()))
              .ifPresent(it -> lastReplies.put(arrived.caller().number(), it));
      case Event.Returned _ ->
          cause.ifPresent(it -> {
            addReturn(lastReplies.remove(it.client));
            addReturn(it);
          });
      default -> {}
    }
  }

  private void addReturn(@Nullable Step step) {
    if (step != null && stages.size() > 1) {
      stages.getLast().returns.add(step);
    }
  }

  private Optional<CodeTrace> trace() {
    Recording recording = recorder.snapshot(lastEventNanos);
    List<Start> starts = new ArrayList<>();
    int limit = stages.size() > 1 ? MAX_STARTS_PER_LINE : MAX_STARTS_WITHOUT_SCRIPT;
    List<String> lines = new ArrayList<>(); // a line that runs no code joins the next one
    for (int i = stages.size() > 1 ? 1 : 0; i < stages.size(); i++) {
      Stage stage = stages.get(i);
      lines.add(stage.text);
      int end = i + 1 < stages.size() ? stages.get(i + 1).firstStep : Integer.MAX_VALUE;
      List<Step> chosen = new ArrayList<>(stage.returns.stream().limit(2L * limit).toList());
      rarestOfEachMethod(recording.between(stage.firstStep, end)).stream()
          .filter(it -> chosen.stream().noneMatch(other -> other.call.equals(it.call)))
          .limit(limit)
          .forEachOrdered(chosen::add);
      chosen.sort(Comparator.comparingInt(it -> it.number));
      for (Step step : chosen) {
        starts.add(new Start(Reason.STAGE, step, String.join("\n", lines)));
        lines.clear();
      }
    }
    return CodeTraces.of(recording, starts);
  }

  /** The rarest first. A line that changes something says more than one that only looks. */
  private static List<Step> rarestOfEachMethod(List<Step> steps) {
    Comparator<Step> byInterest =
        Comparator.comparingInt(
                (Step it) -> it.site.count * (it.changes().findAny().isEmpty() ? 2 : 1))
            .thenComparingInt(it -> it.number);
    Map<String, Step> rarest = new HashMap<>();
    for (Step step : steps) {
      Site site = step.site;
      boolean isDecision =
          site.isBranch() || step.position > 0 || step.changes().findAny().isPresent();
      boolean isSetup = site.method.isConstructor() && (step.server < 0 || step.call.self == null);
      if (isDecision && !isSetup && !site.isEmpty() && !site.method.isGenerated()) {
        rarest.merge(site.method.sourceName, step, (a, b) -> byInterest.compare(a, b) <= 0 ? a : b);
      }
    }
    return rarest.values().stream().sorted(byInterest).toList();
  }
}
