package labkit.explain.code;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import labkit.simulator.hooks.StepHooks;
import org.jspecify.annotations.Nullable;

/**
 * Records the steps of one run. Its events carry dependences across the network. It needs no lock,
 * because only one simulated thread runs at a time.
 */
final class Recorder implements StepHooks.Listener {

  /** Older steps forget what they depend on, which bounds the memory at about 100 MB. */
  static final int MAX_STEPS = 400_000;

  /** A rarer line's values cost little, and are the likeliest to matter. */
  private static final int MIN_RUNS_TO_SKIM = 2000;

  private static final class Rpc {

    final ThreadSteps caller;
    final Step request;
    @Nullable Step reply;

    Rpc(ThreadSteps caller, Step request) {
      this.caller = caller;
      this.request = request;
    }
  }

  final Program program;
  final RecentState state;
  final Heap heap;

  final ValueStore values;
  final Errands errands = new Errands();
  final WriteChecks<Step> writes = new WriteChecks<>();

  /** A ring buffer, once it is full. */
  private final List<Step> steps = new ArrayList<>();

  private final Map<Long, Rpc> inFlight = new HashMap<>();

  /** By server, its last step that sent something on the apply channel. */
  private final Map<Integer, Step> lastHandOvers = new HashMap<>();

  private final Map<Integer, Integer> incarnations = new HashMap<>();

  /** The snapshot will be taken no earlier than this. */
  private final long symptomNanos;

  private int stepCount;

  /** Stands for a getter that code outside the solution has called. */
  private final StepHooks.Frame calledByTest =
      new StepHooks.Frame() {
        @Override
        public void read(@Nullable Object owner, int number) {
          ThreadSteps thread = ThreadSteps.running();
          if (thread != null && !state.isOver) {
            Variable field = program.variables.get(number);
            Contents contents = values.findContents(owner, Caller.TESTER);
            Value write = contents == null ? null : contents.parts.get(field.name());
            thread.getter = new ThreadSteps.Getter(field, write, Simulation.nanosSinceStart());
          }
        }
      };

  Recorder(Program program, long symptomNanos) {
    this.symptomNanos = symptomNanos;
    this.program = program;
    state = new RecentState(program);
    heap = state.heap;
    values = new ValueStore(state);
  }

  @Override
  public StepHooks.Frame enter(int number, @Nullable Object[] arguments) {
    ThreadSteps thread = ThreadSteps.running();
    Method method = program.methods.get(number);
    if (thread == null
        || (thread.top == null ? method.isObjectMethod() : thread.top.isInKitCall(method))) {
      return StepHooks.Frame.UNRECORDED;
    }
    Step creator =
        method.capturedCount == Method.NOT_A_LAMBDA
            ? null
            : values.lambdas.creatorOf(number, arguments);
    int server = Inspection.runningThread().server().orElse(Caller.TESTER);
    return new Activation(this, thread, server, method, creator);
  }

  @Override
  public StepHooks.Frame current() {
    ThreadSteps thread = ThreadSteps.running();
    if (thread == null) {
      return StepHooks.Frame.UNRECORDED;
    }
    return thread.top == null ? calledByTest : thread.top;
  }

  /** What has cut the recording of values short, if anything. */
  Optional<Throwable> valueError() {
    return Optional.ofNullable(state.error);
  }

  Step newStep(Site site, int thread, int server) {
    state.now = stepCount;
    Step step = new Step(stepCount++, site, thread, server, Simulation.nanosSinceStart());

    if (steps.size() < MAX_STEPS) {
      steps.add(step);
    } else {
      Step oldest = steps.set(step.number % MAX_STEPS, step);
      oldest.forgetPast();
      step.isSkimmed =
          site.count > MIN_RUNS_TO_SKIM
              && symptomNanos - step.nanos > 2 * (step.nanos - oldest.nanos);
    }
    return step;
  }

  int stepCount() {
    return stepCount;
  }

  int incarnationOf(int server) {
    return incarnations.getOrDefault(server, 0);
  }

  void onForeignCall(Step step, ForeignCall call) {
    Variable channel = call.channel();
    if (channel != null && channel.name().equals("ApplyChannel") && call.name().equals("send")) {
      lastHandOvers.put(step.server, step);
    }
  }

  /**
   * Call this on the thread that records the event.
   *
   * @return the step that caused the event, if the solution did
   */
  Optional<Step> onEvent(Event event) {
    ThreadSteps thread = ThreadSteps.running();
    if (thread == null) {
      return Optional.empty();
    }
    errands.onEvent(event, thread);
    Step step = thread.position().orElse(thread.latest);
    switch (event) {
      case Event.Called called -> thread.client = called.client();
      case Event.Returned _ -> thread.client = ThreadSteps.NO_CLIENT;
      case Event.Sent sent when step != null -> {
        inFlight.put(sent.rpc(), new Rpc(thread, step));
        step.sentRpc = thread.top == null ? step.sentRpc : sent.rpc();
      }
      case Event.Delivered delivered -> {
        Rpc rpc = inFlight.get(delivered.rpc());
        thread.request = rpc == null ? null : rpc.request;
        thread.requestId = delivered.rpc();
      }
      case Event.Answered answered when step != null -> {
        Rpc rpc = inFlight.get(answered.rpc());
        if (rpc != null) { // else it is the test's own request, or a duplicate
          rpc.reply = step;
        }
      }
      case Event.Arrived arrived -> {
        Rpc rpc = inFlight.remove(arrived.rpc());
        if (rpc != null) {
          rpc.caller.reply = rpc.reply;
        }
      }
      case Event.Started(int server) -> incarnations.merge(server, 0, (count, _) -> count + 1);
      case Event.Lost lost -> inFlight.remove(lost.rpc());
      default -> {}
    }
    Step cause =
        switch (event) {
          case Event.Delivered _ -> thread.request;
          case Event.Applied _, Event.SnapshotApplied _ -> lastHandOvers.get(event.bufferId());
          case Event.Threw _, Event.PeriodicTaskFailed _ -> thread.thrower().orElse(null);
          default -> step;
        };
    return Optional.ofNullable(cause);
  }

  /** The steps up to a moment, as far as they are still kept. */
  Recording snapshot(long endNanos) {
    state.isOver = true;
    List<Step> kept = new ArrayList<>(steps);
    Collections.rotate(kept, -stepCount);
    return new Recording(
        program,
        state.previews,
        kept.stream().takeWhile(step -> step.nanos <= endNanos).toList(),
        endNanos);
  }
}
