package labkit.events;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The events of one test, during and after its run. {@link KeptEvents} says which of them can be
 * read afterwards.
 *
 * <p>Adding an event is cheap; interpreting the events is left to others.
 *
 * <p>Threading: any thread.
 */
public final class EventLog {

  /** Rings that belong to no server. */
  static final int TEST = -1;

  static final int CLIENTS_MESSAGES = -2;

  private static final int MAX_WARNINGS = 50;

  private static volatile @Nullable Supplier<EventListener> listeners;

  private final LongSupplier clock;
  private final Traces traces;
  private final @Nullable EventListener listener;
  private final AtomicLong next = new AtomicLong();
  private final AtomicLong moves = new AtomicLong();
  final KeptEvents kept = new KeptEvents();
  private final BestExplanation best = new BestExplanation();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final AtomicReference<WorkDone> work = new AtomicReference<>(WorkDone.NONE);
  private volatile @Nullable String whyUnsuited;
  private volatile String script = "";
  private volatile @Nullable Alarm alarm;
  private volatile boolean isOn;
  private volatile boolean holdsCommands = true;

  /** Creates a log for later reading. The clock tells nanoseconds since the start of the test. */
  public EventLog(LongSupplier clock) {
    this(clock, Traces.KEPT, null);
  }

  public EventLog(LongSupplier clock, Traces traces) {
    this(clock, traces, traces == Traces.KEPT || traces == Traces.WATCHED ? listeners : null);
  }

  private EventLog(LongSupplier clock, Traces traces, @Nullable Supplier<EventListener> maker) {
    this.clock = clock;
    this.traces = traces;
    listener = maker == null ? null : maker.get();
    isOn = traces != Traces.NONE;
  }

  /** Gives a new listener to each log that is created from now on. */
  public static void watchWith(Supplier<EventListener> maker) {
    listeners = maker;
  }

  /** Whether a listener sees each event as it happens. */
  public boolean isWatched() {
    return listener != null;
  }

  /** Whether the events can be read after the run. */
  public boolean isKept() {
    return traces == Traces.KEPT || traces == Traces.SKETCHED;
  }

  /** All that the listener has found: sure violations first, then suspicions. */
  public List<Violation> violations() {
    return listener == null ? List.of() : listener.violations();
  }

  /** Those that can explain the failure of the test, the best one first. */
  public List<Violation> explanation() {
    return best.of(violations());
  }

  /** The failure shows this harm. */
  public void shows(Harm harm) {
    best.shows(harm);
  }

  /** Whether the failure is known to show this harm. */
  public boolean isShowing(Harm harm) {
    return best.isShown(harm);
  }

  /** The failure says which threads keep the others waiting. */
  public void namesThreads() {
    best.namesThreads();
  }

  /**
   * The test also passes for servers that save nothing, since that is a later part of the lab. So
   * what a server has lost in a restart does not explain a failure.
   */
  public void needsNoDisk() {
    best.needsNoDisk();
  }

  /**
   * Without an event at this time, the test passes. So an earlier suspicion does not explain it.
   */
  public void needs(long nanos) {
    best.needs(nanos);
  }

  /** Which client waits for what, if the listener knows one that has waited for long. */
  public Optional<String> whoWaits() {
    return listener == null ? Optional.empty() : listener.whoWaits();
  }

  /** What is to be done when the listener finds something. */
  private record Alarm(Predicate<Violation> which, Runnable action) {}

  /**
   * Runs an action as soon as the listener finds such a violation, on the thread that caused it.
   */
  public void atNext(Predicate<Violation> which, Runnable action) {
    alarm = new Alarm(which, action);
  }

  private void soundAlarm(EventListener found) {
    Alarm set = alarm;
    if (set != null && found.latest().stream().anyMatch(set.which)) {
      alarm = null;
      set.action.run();
    }
  }

  /** Stops recording: later events are ignored. */
  public void turnOff() {
    isOn = false;
    if (listener != null) {
      listener.end();
    }
  }

  /** From now on keeps only the texts of commands, because the test measures memory. */
  public void holdNoCommands() {
    holdsCommands = false;
  }

  /** What an event may hold of a command. */
  public Object heldOf(Object command) {
    return holdsCommands ? command : "%s".formatted(command);
  }

  public void warn(String what) {
    if (warnings.size() < MAX_WARNINGS) {
      warnings.add(what);
    }
  }

  /** The first warnings, in the order in which they were recorded. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /** The test can tell nothing about this solution: it has neither passed nor failed. */
  public void doesNotApply(String why) {
    whyUnsuited = why;
  }

  public Optional<String> whyItDoesNotApply() {
    return Optional.ofNullable(whyUnsuited);
  }

  /** Records the source of the script that the run plays, whose comments become captions. */
  public void setScript(String source) {
    script = source;
  }

  /** The source of the run's script; empty if it has none. */
  public String script() {
    return script;
  }

  /** Adds the work of a part of the test that has passed. */
  public void add(WorkDone ofPart) {
    work.accumulateAndGet(ofPart, WorkDone::plus);
  }

  /** The total work of all parts that have passed. */
  public WorkDone work() {
    return work.get();
  }

  /** Adds the last event and stops recording. */
  public void end(Event last) {
    if (isOn) {
      isOn = false; // first, so that no other thread adds an event after the last one
      put(last, null);
      if (listener != null) {
        listener.end();
      }
    }
  }

  public boolean isOn() {
    return isOn;
  }

  /** Whether any server has events; without them there is nothing to show. */
  public boolean hasServers() {
    return kept.hasServers();
  }

  public long nowNanos() {
    return clock.getAsLong();
  }

  public void add(Event event) {
    if (isOn) {
      put(event, event.isOfCode() ? here() : null);
    }
  }

  /** Adds an event that happens now but was caused by code at the given position. */
  public void add(Event event, @Nullable CodePosition position) {
    if (isOn) {
      put(event, position);
    }
  }

  /**
   * The calling thread's position in the student's code; null if it runs none, or if positions are
   * not kept.
   */
  public @Nullable CodePosition here() {
    return isOn && traces == Traces.KEPT ? CodePosition.here() : null;
  }

  private void put(Event event, @Nullable CodePosition position) {
    if (event.isMove()) {
      moves.incrementAndGet();
    }
    RecordedEvent entry =
        new RecordedEvent(next.getAndIncrement(), clock.getAsLong(), event, position);
    if (listener != null) {
      listener.take(entry);
      soundAlarm(listener);
    }
    if (isKept()) {
      kept.add(entry, listener == null ? List.of() : listener.latest());
    }
  }

  /** The number of events that were progress; see {@link Event#isMove}. */
  public long moves() {
    return moves.get();
  }

  /** All events that were not dropped, in the order in which they happened. */
  public List<RecordedEvent> entries() {
    return kept.entries(listener == null ? List.of() : listener.lasting());
  }

  /**
   * What is missing at the beginning of a server's ring, or of {@link #TEST} or {@link
   * #CLIENTS_MESSAGES}.
   */
  public record Gap(int lane, long dropped, long keptFromNanos) {}

  /** What has been dropped from each ring. */
  public List<Gap> gaps() {
    return kept.gaps();
  }
}
