package labkit.explain.code;

import java.lang.classfile.Opcode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a {@link Site}, with the earlier steps that it depends on. If a call in the
 * middle of a site provides a newer value, another step continues it.
 */
final class Step {

  /** A call on a monitor, or on another object through which threads communicate. */
  record ChannelCall(Heap.Shadow channel, String method) {
    boolean isSignal() {
      return method.startsWith("notify") || method.startsWith("signal");
    }
  }

  /** What the steps of one call of a method share. */
  static final class Call {
    final Step first;
    Step last;
    boolean hasReturned;

    /** How often its server had been restarted. */
    int incarnation;

    /** The ID of the request, if the method is its handler. */
    long handledRpc = NO_RPC;

    /** For a lambda, the step that has captured its values. */
    @Nullable Step creator;

    /** Null if it is that of its caller, or unknown. */
    Errands.@Nullable Errand errand;

    /** The server or clerk that it, or its nearest caller, is a method of. */
    @Nullable ObjectHistory self;

    Call(Step first) {
      this.first = first;
      last = first;
    }
  }

  static final long NO_RPC = -1;

  private static final int MAX_SOURCE_DISTANCE = 6;

  /** Constructors and restores run rarely, but their values are in use until the run ends. */
  private static final int MAX_RUNS_WITH_LASTING_VALUES = 100;

  /** Its position in the run. */
  final int number;

  final Site site;
  final int thread;

  /** {@link labkit.events.Caller#TESTER} for a client. */
  final int server;

  /** The client whose operation it is part of, if any. */
  int client = ThreadSteps.NO_CLIENT;

  final long nanos;

  /** The branch that let it run, if any did. */
  @Nullable Step guard;

  /** The call that it is part of, or what sent the request or created the lambda. */
  @Nullable Step caller;

  /** Those that it depends on through a local variable, a result or its expression's first part. */
  List<Step> inputs = List.of();

  @Nullable ChannelCall lastCall;

  /** How it continued, if it is the last step of its site. */
  Site.@Nullable Edge exit;

  // Its place in its call, and its values.
  Call call;
  int position;
  @Nullable Step previous;
  @Nullable Step next;
  @Nullable Value lastValue;
  long sentRpc = NO_RPC;
  boolean isForgotten;

  /** Whether it records only its writes, because it will probably be forgotten. */
  boolean isSkimmed;

  Step(int number, Site site, int thread, int server, long nanos) {
    this.number = number;
    this.site = site;
    this.thread = thread;
    this.server = server;
    this.nanos = nanos;
    call = new Call(this);
  }

  /** Makes this the next step of another step's call. */
  void follow(Step before) {
    call = before.call;
    call.last = this;
    position = before.position + 1;
    previous = before;
    before.next = before.isForgotten ? null : this;
  }

  /** A step of the server whose code this is, even if the test's own thread has called it. */
  Step home() {
    return server < 0 && call.self != null && call.self.ownersStep != null
        ? call.self.ownersStep
        : this;
  }

  /** The step that it continues, if other steps have interrupted its site; else itself. */
  Step firstPart() {
    return previous != null && previous.exit == null && previous.site.equals(site)
        ? previous
        : this;
  }

  /** Whether its call has just jumped backward. */
  boolean startsIteration() {
    return previous != null && previous.exit != null && site.index <= previous.site.index;
  }

  /** Whether an exception or a crash has ended it, or its thread is still at it. */
  boolean isUnfinished() {
    return next == null
        ? !call.hasReturned && equals(call.last)
        : exit == null && !next.site.equals(site);
  }

  boolean isOnSameLineAndCall(Step other) {
    return call.equals(other.call) && site.isOnLineOf(other.site);
  }

  /** Oldest first. */
  List<Value> values() {
    List<Value> all = new ArrayList<>();
    for (Value value = lastValue; value != null; value = value.previous) {
      all.add(value);
    }
    return all.reversed();
  }

  void addInput(Step source) {
    if (source.number < number) {
      inputs = inputs.isEmpty() ? new ArrayList<>(2) : inputs;
      inputs.add(source);
    }
  }

  /** Whether it throws, or returns something that depends on no variable. */
  boolean isConstantOutcome() {
    return site.code.getLast().opcode() == Opcode.ATHROW
        || (site.returnsValue
            && inputs.isEmpty()
            && values().stream().noneMatch(it -> it.expression.isVariable()));
  }

  /** Its values that it has read from a {@link Cell}. */
  Stream<Value> reads() {
    return values().stream().filter(it -> it.cell != null && !it.isChange);
  }

  Stream<Cell> cellsRead() {
    return reads().flatMap(it -> Stream.ofNullable(it.cell));
  }

  Stream<Value> changes() {
    return values().stream().filter(it -> it.isChange);
  }

  /** This step, and then each that the link leads to from the one before. */
  Stream<Step> chain(Function<Step, @Nullable Step> link) {
    return Stream.iterate(Optional.of(this), Optional::isPresent, it -> it.map(link))
        .flatMap(Optional::stream);
  }

  /** This step, and those whose values have reached it through a few locals and results. */
  Stream<Step> withSources() {
    return withSources(MAX_SOURCE_DISTANCE);
  }

  private Stream<Step> withSources(int distance) {
    return Stream.concat(
        Stream.of(this),
        inputs.reversed().stream()
            .distinct()
            .filter(_ -> distance > 0)
            .flatMap(it -> it.withSources(it.thread == thread ? distance - 1 : 0)));
  }

  /** This step, and then each that is waiting for it on the same thread. */
  Stream<Step> callers() {
    return chain(it -> it.caller).takeWhile(it -> it.thread == thread);
  }

  /** Whether it is in the body of a state machine's doOp(), rather than in a helper. */
  boolean isInDoOp() {
    return site.method.name.equals("doOp");
  }

  /** The call with which its thread entered the solution. */
  Call outermostCall() {
    Step outer = this;
    while (outer.caller != null && outer.caller.thread == thread) {
      outer = outer.caller;
    }
    return outer.call;
  }

  /** Whether it does the work of such a call, which may have handed it to another thread. */
  boolean worksFor(Predicate<Call> isWanted) {
    return chain(it -> it.caller)
        .anyMatch(it ->
            isWanted.test(it.call)
                || (it.call.creator != null && isWanted.test(it.call.creator.outermostCall())));
  }

  /** The call in the solution that this step's method is running for, on the same thread. */
  Optional<Step> directCaller() {
    for (Step outer = caller; outer != null && outer.thread == thread; outer = outer.caller) {
      if (!outer.site.method.isGenerated()
          && !outer.site.method.sourceName.equals(site.method.sourceName)) {
        return Optional.of(outer);
      }
    }
    return Optional.empty();
  }

  /** Lets the steps before it be garbage collected. It can still be a cell's latest write. */
  void forgetPast() {
    guard = null;
    caller = null;
    inputs = List.of();
    call.creator = null;
    previous = null;
    next = null;
    isForgotten = true;
    if (site.count > MAX_RUNS_WITH_LASTING_VALUES) {
      values().forEach(Value::forgetPast);
    }
  }

  /** Overridden because all identity hashes are 1 in this JVM. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return number;
  }
}
