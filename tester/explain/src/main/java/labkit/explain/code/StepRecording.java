package labkit.explain.code;

import java.lang.instrument.UnmodifiableClassException;
import java.util.function.UnaryOperator;
import labkit.explain.fields.FieldRecording;
import labkit.simulator.Inspection;
import org.jspecify.annotations.Nullable;

/**
 * Gives the solution's classes the hooks that record steps, for one run. A passing run has none.
 */
final class StepRecording {

  private static volatile @Nullable Program program;
  private static volatile boolean hasFailed;

  private StepRecording() {}

  /** Returns false, without running the code, if a class cannot be instrumented. */
  static boolean withHooks(Program solution, Runnable code) {
    program = solution;
    hasFailed = false;
    Inspection.setInstrumenter((name, original, loader, rewriter) ->
        FieldRecording.instrument(name, original, loader, it -> instrument(name, it, rewriter)));
    try {
      if (tryRetransform(solution) && !hasFailed) {
        code.run();
        return true;
      }
      return false;
    } finally {
      program = null;
      boolean _ = tryRetransform(solution); // hooks that remain do nothing without a listener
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

  /** Adds the hooks, if any, and then rewrites the class for simulation. */
  private static byte[] instrument(String name, byte[] original, UnaryOperator<byte[]> rewriter) {
    Program solution = program;
    if (solution != null && solution.contains(name)) {
      try {
        return rewriter.apply(solution.instrument(original));
      } catch (IllegalArgumentException _) { // a method would exceed the JVM's size limit
        hasFailed = true;
      }
    }
    return rewriter.apply(original);
  }
}
