package labkit.simulator.slicing;

import java.util.List;

/** The end of a run, oldest first. */
public final class Recording {

  final Program program;
  final List<Step> steps;
  final List<Output> outputs;
  final long endNanos;

  Recording(Program program, List<Step> steps, List<Output> outputs, long endNanos) {
    this.program = program;
    this.steps = steps;
    this.outputs = outputs;
    this.endNanos = endNanos;
  }
}
