package labkit.simulator.slicing;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the steps from which a symptom's two slices start. */
record Starts(Recording recording, Symptom symptom) {

  /** How much the wider slice counts if there is an exact one. */
  private static final double BESIDE_EXACT = 0.3;

  private static final double OTHER_THREAD = 0.4;
  private static final double ONE_SERVER_INVOLVED = 0.6;
  private static final double NO_SERVER_INVOLVED = 0.3;
  private static final double BEFORE_THE_HANG = 0.6;
  private static final double AGE_DISCOUNT = 0.1;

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

  /** A site has the first line of its statement, but a frame may have a later one. */
  private static boolean isAt(Site site, StackTraceElement frame) {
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
    thrower().ifPresent(step -> slice.add(step, 1));
    if (symptom.missedChange != null) {
      Cell.Write write = symptom.missedChange.write;
      slice.add(new Slice.Visit(write.step(), 1, write, null));
      for (Variable variable : variablesOf(Variable.Kind.SYNCHRONIZER)) {
        slice.addSkips(variable, write.step().server, write.step().number, Integer.MAX_VALUE, 1);
      }
    }
  }

  /** The waiting threads, the last output of each kind, and in a hang, what was not sent. */
  void addWider(Slice slice) {
    boolean isHang = symptom.stuckSinceNanos.isPresent();
    boolean hasExact = symptom.blamed != null || symptom.unwoken != null || thrower().isPresent();
    double scale = hasExact ? BESIDE_EXACT : 1;
    symptom.stuckThreads.forEach(step -> slice.add(step, scale * (isHang ? 1 : OTHER_THREAD)));
    symptom.otherThreads.stream()
        .filter(step -> step.server < 0 || symptom.servers.contains(step.server))
        .forEach(step -> slice.add(step, scale * OTHER_THREAD));
    Set<List<Object>> kinds = new HashSet<>();
    for (Output output : recording.outputs.reversed()) {
      Step step = output.step();
      if (kinds.add(List.of(output.kind().name(), output.name(), step.server, output.peer()))) {
        slice.add(step, scale * involvementOf(output) * timelinessOf(step));
      }
    }
    for (int server : isHang ? symptom.servers : List.<Integer>of()) {
      for (Variable variable : variablesOf(Variable.Kind.INTERFACE)) {
        slice.addSkips(variable, server, -1, Integer.MAX_VALUE, scale);
      }
    }
  }

  private List<Variable> variablesOf(Variable.Kind kind) {
    return recording.program.variables.stream().filter(it -> it.kind() == kind).toList();
  }

  private double involvementOf(Output output) {
    List<Integer> servers = symptom.servers;
    if (servers.isEmpty() || output.step().server < 0) {
      return 1;
    }
    boolean isFromOne = servers.contains(output.step().server);
    boolean isToOne = servers.contains(output.peer());
    if (isFromOne && (isToOne || servers.size() == 1 || output.peer() < 0)) {
      return 1;
    }
    return isFromOne || isToOne ? ONE_SERVER_INVOLVED : NO_SERVER_INVOLVED;
  }

  private double timelinessOf(Step step) {
    if (symptom.stuckSinceNanos.isPresent()) {
      return step.nanos < symptom.stuckSinceNanos.getAsLong() ? BEFORE_THE_HANG : 1;
    }
    return 1 / (1 + AGE_DISCOUNT * logDistance(recording.endNanos, step.nanos));
  }

  /** Grows by 0.7 within about one round trip, and then by 2.3 for each factor of ten. */
  static double logDistance(long nanos, long otherNanos) {
    return Math.log1p(Math.abs(nanos - otherNanos) / 1e7);
  }
}
