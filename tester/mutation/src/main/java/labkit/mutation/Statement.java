package labkit.mutation;

import static labkit.mutation.SecondWitness.TOLERANCE_NANOS;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.explain.code.Lead.Execution;
import labkit.mutation.LineTrace.Visit;

/**
 * What a {@link LineTrace} has of one thread's executions of a statement at about one time. They
 * may end much later, if the thread waits or is paused in the middle.
 */
final class Statement {

  private final List<Visit> trace;
  private final int thread;

  /** The positions in the trace at which the thread is on the statement. */
  private final List<Integer> positions = new ArrayList<>();

  Statement(List<Visit> trace, String file, int line, int thread, long nanos) {
    this.trace = trace;
    this.thread = thread;
    String inMethod = "";
    for (int position : positionsFrom(0).toArray()) {
      Visit visit = trace.get(position);
      if (visit.file().equals(file) && visit.isOn(line)) {
        if (Math.abs(visit.nanos() - nanos) <= TOLERANCE_NANOS || !inMethod.isEmpty()) {
          positions.add(position);
          inMethod = visit.callee().equals(Visit.RETURN) ? "" : visit.method();
        }
      } else if (visit.method().equals(inMethod)) {
        inMethod = "";
      }
    }
  }

  static Statement of(List<Visit> trace, StackTraceElement place, Execution run) {
    String file = Objects.requireNonNull(place.getFileName());
    return new Statement(trace, file, place.getLineNumber(), run.thread(), run.nanos());
  }

  private IntStream positionsFrom(int first) {
    return IntStream.range(first, trace.size())
        .filter(it -> trace.get(it).thread().number() == thread);
  }

  Stream<Visit> visits() {
    return positions.stream().map(trace::get);
  }

  boolean hasRun() {
    return !positions.isEmpty();
  }

  boolean did(Deed deed) {
    return visits().anyMatch(deed);
  }

  boolean beginsBeforeEndOf(Statement later) {
    return hasRun() && later.hasRun() && positions.getFirst() <= later.positions.getLast();
  }

  /** Whether one of its tests is not followed by the effect before its method repeats or ends. */
  boolean wasTestedWithout(Predicate<Visit> effect) {
    return positions.stream()
        .filter(it -> Deed.TEST.test(trace.get(it)))
        .anyMatch(position ->
            positionsFrom(position + 1)
                .mapToObj(trace::get)
                .takeWhile(it -> !endsTurn(trace.get(position), it))
                .noneMatch(effect));
  }

  private static boolean endsTurn(Visit test, Visit later) {
    return later.method().equals(test.method())
        && (later.callee().equals(Visit.RETURN)
            || (later.callee().isEmpty() && later.firstLine() <= test.firstLine()));
  }

  /** Whether the thread took more than a moment to get past it, or never did. */
  boolean wasHeldUp() {
    long begin = trace.get(positions.getFirst()).nanos();
    return positionsFrom(positions.getLast() + 1)
        .limit(1)
        .allMatch(it -> trace.get(it).nanos() - begin > TOLERANCE_NANOS);
  }
}
