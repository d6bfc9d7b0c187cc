package labkit.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import labkit.engine.Outcome.Ending;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;
import labkit.workers.Worker;

/**
 * Decides whether a lost worker is the solution's fault. A simulated run is deterministic, so a
 * crash counts only if it recurs, and only if nothing about the machine explains it.
 *
 * @param control the class path of the reference solution, if the command has it
 * @param attempt makes one attempt at a run, in the slot
 */
record CrashPolicy(
    Machine machine,
    MemoryBudget memory,
    Optional<String> control,
    Slot slot,
    Function<RunRequest, Outcome> attempt) {

  /** Applies when a worker fails to start, or the system ends it. */
  private static final int MAX_RETRIES = 5;

  /** Returns an outcome that counts, or throws an {@link InconclusiveException}. */
  Outcome run(RunRequest request) {
    Outcome first = runDespiteMachine(request);
    if (!first.isCrash() || first.ending() == Ending.TOO_LONG) {
      return first; // a second attempt at an endless run would take as long
    }
    MachineWatch watch = new MachineWatch(machine);
    Outcome last = runDespiteMachine(request);
    if (last.isCrash() && !last.agreesWith(first)) {
      last = runDespiteMachine(request);
    }
    Optional<String> excuse =
        switch (last.ending()) {
          case REPORTED, NOT_DETERMINISTIC, TOO_LONG -> Optional.empty();
          case OUT_OF_MEMORY -> memory.describeReducedHeap();
          case UNRESPONSIVE -> watch.findProblem(Duration.ZERO).or(() -> runControl(request));
          case KILLED, REFUSED_MEMORY, DIED, NOT_STARTED -> runControl(request);
        };
    if (excuse.isPresent()) {
      throw new InconclusiveException(request.task().test(), excuse.get());
    }
    return last;
  }

  /** Repeats an attempt for as long as it ends before the solution can be to blame. */
  Outcome runDespiteMachine(RunRequest request) {
    for (int retries = 0; ; retries++) {
      Outcome outcome = attempt.apply(request);
      boolean hasStarted = outcome.ending() != Ending.NOT_STARTED;
      if (hasStarted && !wasEndedBySystem(outcome, memory)) {
        return outcome;
      }
      if (retries == MAX_RETRIES && hasStarted) {
        throw new InconclusiveException(
            request.task().test(),
            "the machine keeps killing the test process, "
                + machine.limits().explainKill(outcome.cpu()));
      }
      if (retries == MAX_RETRIES) {
        requireWorkingControl(request, outcome);
        return outcome;
      }
    }
  }

  /** Only the user's own code would not fake a lack of memory. */
  static boolean wasEndedBySystem(Outcome outcome, MemoryBudget memory) {
    return outcome.ending() == Ending.KILLED
        || (outcome.ending() == Ending.REFUSED_MEMORY && memory.isOwnCode());
  }

  /** A worker that never starts is the solution's fault only if the reference's does start. */
  private void requireWorkingControl(RunRequest request, Outcome notStarted) {
    if (control.isEmpty()) {
      throw new MachineException(notStarted.result().requireFailure().reason());
    }
    try {
      slot.ensureStarted(request.program().on(control.get()), Worker.Listener.NONE);
      slot.discard();
    } catch (Worker.NotStartedException e) {
      throw new MachineException(e);
    }
  }

  private Optional<String> runControl(RunRequest request) {
    if (control.isEmpty()) {
      return Optional.empty();
    }
    Outcome reference = runDespiteMachine(request.with(request.program().on(control.get())));
    slot.discard();
    return reference.ending() == Ending.REPORTED
        ? Optional.empty()
        : Optional.of(
            "this machine cannot run the reference solution either: "
                + reference.result().requireFailure().reason());
  }
}
