package labkit.simulator.hooks;

import org.jspecify.annotations.Nullable;

/**
 * Called by rewritten code where it uses a field. Each field that is not final has a {@link
 * VariableState} beside it, which is created on first use. It is null if the object is null; then
 * the access itself throws.
 */
public final class FieldHooks {

  /**
   * Whether some code uses VarHandles or updaters, which can access a plain field as a volatile
   * one. A handle does not tell its field, so all volatile accesses to one object then count as
   * accesses to one variable.
   */
  private static boolean areVolatileByObject;

  /** Takes the place of the object for static fields. */
  private static final Object STATIC = new Object();

  private FieldHooks() {}

  /** Called when a class is rewritten that uses such handles. */
  public static void handlesAreUsed() {
    areVolatileByObject = true;
  }

  /** Before a read. */
  public static void readField(@Nullable VariableState variable, int site) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && variable != null && !variable.isReadIn(thread.epoch)) {
      thread.mayYieldBefore(variable);
      variable.read(thread, site, null, -1);
    }
  }

  /** Before a write. */
  public static void writeField(@Nullable VariableState variable, int site) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && variable != null && !variable.isOnlyWrittenIn(thread.epoch)) {
      thread.mayYieldBefore(variable);
      variable.write(thread, site, null, -1);
    }
  }

  /**
   * After a read of a volatile field: before it, another thread could still write.
   *
   * @param object whose field it is; null if it is static
   */
  public static void volatileRead(@Nullable VariableState variable, @Nullable Object object) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && variable != null && thread.ignoringEdges == 0) {
      thread.acquire(variable.sync(thread));
      if (areVolatileByObject) {
        handleReads(object);
      }
    }
  }

  /** Before a write of a volatile field. */
  public static void volatileWrite(@Nullable VariableState variable, @Nullable Object object) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && variable != null && thread.ignoringEdges == 0) {
      thread.release(variable.sync(thread));
      if (areVolatileByObject) {
        handleWrites(object);
      }
    }
  }

  /** After a VarHandle has read a field of the object; null if the field is static. */
  public static void handleReads(@Nullable Object object) {
    HappensBeforeHooks.acquire(object == null ? STATIC : object);
  }

  /** Before a VarHandle writes a field of the object. */
  public static void handleWrites(@Nullable Object object) {
    HappensBeforeHooks.release(object == null ? STATIC : object);
  }

  /** Before a VarHandle reads and writes a field at once. */
  public static void handleReadsAndWrites(@Nullable Object object) {
    HappensBeforeHooks.both(object == null ? STATIC : object);
  }

  /** A value is stored in a field, after which it is named unless it has a name. */
  public static void nameAfterField(@Nullable Object value, String field) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && value != null) {
      ObjectNames.give(thread.detector.objects, value, field);
    }
  }

  // ---- old values

  /** Before a write of a plain field: keeps the value that it still has. */
  public static void keepOldValue(@Nullable Object old, @Nullable VariableState variable) {
    ThreadState thread = RaceDetector.running;
    if (thread != null && variable != null) {
      variable.keep(thread, old);
    }
  }

  /**
   * After a read of a plain field: the value that the code under test gets. If the last write does
   * not happen before the read, Java allows the read to find the value before it (JLS 17.4.5). This
   * shows the effects of reading a field without a lock.
   */
  public static @Nullable Object mayFindOldValue(
      @Nullable Object value, @Nullable VariableState variable) {
    ThreadState thread = RaceDetector.running;
    return thread != null && variable != null && variable.findsOld(thread) ? variable.old() : value;
  }
}
