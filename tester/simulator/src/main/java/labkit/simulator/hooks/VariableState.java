package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * The last write of a variable and the reads since then: of a field, an element of an array, or the
 * structure of a collection. Most variables are read by one thread at a time; then one epoch is
 * enough for the reads, too.
 */
public final class VariableState {

  /** The run in which it was last used; in a later one its history begins anew. */
  private int run;

  private long write;
  private int writeSite;
  private @Nullable AccessContext writer;

  private long read;
  private int readSite;
  private @Nullable AccessContext reader;

  /** The reads, if some are concurrent. */
  private @Nullable ConcurrentAccesses reads;

  /** Its value before the last write, if that may still be found. */
  private @Nullable Object old;

  private boolean hasOld;

  /** Of a volatile field: the edge from writes to reads. */
  private @Nullable SyncObject sync;

  /** A new variable with the same history. */
  VariableState copy() {
    VariableState copy = new VariableState();
    copy.run = run;
    copy.write = write;
    copy.writeSite = writeSite;
    copy.writer = writer;
    copy.read = read;
    copy.readSite = readSite;
    copy.reader = reader;
    copy.reads = reads == null ? null : reads.copy();
    return copy;
  }

  private void beOfRun(ThreadState thread) {
    if (run != thread.detector.run) {
      run = thread.detector.run;
      write = 0;
      read = 0;
      writer = null;
      reader = null;
      reads = null;
      sync = null;
      old = null;
      hasOld = false;
    }
  }

  /** It is about to be written, and has had this value until now. */
  void keep(ThreadState thread, @Nullable Object value) {
    beOfRun(thread);
    old = value;
    hasOld = true;
  }

  /** Whether the running thread, which reads it, is to find the value before the last write. */
  boolean findsOld(ThreadState thread) {
    beOfRun(thread);
    return hasOld && isUnknown(write, thread) && (RandomHooks.randomLong() & 1) == 0;
  }

  @Nullable Object old() {
    return old;
  }

  /** Whether a read at this epoch can be skipped, since an access at the same epoch is recorded. */
  boolean isReadIn(long epoch) {
    return read == epoch || write == epoch;
  }

  boolean isOnlyWrittenIn(long epoch) {
    return write == epoch && read == 0 && reads == null;
  }

  /** The running thread reads or writes it. */
  void access(Access.Kind kind, ThreadState thread, int site, @Nullable Object owner, int index) {
    if (kind == Access.Kind.READ) {
      read(thread, site, owner, index);
    } else {
      write(thread, site, owner, index);
    }
  }

  /**
   * The running thread reads it.
   *
   * @param owner the array or the collection whose part it is; null: it is a field
   */
  void read(ThreadState thread, int site, @Nullable Object owner, int index) {
    beOfRun(thread);
    long epoch = thread.epoch;
    if (isReadIn(epoch) || thread.isOptimistic || thread.initializing > 0) {
      return;
    }
    if (reads != null && reads.contains(epoch)) {
      return;
    }
    thread.accesses(this, site);
    if (isUnknown(write, thread)) {
      thread.detector.found(this, lastWrite(), thread.access(Access.Kind.READ, site), owner, index);
    }
    noteRead(thread, site);
  }

  private void noteRead(ThreadState thread, int site) {
    if (reads != null) {
      reads.add(thread, thread.epoch, site, thread.held.context());
    } else if (read == 0 || thread.knows(read)) {
      read = thread.epoch;
      readSite = site;
      reader = thread.held.context();
    } else {
      reads = new ConcurrentAccesses();
      reads.add(thread, read, readSite, reader);
      reads.add(thread, thread.epoch, site, thread.held.context());
      read = 0;
      reader = null;
    }
  }

  /** The running thread writes it. */
  void write(ThreadState thread, int site, @Nullable Object owner, int index) {
    beOfRun(thread);
    long epoch = thread.epoch;
    if (isOnlyWrittenIn(epoch) || thread.initializing > 0) {
      return;
    }
    thread.accesses(this, site);
    if (isUnknown(write, thread) || isUnknown(read, thread) || reads != null) {
      compare(thread, thread.access(Access.Kind.WRITE, site), owner, index);
    }
    write = epoch;
    writeSite = site;
    writer = thread.held.context();
    read = 0;
    reader = null;
    reads = null;
  }

  private static boolean isUnknown(long epoch, ThreadState thread) {
    return epoch != 0 && !thread.knows(epoch);
  }

  /** Reports each earlier access that does not happen before this write. */
  private void compare(ThreadState thread, Access now, @Nullable Object owner, int index) {
    RaceDetector detector = thread.detector;
    if (isUnknown(write, thread)) {
      detector.found(this, lastWrite(), now, owner, index);
    }
    if (isUnknown(read, thread)) {
      detector.found(this, Access.of(Access.Kind.READ, readSite, reader), now, owner, index);
    }
    for (int i = 0; reads != null && i < reads.count(); i++) {
      if (!thread.knows(reads.epoch(i))) {
        detector.found(this, reads.access(Access.Kind.READ, i), now, owner, index);
      }
    }
  }

  private Access lastWrite() {
    return Access.of(Access.Kind.WRITE, writeSite, writer);
  }

  /** Whether another thread has used it in this run. */
  boolean isShared(ThreadState thread) {
    beOfRun(thread);
    return reads != null || thread.isOther(write) || thread.isOther(read);
  }

  /** The edge of a volatile field. */
  SyncObject sync(ThreadState thread) {
    beOfRun(thread);
    if (sync == null) {
      sync = new SyncObject();
    }
    return sync;
  }
}
