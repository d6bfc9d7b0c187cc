package labkit.cluster.internal;

import static labkit.events.ContractEvent.NONE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.RecordValue;
import labkit.messages.CommandReader;
import labkit.simulator.hooks.ContractHooks;
import labkit.simulator.hooks.ContractMethod;
import org.jspecify.annotations.Nullable;
import raft.StartResult;
import rsm.RsmPeer;
import rsm.SubmitResult;

/**
 * Records the calls between the layers of one simulated server, as {@link ContractEvent}s.
 *
 * <p>It follows a request from submit() into a command, and from a command to doOp(), by the
 * identity of the request object. If a solution copies or encodes its requests, those links stay
 * unknown.
 *
 * <p>Threading: needs no lock, because the simulator never preempts the kit's code.
 */
final class ContractRecorder {

  /** How far a service may lag behind Raft. Lab 3's service never calls doOp() at all. */
  private static final int MAX_UNEXECUTED = 1000;

  private static final int MAX_STARTS = 100;

  /**
   * A call in progress.
   *
   * @param number a submit()'s call number, Raft's snapshot index, or the last executed index
   */
  private record Call(long thread, ContractMethod method, int number, @Nullable Object argument) {}

  private record Entry(int index, Object command) {
    boolean holds(@Nullable Object request) {
      return CommandReader.partsOf(command).test(request);
    }
  }

  /** An index that start() returned for a submit() call's request. */
  private record Start(@Nullable Object request, int index, int term) {}

  private final int server;
  private final EventLog events;
  private final Deque<Start> recentStarts = new ArrayDeque<>();
  private final List<Call> calls = new ArrayList<>();
  private final Deque<Entry> unexecuted = new ArrayDeque<>();
  private @Nullable Entry lastExecuted;
  private int submitCount;
  private boolean hasStateMachine;

  // The service's latest snapshot, and the last entry that it had executed by then.
  private @Nullable Object snapshot;
  private int snapshotExecutedIndex = NONE;

  /** The thread that has taken that snapshot, until the next doOp() or Raft's snapshot(). */
  private long snapshotThread = NONE;

  ContractRecorder(int server, EventLog events) {
    this.server = server;
    this.events = events;
    installObserver(events);
  }

  private static void installObserver(EventLog events) {
    ContractHooks.observer = events.diagnosis().hasListener() ? new Dispatcher() : null;
  }

  boolean isOn() {
    return events.diagnosis().hasListener() && events.isOn() && events.retainsCommands();
  }

  /** Passes each call to the recorder of the calling thread's server. */
  private static final class Dispatcher implements ContractHooks.Observer {

    @Override
    public void onCall(ContractMethod method, int index, @Nullable Object argument) {
      current().ifPresent(it -> it.onCall(method, index, argument));
    }

    @Override
    public void onReturn(ContractMethod method, @Nullable Object result) {
      current().ifPresent(it -> it.onReturn(method, result));
    }

    private static Optional<ContractRecorder> current() {
      return Ownership.currentOwner() instanceof SimulatedInstance instance
              && !instance.isGone()
              && instance.contracts.isOn()
          ? Optional.of(instance.contracts)
          : Optional.empty();
    }
  }

  void onApplied(int index, Object command) {
    unexecuted.add(new Entry(index, command));
    if (unexecuted.size() > MAX_UNEXECUTED) {
      unexecuted.removeFirst();
    }
  }

  /** The index that Raft's snapshot() was given, if this save is part of that call. */
  int indexOfSnapshotBeingSaved(int bytes) {
    for (Call call : calls) {
      if (call.method == ContractMethod.RAFT_SNAPSHOT
          && (call.thread == currentThread() || sizeOf(call.argument) == bytes)) {
        return call.number;
      }
    }
    return Event.Saved.NO_SNAPSHOT_INDEX;
  }

  @SuppressWarnings("ReferenceEquality") // equal bytes may be the state at another index
  private void onCall(ContractMethod method, int index, @Nullable Object argument) {
    int number = index;
    switch (method) {
      case SUBMIT -> {
        if (isDelegatedSubmit()) {
          return; // its return ends the call that it belongs to
        }
        submitCount++;
        OptionalInt operation =
            events.diagnosis().subjects().currentOperation(Caller.server(server));
        number = RecordValue.numberOf(argument).orElse(operation.orElse(submitCount));
        events.add(new ContractEvent.SubmitCalled(server, number, argument));
      }
      case RAFT_SNAPSHOT -> {
        if (hasStateMachine) { // Lab 3's service records its own calls
          // Rsm may wrap the service's bytes in its own.
          boolean isLatest = argument == snapshot || snapshotThread == currentThread();
          snapshotThread = NONE;
          int executed = isLatest ? snapshotExecutedIndex : NONE;
          events.add(new ContractEvent.SnapshotCalled(server, index, sizeOf(argument), executed));
        }
      }
      case RESTORE -> {
        lastExecuted = null;
        events.add(new ContractEvent.Restored(server, sizeOf(argument)));
      }
      case SERVICE_SNAPSHOT -> number = lastExecuted == null ? NONE : lastExecuted.index;
      case DO_OP -> {
        hasStateMachine = true;
        snapshotThread = NONE;
      }
      case START -> {}
    }
    // An earlier call that is still open has thrown, or merely delegates to this one.
    removeOwnCall(method);
    calls.add(new Call(currentThread(), method, number, argument));
  }

  /**
   * Whether another RsmPeer is only passing a request on, perhaps as a copy. An open call alone
   * does not prove it, because that call may have thrown.
   */
  private boolean isDelegatedSubmit() {
    long thread = currentThread();
    return calls.stream().anyMatch(it -> it.thread == thread && it.method == ContractMethod.SUBMIT)
        && StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(ContractRecorder::isSubmit).count())
            > 1;
  }

  private static boolean isSubmit(StackWalker.StackFrame frame) {
    return frame.getMethodName().equals("submit")
        && RsmPeer.class.isAssignableFrom(frame.getDeclaringClass());
  }

  private void onReturn(ContractMethod method, @Nullable Object result) {
    Call call = removeOwnCall(method);
    if (call == null) {
      return;
    }
    if (method == ContractMethod.DO_OP) {
      events.add(
          new ContractEvent.Executed(server, markExecuted(call.argument), call.argument, result));
    } else if (method == ContractMethod.SERVICE_SNAPSHOT) {
      snapshot = result;
      snapshotThread = currentThread();
      snapshotExecutedIndex = call.number;
    } else if (submitCount > 0 && result instanceof StartResult started) {
      int index = started.isLeader() ? started.index() : NONE;
      Optional<Call> submit = submitOf(call.argument);
      int number = submit.map(Call::number).orElse(NONE);
      events.add(new ContractEvent.StartReturned(server, number, index, started.term()));
      submit
          .filter(_ -> started.isLeader())
          .ifPresent(it -> remember(new Start(it.argument, index, started.term())));
    } else if (method == ContractMethod.SUBMIT && result != null) {
      events.add(
          result instanceof SubmitResult.Done done
              ? new ContractEvent.SubmitDone(server, call.number, done.value())
              : new ContractEvent.SubmitRefused(
                  server, call.number, Thread.currentThread().isInterrupted()));
    }
  }

  private @Nullable Call removeOwnCall(ContractMethod method) {
    long thread = currentThread();
    for (int i = calls.size() - 1; i >= 0; i--) {
      if (calls.get(i).thread == thread && calls.get(i).method == method) {
        return calls.remove(i);
      }
    }
    return null;
  }

  private void remember(Start start) {
    recentStarts.add(start);
    if (recentStarts.size() > MAX_STARTS) {
      recentStarts.removeFirst();
    }
  }

  /** Names an older submit() call that start() gave the same index as this request's. */
  Optional<String> describeIndexReuse(Object request) {
    String text = CommandReader.describe(request);
    return recentStarts.reversed().stream()
        .filter(own -> CommandReader.describe(own.request).equals(text))
        .findFirst()
        .flatMap(own ->
            recentStarts.reversed().stream()
                .filter(older -> older.index == own.index && older.term < own.term)
                .findFirst())
        .map(older ->
            "an older submit(%s) had the same index, %d, in term %d"
                .formatted(CommandReader.describe(older.request), older.index, older.term));
  }

  /** The submit() call whose request is in the command, if there is exactly one. */
  private Optional<Call> submitOf(@Nullable Object command) {
    Predicate<@Nullable Object> isPart = CommandReader.partsOf(command);
    List<Call> submits =
        calls.stream()
            .filter(it -> it.method == ContractMethod.SUBMIT && isPart.test(it.argument))
            .toList();
    return submits.size() == 1 ? Optional.of(submits.getFirst()) : Optional.empty();
  }

  /** Returns the index of the entry that holds the request. An entry may hold a whole batch. */
  private int markExecuted(@Nullable Object request) {
    Entry batch = lastExecuted;
    if (batch != null
        && batch.holds(request)
        && unexecuted.stream().noneMatch(it -> it.holds(request))) {
      return batch.index;
    }
    while (!unexecuted.isEmpty()) {
      Entry entry = unexecuted.removeFirst();
      if (entry.holds(request)) {
        lastExecuted = entry;
        return entry.index;
      }
    }
    return NONE;
  }

  private static int sizeOf(@Nullable Object bytes) {
    return bytes instanceof byte[] array ? array.length : 0;
  }

  private static long currentThread() {
    return Thread.currentThread().threadId();
  }
}
