package labkit.simulator.slicing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.simulator.hooks.StepHooks;
import labkit.simulator.slicing.Output.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Records the steps of one run. Its events carry dependences across the network. It needs no lock,
 * because only one simulated thread runs at a time.
 */
public final class Recorder implements StepHooks.Listener {

  /** What the recorder needs to know about the thread that is running. */
  public interface Threads {

    /** Null if no simulated thread is running. */
    @Nullable ThreadSteps running();

    /** {@link Caller#TESTER} for a client. */
    int server();

    long nowNanos();
  }

  /** Older steps forget what they depend on, which bounds the memory at about 100 MB. */
  private static final int MAX_STEPS = 400_000;

  private static final int MAX_OUTPUTS = 20_000;

  private static final class Rpc {

    final ThreadSteps caller;
    final Output request;
    @Nullable Step reply;

    Rpc(ThreadSteps caller, Output request) {
      this.caller = caller;
      this.request = request;
    }
  }

  final Program program;
  final Heap heap = new Heap();
  final Lambdas lambdas = new Lambdas();

  private final Threads threads;
  private final Ring<Step> steps = new Ring<>(MAX_STEPS);
  private final Ring<Output> outputs = new Ring<>(MAX_OUTPUTS);

  private final Map<Long, Rpc> inFlight = new HashMap<>();

  /** By server, its last step that handed something to the kit, other than an RPC. */
  private final Map<Integer, Step> lastHandOvers = new HashMap<>();

  /** By class name, the last step that created one; absent if several sites do. */
  private final Map<String, Optional<Step>> creations = new HashMap<>();

  private int stepCount;

  public Recorder(Program program, Threads threads) {
    this.program = program;
    this.threads = threads;
  }

  @Override
  public StepHooks.Frame enter(int number, @Nullable Object @Nullable [] captured) {
    ThreadSteps thread = threads.running();
    if (thread == null) {
      return StepHooks.Frame.UNRECORDED;
    }
    Step creator = captured == null ? null : lambdas.creatorOf(number, captured);
    return new Activation(this, thread, threads.server(), program.methods.get(number), creator);
  }

  @Override
  public StepHooks.Frame current() {
    ThreadSteps thread = threads.running();
    return thread == null || thread.top == null ? StepHooks.Frame.UNRECORDED : thread.top;
  }

  Step newStep(Site site, int thread, int server) {
    Step step = new Step(stepCount++, site, thread, server, threads.nowNanos());
    Step evicted = steps.add(step);
    if (evicted != null) {
      evicted.forgetPast();
    }
    return step;
  }

  void onCreated(Class<?> type, Step step) {
    Optional<Step> earlier = creations.get(type.getName());
    boolean isOnlySite =
        earlier == null || (earlier.isPresent() && earlier.get().site.equals(step.site));
    creations.put(type.getName(), isOnlySite ? Optional.of(step) : Optional.empty());
  }

  /** For an object that was decoded: a step at the only site that creates its kind, if any. */
  @Nullable Step originOfCopy(Class<?> type) {
    return creations.getOrDefault(type.getName(), Optional.empty()).orElse(null);
  }

  void onForeignCall(Step step, ForeignCall call) {
    Variable channel = call.channel();
    if (channel != null
        && channel.kind() == Variable.Kind.INTERFACE
        && !channel.name().equals("ClientEnd")) {
      outputs.add(new Output(Kind.CALL, channel.name(), step, Caller.TESTER));
      if (!channel.name().equals("Persister")) {
        lastHandOvers.put(step.server, step);
      }
    }
  }

  void onReturnFromSolution(Step step) {
    ThreadSteps thread = threads.running();
    if (thread != null && thread.request == null && step.site.returnsValue) {
      outputs.add(new Output(Kind.RESULT, step.site.method.name, step, Caller.TESTER));
    }
  }

  /**
   * Call this on the thread that records the event.
   *
   * @return the step that caused the event, if the solution did
   */
  public Optional<Anchor> onEvent(Event event) {
    ThreadSteps thread = threads.running();
    if (thread == null) {
      return Optional.empty();
    }
    Step step = thread.position().orElse(thread.latest);
    switch (event) {
      case Event.Sent sent when step != null -> {
        Output request = new Output(Kind.REQUEST, sent.method(), step, sent.to());
        outputs.add(request);
        inFlight.put(sent.rpc(), new Rpc(thread, request));
      }
      case Event.Delivered delivered -> {
        Rpc rpc = inFlight.get(delivered.rpc());
        thread.request = rpc == null ? null : rpc.request.step();
      }
      case Event.Answered answered when step != null -> {
        Rpc rpc = inFlight.get(answered.rpc());
        if (rpc != null) {
          outputs.add(new Output(Kind.REPLY, rpc.request.name(), step, rpc.request.step().server));
          rpc.reply = step;
        } else { // the test's own request, or a duplicate
          outputs.add(new Output(Kind.REPLY, step.site.method.name, step, Caller.TESTER));
        }
      }
      case Event.Arrived arrived -> {
        Rpc rpc = inFlight.remove(arrived.rpc());
        if (rpc != null) {
          rpc.caller.reply = rpc.reply;
        }
      }
      case Event.Lost lost -> inFlight.remove(lost.rpc());
      default -> {}
    }
    Step cause =
        switch (event) {
          case Event.Delivered _ -> thread.request;
          case Event.Applied _, Event.SnapshotApplied _ -> lastHandOvers.get(event.bufferId());
          default -> step;
        };
    return Optional.ofNullable(cause).map(Anchor::new);
  }

  /** The steps and outputs up to a moment, as far as they are still kept. */
  public Recording snapshot(long endNanos) {
    return new Recording(
        program,
        steps.toList().stream().takeWhile(step -> step.nanos <= endNanos).toList(),
        outputs.toList().stream().filter(output -> output.step().nanos <= endNanos).toList(),
        endNanos);
  }

  /** The newest elements of a sequence. */
  private static final class Ring<T> {

    private final int capacity;
    private final List<T> elements = new ArrayList<>();
    private int oldest;

    Ring(int capacity) {
      this.capacity = capacity;
    }

    /** Returns the element that has made room, if one had to. */
    @Nullable T add(T element) {
      if (elements.size() < capacity) {
        elements.add(element);
        return null;
      }
      T evicted = elements.set(oldest, element);
      oldest = (oldest + 1) % capacity;
      return evicted;
    }

    List<T> toList() {
      List<T> all = new ArrayList<>(elements.subList(oldest, elements.size()));
      all.addAll(elements.subList(0, oldest));
      return all;
    }
  }
}
