package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/** The state of a thread in the detector: its own time, and what it knows of other threads. */
public final class ThreadState {

  private static final int SLOT_SHIFT = 32;

  /** The run is above the slot, so that accesses of earlier runs are recognized. */
  private static final int RUN_SHIFT = 52;

  private static final int SLOT_MASK = (1 << (RUN_SHIFT - SLOT_SHIFT)) - 1;

  /** Kept by the simulation. */
  final HeldLocks held;

  final RaceDetector detector;
  private final long run;
  private final int slot;
  private int time;

  /** Run, slot and time in one number, by which accesses are compared. */
  long epoch;

  private int[] known = VectorClock.NOTHING;

  /** What the dead thread knew that had this slot before: this one continues its count. */
  private final int[] inherited;

  /** Whether it has learned or accessed anything since its last release. */
  private boolean hasNews;

  private boolean isDead;
  private @Nullable SyncObject interrupts;

  /** Above zero: its synchronization makes no edges. */
  int ignoringEdges;

  /** Above zero: it runs a static initializer, whose accesses cannot race. */
  int initializing;

  /** Whether it is in an optimistic read of a StampedLock. */
  boolean isOptimistic;

  /** The concurrent map whose method it is calling, and the key of that call. */
  @Nullable Object map;

  @Nullable Object mapKey;

  ThreadState(RaceDetector detector, HeldLocks held) {
    this.detector = detector;
    run = (long) detector.run << RUN_SHIFT; // without the highest bits, which differ only rarely
    this.held = held;
    ThreadState predecessor = detector.predecessor();
    slot = predecessor == null ? detector.slots++ : predecessor.slot;
    time = predecessor == null ? 1 : predecessor.time + 1;
    inherited = predecessor == null ? VectorClock.NOTHING : predecessor.known;
    epoch = epoch();
    forgetAll();
  }

  private long epoch() {
    return run | (long) slot << SLOT_SHIFT | time;
  }

  private static int slotOf(long epoch) {
    return (int) (epoch >>> SLOT_SHIFT) & SLOT_MASK;
  }

  /** Whether an access at that epoch happened before what this thread does now. */
  boolean knows(long otherEpoch) {
    int otherSlot = slotOf(otherEpoch);
    return otherSlot == slot || VectorClock.at(known, otherSlot) >= (int) otherEpoch;
  }

  /** Whether the epoch is that of another thread's access. */
  boolean isOther(long otherEpoch) {
    return otherEpoch != 0 && slotOf(otherEpoch) != slot;
  }

  /** Its access at this place, which happens now. */
  Access access(Access.Kind kind, int site) {
    return Access.of(kind, site, held.context());
  }

  /** It accesses a variable, so its next release has something new to tell. */
  void accesses(Object variable, int site) {
    hasNews = true;
    detector.stacks.accessed(variable, this, site);
  }

  /**
   * It is about to use a variable. If it holds no lock and another thread has used the variable,
   * others may run first. Otherwise an access right beside a locked section would nearly always be
   * ordered by that lock, and its race would be missed.
   */
  void mayYieldBefore(VariableState variable) {
    if (ignoringEdges == 0 && held.isEmpty() && variable.isShared(this)) {
      Hooks.active().mayYieldBeforeSharedAccess();
    }
  }

  // ---- edges

  void release(SyncObject sync) {
    if (sync.isFresh() || knowsAllOf(sync)) {
      sync.times = known;
      sync.slot = slot;
      sync.time = toldTime();
    } else {
      int[] all = VectorClock.joined(sync.times, sync.times, sync.slot, sync.time);
      sync.times = VectorClock.joined(all, known, slot, toldTime());
      sync.slot = SyncObject.OF_MANY;
    }
    tick();
  }

  /** The time up to which other threads know this one after a release now. */
  private int toldTime() {
    return hasNews ? time : time - 1;
  }

  private void tick() {
    if (hasNews) {
      hasNews = false;
      time++;
      epoch = epoch();
    }
  }

  void acquire(SyncObject sync) {
    if (!knowsAllOf(sync)) {
      known = VectorClock.joined(known, sync.times, sync.slot, sync.time);
      hasNews = true;
    }
  }

  /** Whether there is nothing to learn, as far as can be told without comparing all times. */
  @SuppressWarnings("ReferenceEquality") // the same array: nothing to learn
  private boolean knowsAllOf(SyncObject sync) {
    return sync.slot >= 0
        ? sync.slot == slot || VectorClock.at(known, sync.slot) >= sync.time
        : sync.times == known;
  }

  /** Learns all that another thread knows and has done. */
  void learn(ThreadState other) {
    int until = other.toldTime();
    if (VectorClock.at(known, other.slot) < until) {
      known = VectorClock.joined(known, other.known, other.slot, until);
      hasNews = true;
    }
  }

  /** It starts another one. */
  void forks(ThreadState child) {
    child.learn(this);
    tick();
  }

  /** Forgets what it has learned from other threads. */
  void forgetAll() {
    known = inherited;
    hasNews = true;
  }

  SyncObject interrupts() {
    if (interrupts == null) {
      interrupts = new SyncObject();
    }
    return interrupts;
  }

  /** It has seen that it was interrupted. */
  void seesInterrupt() {
    if (interrupts != null) {
      acquire(interrupts);
    }
  }

  boolean isDead() {
    return isDead;
  }

  void dies() {
    if (!isDead) {
      isDead = true;
      detector.dead.addLast(this);
    }
  }
}
