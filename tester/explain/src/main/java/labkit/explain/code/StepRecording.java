package labkit.explain.code;

import java.lang.instrument.UnmodifiableClassException;
import java.util.function.BiConsumer;
import labkit.events.EventHooks;
import labkit.events.EventLog;
import labkit.events.RecordedEvent;
import labkit.simulator.Inspection;
import labkit.simulator.hooks.StepHooks;

/** Gives the solution's classes their hooks for one run, so that no other run pays for them. */
final class StepRecording {

  private StepRecording() {}

  /**
   * Returns false, without a run, if a class cannot be instrumented. Fields can be recorded without
   * an oversized class, but steps cannot.
   */
  static boolean tryRun(
      Program program,
      StepHooks.Listener listener,
      BiConsumer<EventLog, RecordedEvent> observer,
      Runnable replay) {
    Inspection.Instrumenter usual = Inspection.instrumenter();
    Inspection.setInstrumenter((name, original, loader, rewriter) ->
        usual.instrument(name, original, loader, it -> program.instrument(name, it, rewriter)));
    try {
      if (!tryRetransform(program)
          || !(program.oversizedClasses.isEmpty() || program.isForFields())) {
        return false;
      }
      EventHooks.setObserver(observer);
      StepHooks.setStepListener(listener);
      replay.run();
      return true;
    } finally {
      StepHooks.setStepListener(null);
      EventHooks.setObserver(null);
      Inspection.setInstrumenter(usual);
      boolean _ = tryRetransform(program); // hooks that remain do nothing without a listener
    }
  }

  private static boolean tryRetransform(Program solution) {
    try {
      Inspection.retransform(solution::contains);
      return true;
    } catch (UnmodifiableClassException
        | UnsupportedOperationException
        | LinkageError
        | InternalError _) {
      return false;
    }
  }
}
