package labkit.events;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import labkit.events.Subject.Call;
import org.jspecify.annotations.Nullable;

/**
 * Works out the {@link Subject} of a run's failure. It needs no events, so a sweep and a replay
 * agree. Thread-safe.
 */
public final class SubjectTracker {

  /** How long a test may take to check a result. */
  private static final long MAX_CHECK_NANOS = 1_000_000;

  /** A younger call is not what a test has given up waiting for. */
  private static final long MIN_HANG_NANOS = 1_000_000_000;

  private record Pending(Call call, Thread thread) {}

  private record Return(Call call, Thread thread, long nanos) {}

  private record Suspicion(Act act, Optional<Integer> actor, long nanos) {}

  private final LongSupplier clock;
  private final Map<Integer, Pending> pending = new ConcurrentHashMap<>();
  private final Map<Caller, Call> latest = new ConcurrentHashMap<>();
  private final Map<Integer, Integer> restarts = new ConcurrentHashMap<>();
  private final AtomicReference<Subject> blamed = new AtomicReference<>(Subject.NONE);
  private volatile @Nullable Return lastReturn;
  private volatile Subject subject = Subject.NONE;
  private volatile @Nullable Suspicion suspicion;
  private volatile Optional<Act> blamedAct = Optional.empty();
  private volatile Optional<Act> act = Optional.empty();

  SubjectTracker(LongSupplier clock) {
    this.clock = clock;
  }

  public void onStarted(int server) {
    restarts.merge(server, 0, (count, _) -> count + 1);
  }

  public Call onCalled(Caller receiver, String method, int operation) {
    Call call = new Call(receiver, method, operation, clock.getAsLong());
    latest.put(receiver, call);
    if (operation != Call.NO_OPERATION) {
      pending.put(operation, new Pending(call, Thread.currentThread()));
    }
    return call;
  }

  /** The operation that this thread is making on a receiver, if the test has recorded one. */
  public OptionalInt currentOperation(Caller receiver) {
    return pending.values().stream()
        .filter(it -> it.thread.equals(Thread.currentThread()))
        .filter(it -> it.call.receiver().equals(receiver))
        .mapToInt(it -> it.call.operation())
        .max();
  }

  /** Adds the latest call to a client's clerk or controller, which need not have returned. */
  public Subject withLatestCall(int client, Subject subject) {
    Call call = latest.get(Caller.client(client));
    return call == null ? subject : subject.with(call);
  }

  /** A check that fails right afterward, on this thread, is taken to be about the call's result. */
  public void onReturned(Call call) {
    pending.remove(call.operation());
    lastReturn = new Return(call, Thread.currentThread(), clock.getAsLong());
  }

  public void onReturned(int operation) {
    Optional.ofNullable(pending.get(operation)).map(Pending::call).ifPresent(this::onReturned);
  }

  /** Says what a check that is about to fail is about. Only the first call counts. */
  public void blame(Subject what) {
    blamed.compareAndSet(Subject.NONE, what);
  }

  /** The same, for a check that also knows what the solution has done, or failed to do. */
  public void blame(Subject what, Act done) {
    blame(what);
    blamedAct = Optional.of(done).filter(it -> it != Act.NONE);
  }

  /** Says what the solution has done, should the check that is in progress fail. */
  public void suspect(Act act) {
    suspicion = new Suspicion(act, Optional.empty(), clock.getAsLong());
  }

  /** The same, if the check knows which server has done it. */
  public void suspect(Act act, int server) {
    suspicion = new Suspicion(act, Optional.of(server), clock.getAsLong());
  }

  /** What the check that failed the run had found the solution to have done, if it said so. */
  public Optional<Act> act() {
    return act;
  }

  /** What a check has named, without anything that is only inferred. */
  Subject blamed() {
    return blamed.get();
  }

  /** Call this on the thread that fails the test, which belongs to the server if there is one. */
  void onFailure(Optional<Integer> failingServer, @Nullable Harm harm) {
    Optional<Suspicion> recent =
        Optional.ofNullable(suspicion).filter(it -> clock.getAsLong() - it.nanos < MAX_CHECK_NANOS);
    act = blamedAct.or(() -> recent.map(Suspicion::act));
    Subject known = blamed();
    if (known.equals(Subject.NONE) && failingServer.isEmpty()) {
      known = justReturned().or(() -> hanging(harm)).map(Subject::of).orElse(known);
    }
    Optional<Integer> server = known.call().flatMap(it -> it.receiver().server());
    List<Integer> servers =
        known.servers().isEmpty()
            ? recent.flatMap(Suspicion::actor).or(() -> server).or(() -> failingServer).stream()
                .toList()
            : known.servers();
    subject =
        new Subject(
            known.call(),
            known.party().or(() -> server.or(() -> failingServer).map(Caller::server)),
            servers,
            servers.isEmpty() ? 0 : restarts.getOrDefault(servers.getFirst(), 0),
            known.indexes(),
            known.keys());
  }

  private Optional<Call> justReturned() {
    return Optional.ofNullable(lastReturn)
        .filter(it -> it.thread.equals(Thread.currentThread()))
        .filter(it -> clock.getAsLong() - it.nanos < MAX_CHECK_NANOS)
        .map(Return::call);
  }

  private Optional<Call> hanging(@Nullable Harm harm) {
    return pending.values().stream()
        .map(Pending::call)
        .filter(_ -> harm == null || harm == Harm.PROGRESS)
        .filter(it -> clock.getAsLong() - it.nanos() >= MIN_HANG_NANOS)
        .min(Comparator.comparingLong(Call::nanos).thenComparingInt(Call::operation));
  }

  /** {@link Subject#NONE} unless the run has failed. */
  public Subject subject() {
    return subject;
  }
}
