package labkit.explain.code;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the steps from which a symptom's two slices start. */
record Starts(Recording recording, Symptom symptom, Hints hints) {
  /** A smaller collection explains no failure about size. */
  private static final int MIN_LARGE_SIZE = 50;

  /** Most branches that skip a message do so rightly, so what was sent says more. */
  private static final double NOT_SENT = 0.6;

  private static final int MAX_HAND_OVER_DISTANCE = 10;

  /** How far back to look for the step that has thrown. */
  private static final int MAX_STEPS_AFTER_THROW = 20_000;

  /** The last step at the innermost frame of the exception that the user has source for. */
  Optional<Step> thrower() {
    return symptom.thrownFrom.stream()
        .flatMap(frame ->
            recording.steps.reversed().stream()
                .limit(MAX_STEPS_AFTER_THROW)
                .filter(step -> isAt(step.site, frame))
                .limit(1))
        .findFirst();
  }

  /** In the call that the failure is about, what returned the result, or else the last test. */
  Optional<Step> decisionOfFailedCall() {
    return hints
        .call()
        .flatMap(call ->
            recording.steps.stream()
                .filter(it -> it.nanos >= call.nanos() && it.site.method.name.equals(call.method()))
                .filter(it -> it.server == call.server() || it.server < 0)
                .findFirst())
        .flatMap(first ->
            recording.steps.stream()
                .filter(it ->
                    it.number >= first.number
                        && it.thread == first.thread
                        && it.site.method.equals(first.site.method))
                .takeWhile(
                    it -> it.site.index > 0 || it.nanos - first.nanos < Recording.MOMENT_NANOS)
                .filter(it -> !it.site.isEmpty())
                .reduce((best, next) ->
                    next.site.isBranch() || next.site.returnsValue || !best.site.isBranch()
                        ? next
                        : best));
  }

  /** If the solution stores too much, the change to the suspected layer's largest collection. */
  Optional<Step> largestGrowth() {
    return recording.steps.stream()
        .takeWhile(_ -> hints.topic() == Hints.Topic.SIZE)
        .filter(it ->
            it.size >= MIN_LARGE_SIZE
                && it.write != null
                && it.write.cell().variable != null
                && it.write.effect() == Cell.Effect.CHANGES)
        .filter(it -> hints.layer().test(it.site.place().getClassName()))
        .max(Comparator.comparingInt(it -> it.size));
  }

  /**
   * If a timer never fires, another thread's last change to what the busiest comparison on that
   * server reads.
   */
  Optional<Step> postponement() {
    long sinceNanos = symptom.stuckSinceNanos.orElse(Long.MAX_VALUE);
    return recording.steps.stream()
        .takeWhile(_ -> hints.topic() == Hints.Topic.TIMER)
        .filter(it -> symptom.servers.contains(it.server))
        .flatMap(reader ->
            reader.allInputs().stream()
                .flatMap(it -> Stream.ofNullable(it.write()))
                .filter(it ->
                    it.isChange()
                        && it.value() instanceof Number
                        && CodeClues.comparesOrder(reader.site))
                .map(Cell.Write::step)
                .filter(it -> it.nanos >= sinceNanos && it.thread != reader.thread))
        .collect(Collectors.groupingBy(it -> it.site))
        .values()
        .stream()
        .max(Comparator.comparingInt(List::size))
        .map(List::getLast);
  }

  /** If a call has got another's result, the step with which a second thread passed it on. */
  Optional<Step> handOver() {
    return Optional.ofNullable(symptom.blamed)
        .filter(_ -> hints.topic() == Hints.Topic.HAND_OVER)
        .flatMap(blamed ->
            nearestSource(
                blamed,
                (reader, write) ->
                    reader.server >= 0
                        && write.step().thread != reader.thread
                        && !write.step().site.method.isConstructor()
                        && hints.layer().test(write.step().site.place().getClassName())
                        && !(write.value() instanceof Number)))
        .map(Cell.Write::step);
  }

  /** Follows a step's values back through locals and results, to a reader and what it has read. */
  static Optional<Cell.Write> nearestSource(Step step, BiPredicate<Step, Cell.Write> isWanted) {
    List<Step> readers = List.of(step);
    for (int distance = 0; distance < MAX_HAND_OVER_DISTANCE; distance++) {
      for (Step reader : readers) {
        for (Step.Input input : reader.allInputs()) {
          Cell.Write write = input.write();
          while (write != null
              && write.earlier() != null
              && write.method().startsWith("complete")) {
            write = write.earlier(); // only a future's first completion counts
          }
          if (write != null && isWanted.test(reader, write)) {
            return Optional.of(write);
          }
        }
      }
      readers =
          readers.stream()
              .flatMap(it -> it.allInputs().stream())
              .filter(it -> it.link() == Step.Link.LOCAL || it.link() == Step.Link.RESULT)
              .flatMap(it -> Stream.ofNullable(it.source()))
              .distinct()
              .toList();
    }
    return Optional.empty();
  }

  /** A site has the first line of its statement, but a frame may have a later one. */
  static boolean isAt(Site site, StackTraceElement frame) {
    int line = frame.getLineNumber();
    return site.method.name.equals(frame.getMethodName())
        && site.line <= line
        && site.method.owner.equals(frame.getClassName().replace('.', '/'))
        && site.method.sites.stream().noneMatch(it -> site.line < it.line && it.line <= line);
  }

  /** The wrong event, the exception, and the change that a waiting thread has missed. */
  void addExact(Slice slice) {
    slice.add(symptom.blamed, 1);
    slice.add(symptom.unwoken, 1);
    decisionOfFailedCall().ifPresent(step -> slice.add(step, 1));
    thrower().ifPresent(step -> slice.add(step, 1));
    if (symptom.missedChange != null) {
      Cell.Write write = symptom.missedChange.write;
      slice.add(new Slice.Visit(write.step(), 1, write, null));
      for (Variable variable : variablesOf(Variable.Kind.SYNCHRONIZER)) {
        slice.addSkips(variable, write.step().server, write.step().number, Integer.MAX_VALUE, 1);
      }
    }
  }

  /** The waiting threads, and in a hang, what its servers have and have not sent meanwhile. */
  void addStalled(Slice slice) {
    symptom.stuckThreads.forEach(step -> slice.add(step, 1));
    if (symptom.stuckSinceNanos.isEmpty()) {
      return;
    }
    long sinceNanos = symptom.stuckSinceNanos.getAsLong();
    recording.lastMessages.stream()
        .filter(it -> it.step().nanos >= sinceNanos && symptom.involves(it.step()))
        .filter(it -> symptom.servers.size() < 2 || symptom.servers.contains(it.to()))
        .forEach(it -> slice.add(it.step(), 1));
    for (int server : symptom.servers) {
      for (Variable variable : variablesOf(Variable.Kind.INTERFACE)) {
        slice.addSkips(variable, server, -1, Integer.MAX_VALUE, NOT_SENT);
      }
    }
  }

  private List<Variable> variablesOf(Variable.Kind kind) {
    return recording.program.variables.stream().filter(it -> it.kind() == kind).toList();
  }
}
