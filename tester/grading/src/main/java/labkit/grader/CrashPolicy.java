package labkit.grader;

import java.time.Duration;
import java.util.Optional;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.Outcome;
import labkit.grader.sandbox.InconclusiveException;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;

/**
 * Decides whether a lost worker is the submission's fault. A simulated run is deterministic, so a
 * crash counts only if it recurs, and only if nothing about the machine explains it.
 *
 * @param controlClassPath the reference solution; empty in a handout
 */
@InvalidatesStoredRunsIfChanged
record CrashPolicy(Machine machine, MemoryBudget memory, Optional<String> controlClassPath) {

  /** Returns a run that counts, or throws an {@link InconclusiveException}. */
  StoredRun run(CachedWorker worker, RunRequest request) {
    StoredRun first = worker.run(request);
    if (first.outcome() != Outcome.CRASHED || worker.ending() == CachedWorker.Ending.TOO_LONG) {
      return first; // a second attempt at an endless run would take as long
    }
    MachineWatch watch = new MachineWatch(machine);
    StoredRun last = rerun(worker, request);
    if (last.outcome() == Outcome.CRASHED && !last.agreesWith(first)) {
      last = rerun(worker, request);
    }
    Optional<String> excuse =
        switch (worker.ending()) {
          case REPORTED, TOO_LONG -> Optional.empty();
          case OUT_OF_MEMORY -> describeReducedHeap();
          case DIED -> runControl(worker, request);
          case UNRESPONSIVE -> {
            Optional<String> problem = watch.findProblem(Duration.ZERO);
            yield problem.isPresent() ? problem : runControl(worker, request);
          }
        };
    if (excuse.isPresent()) {
      throw request.inconclusive(excuse.get());
    }
    return last;
  }

  private static StoredRun rerun(CachedWorker worker, RunRequest request) {
    worker.discard();
    return worker.run(request);
  }

  private Optional<String> describeReducedHeap() {
    int heapMb = memory.effectiveLimits().heapMb();
    return heapMb == memory.limits().heapMb()
        ? Optional.empty()
        : Optional.of(
            "it ran out of memory on a machine that has room for only %d of the plan's %d MB"
                .formatted(heapMb, memory.limits().heapMb()));
  }

  private Optional<String> runControl(CachedWorker worker, RunRequest request) {
    if (controlClassPath.isEmpty()) {
      return Optional.empty();
    }
    StoredRun control = rerun(worker, request.on(controlClassPath.get()));
    worker.discard();
    return worker.ending() == CachedWorker.Ending.REPORTED
        ? Optional.empty()
        : Optional.of("this machine cannot run the reference solution either: " + control.reason());
  }
}
