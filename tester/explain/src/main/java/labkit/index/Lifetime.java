package labkit.index;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.ContractEvent;
import labkit.events.ContractEvent.StartReturned;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import org.jspecify.annotations.Nullable;

/** A server from a start to the next stop, or a group from its addition to its removal. */
public final class Lifetime {

  /** One submit() call, with its events from {@link ContractEvent.SubmitCalled} on. */
  public record Submit(List<RecordedEvent> steps) {

    public RecordedEvent called() {
      return steps.getFirst();
    }

    /** What Raft's start() last returned for its command. */
    public Optional<StartReturned> start() {
      return steps.reversed().stream()
          .map(RecordedEvent::event)
          .filter(StartReturned.class::isInstance)
          .map(StartReturned.class::cast)
          .findFirst();
    }

    /** The index of its entry; negative if it has none. */
    public int index() {
      return start().map(StartReturned::index).orElse(ContractEvent.NONE);
    }

    /** Whether it has returned WrongLeader. */
    public boolean isRefused() {
      return steps.getLast().event() instanceof ContractEvent.SubmitRefused;
    }

    /** The number of its return event; MAX_VALUE while it is pending. */
    public long endNumber() {
      boolean hasReturned =
          isRefused() || steps.getLast().event() instanceof ContractEvent.SubmitDone;
      return hasReturned ? steps.getLast().number() : Long.MAX_VALUE;
    }
  }

  /** The server's ID, or the group's number. */
  public final int id;

  final long firstEventNumber;
  @Nullable RecordedEvent start;
  @Nullable RecordedEvent restore;
  @Nullable RecordedEvent end;
  boolean isRestart;
  boolean isShutdown;

  private final List<Submit> submits = new ArrayList<>();
  private final Map<Integer, Submit> pendingSubmits = new LinkedHashMap<>(); // by call

  Lifetime(int id, long firstEventNumber) {
    this.id = id;
    this.firstEventNumber = firstEventNumber;
  }

  /** Empty if the event log has evicted it. */
  public Optional<RecordedEvent> start() {
    return Optional.ofNullable(start);
  }

  /** The {@link Event.StateRestored}, if the server found persisted state. */
  public Optional<RecordedEvent> restore() {
    return Optional.ofNullable(restore);
  }

  public Optional<RecordedEvent> end() {
    return Optional.ofNullable(end);
  }

  public boolean isRunning() {
    return start != null && end == null;
  }

  /** Whether the server had run before, since its group was added. */
  public boolean isRestart() {
    return isRestart;
  }

  /** Whether the test stopped the server with kill(), which is recorded like a crash. */
  public boolean isShutdown() {
    return isShutdown;
  }

  /** The server's submit() calls, in order. Empty in a live index. */
  public List<Submit> submits() {
    return List.copyOf(submits);
  }

  public List<Submit> pendingSubmits() {
    return List.copyOf(pendingSubmits.values());
  }

  public boolean isSubmitPending(int call) {
    return pendingSubmits.containsKey(call);
  }

  void add(RecordedEvent entry, ContractEvent.OfSubmit step, boolean keepsHistory) {
    if (step instanceof ContractEvent.SubmitCalled) {
      Submit submit = new Submit(new ArrayList<>(List.of(entry)));
      pendingSubmits.put(step.call(), submit);
      if (keepsHistory) {
        submits.add(submit);
      }
    } else if (pendingSubmits.containsKey(step.call())) {
      Submit submit = pendingSubmits.get(step.call());
      submit.steps.add(entry);
      if (submit.endNumber() == entry.number()) {
        pendingSubmits.remove(step.call());
      }
    }
  }
}
