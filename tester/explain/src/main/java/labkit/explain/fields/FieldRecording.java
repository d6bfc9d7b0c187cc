package labkit.explain.fields;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import labkit.events.EventHooks;
import labkit.events.FieldHistory;
import labkit.simulator.Inspection;
import labkit.simulator.hooks.ChangeHooks;
import org.jspecify.annotations.Nullable;

/** Adds the hooks that record fields to the solution's classes, under {@code FIELD=}. */
public final class FieldRecording {

  private static final String DIVERGED =
      "the run went differently when it was repeated to record fields; use -twice to find out why";

  private static final List<String> NOTES = new CopyOnWriteArrayList<>();
  private static volatile @Nullable FieldSelection selection;

  private static volatile UnaryOperator<byte[]> probes = UnaryOperator.identity();

  private FieldRecording() {}

  /** Lets the kit's own checks add hooks after all others, where they cannot affect a report. */
  public static void setProbes(UnaryOperator<byte[]> instrumenter) {
    probes = instrumenter;
  }

  /** Call this before any of the solution's classes is loaded. */
  public static void enable(FieldSelection fields) {
    selection = fields;
    Inspection.setInstrumenter(FieldRecording::instrument);
  }

  /**
   * Returns what happens to the selected fields in a run.
   *
   * @param replay repeats the run, and returns whether it went the same way as before
   */
  public static FieldHistory record(BooleanSupplier replay) {
    FieldRecorder recorder = new FieldRecorder(Objects.requireNonNull(selection), NOTES);
    EventHooks.setObserver(recorder::onEvent);
    ChangeHooks.setChangeListener(recorder);
    try {
      return replay.getAsBoolean() ? recorder.history() : FieldHistory.empty(List.of(DIVERGED));
    } finally {
      ChangeHooks.setChangeListener(null);
      EventHooks.setObserver(null);
    }
  }

  /** Rewrites a class for simulation, and then adds the recorder's hooks, if any. */
  public static byte[] instrument(
      String name, byte[] original, ClassLoader loader, UnaryOperator<byte[]> rewriter) {
    byte[] rewritten = rewriter.apply(original);
    FieldSelection fields = selection;
    if (fields == null || !fields.solution.contains(name)) {
      return rewritten;
    }
    try {
      return probes.apply(ChangeInstrumenter.instrument(rewritten, loader, fields));
    } catch (IllegalArgumentException e) { // a method would exceed the JVM's size limit
      NOTES.add(
          "changes made by %s are missing or misplaced, because it cannot be instrumented: %s"
              .formatted(name.replace('/', '.'), e.getMessage()));
      return rewritten;
    }
  }
}
