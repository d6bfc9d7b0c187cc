package labkit.explain.code;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.explain.code.Slice.Visit;
import labkit.explain.code.Step.Input;
import labkit.usercode.UserCode;
import org.jspecify.annotations.Nullable;

/** Says what a suspected line did. Which lines are suspected is a guess, but these are facts. */
record Facts(
    Recording recording,
    Symptom symptom,
    Optional<Step> thrower,
    Optional<Step> failedCall,
    Optional<Step> growth,
    boolean showsTimes) {
  private static final int MAX_VALUES = 2;
  private static final int MAX_CONDITIONS = 6;

  /** How many locals, arguments and results a value may pass through on its way from a field. */
  private static final int MAX_DISTANCE = 3;

  /** A field that was read before a longer wait than this may have changed since. */
  private static final long RECENT_NANOS = 100_000;

  /** In so short a method, the question is who has called it. */
  private static final int MAX_SITES_OF_HELPER = 2;

  /** Details are left out if that makes a remark fit on one row of 100 columns. */
  private static final int MAX_LENGTH = 92;

  /** Empty if there is nothing to say beyond the source text. */
  Optional<String> describe(Visit visit) {
    Step step = visit.step();
    String where = ((step.server < 0 ? "" : "on S" + step.server) + when(step.nanos)).strip();
    String prefix = where.isEmpty() ? "" : where + ": ";
    Optional<String> complete = describeWaitOrChange(visit);
    if (complete.isPresent()) {
      return complete.map(prefix::concat);
    }
    Optional<String> action = action(visit);
    List<Cell.Write> values = values(step);
    if (values.isEmpty()) {
      return Optional.of(
              Stream.concat(action.stream(), handOver(step).stream())
                  .collect(Collectors.joining("; ")))
          .filter(it -> !it.isEmpty())
          .or(() -> caller(step))
          .or(() ->
              failedCall
                  .filter(step::equals)
                  .map(_ -> "the call in question ended here")
                  .filter(_ -> !step.site.isBranch()))
          .map(prefix::concat);
    }
    String start = prefix + action.map(it -> it + "; ").orElse("");
    String full = start + describeOrigin(values.getFirst(), step);
    return Stream.of(
            start
                + values.stream()
                    .map(it -> describeOrigin(it, step))
                    .collect(Collectors.joining(", ")),
            full,
            start + describeValue(values.getFirst(), step),
            start + describeBriefly(values.getFirst(), step))
        .filter(it -> it.length() <= MAX_LENGTH)
        .findFirst()
        .or(() -> Optional.of(full));
  }

  private String describeOrigin(Cell.Write write, Step reader) {
    return describeValue(write, reader) + when(write.step().nanos);
  }

  private static String describeValue(Cell.Write write, Step reader) {
    return "%s = %s from %s"
        .formatted(nameOf(write.cell()), valueOf(write), lineOf(write.step().site, reader.site));
  }

  private static String describeBriefly(Cell.Write write, Step reader) {
    Site writer = write.step().site;
    return writer.method.file.equals(reader.site.method.file)
        ? "%s = %s from line %d".formatted(nameOf(write.cell()), valueOf(write), writer.line)
        : describeValue(write, reader);
  }

  /** For the step that gave a wrong result, the future through which one of its values has come. */
  private Optional<String> handOver(Step step) {
    return Optional.ofNullable(symptom.blamed)
        .filter(it -> it.statement().contains(step))
        .flatMap(_ -> Starts.nearestSource(step, (_, write) -> write.method().equals("complete")))
        .map(it -> "used a result handed over by " + lineOf(it.step().site, step.site));
  }

  /** A constructor that creates a lock, say, does only what its text says. */
  private static boolean isWiring(Cell.Write write) {
    return write.step().site.method.isConstructor()
        && write.value() instanceof Class
        && write.replaced() == null;
  }

  private String when(long nanos) {
    return showsTimes ? String.format(Locale.ROOT, " at %.3f s", nanos / 1e9) : "";
  }

  /** These need no other values. */
  private Optional<String> describeWaitOrChange(Visit visit) {
    Step step = visit.step();
    Cell.Write write = visit.write() == null ? step.write : visit.write();
    if (thrower.equals(Optional.of(step)) || visit.skip() != null) {
      return Optional.empty();
    } else if (visit.write() == null && step.rebuilt().isPresent()) {
      return step.rebuilt()
          .map(it ->
              "built a new %s instead of passing on the one from %s"
                  .formatted(nameOf(step.created), UserCode.methodName(it.site.place())));
    } else if (step.equals(symptom.unwoken) || symptom.stuckThreads.contains(step)) {
      return Optional.of("a thread began to wait here");
    }
    return Optional.ofNullable(write)
        .filter(_ -> visit.write() != null || !step.site.isBranch())
        .filter(it -> !isWiring(it))
        .map(this::describe);
  }

  private Optional<String> action(Visit visit) {
    Step step = visit.step();
    Skips.Skip skip = visit.skip();
    if (thrower.equals(Optional.of(step))) {
      return Optional.of(
          "the exception came from here" + caller(step).map(", "::concat).orElse(""));
    } else if (skip != null
        && recording.around(step).noneMatch(it -> it.site.equals(skip.effect()))) {
      return Optional.of(describe(skip, step));
    } else if (step.site.isBranch()) {
      return outcome(step);
    } else if (step.created != null
        && step.created.getClassLoader() != null
        && (step.write == null || !isWiring(step.write))) {
      return Optional.of("built the " + nameOf(step.created));
    }
    return Optional.empty();
  }

  private static Optional<String> caller(Step step) {
    return step.directCaller().map(it -> "called from " + lineOf(it.site, step.site));
  }

  /** Such as {@code line 49 in load}, with no more than it takes to find it from the other site. */
  private static String lineOf(Site site, Site from) {
    String line = "line " + site.line;
    if (site.method.sourceName.equals(from.method.sourceName)) {
      return line;
    }
    String method = UserCode.methodName(site.place());
    return line
        + " in "
        + (site.method.owner.equals(from.method.owner)
            ? method.substring(method.lastIndexOf('.') + 1)
            : method);
  }

  /** The thread's steps in this method, from this one until it leaves the line or repeats it. */
  private List<Step> restOfLine(Step first) {
    List<Step> rest = new ArrayList<>(List.of(first));
    for (Step next :
        recording
            .around(first)
            .filter(it ->
                it.number > first.number
                    && it.thread == first.thread
                    && it.site.method.equals(first.site.method))
            .toList()) {
      boolean endsCondition =
          isConstant(next.site)
              || (next.site.continuesExpression && isConstant(rest.getLast().site));
      if (!(next.site.isOnLineOf(first.site) || endsCondition)
          || next.site.index < rest.getLast().site.index
          || (next.site.equals(rest.getLast().site) && rest.getLast().exit != null)) {
        break;
      }
      rest.add(next);
    }
    return rest;
  }

  /** Javac puts a condition's true and false on its last line, even if that line is skipped. */
  private static boolean isConstant(Site site) {
    return site.code.stream().anyMatch(ConstantInstruction.class::isInstance)
        && site.code.stream()
            .allMatch(it -> it instanceof ConstantInstruction || it.opcode() == Opcode.GOTO);
  }

  private Optional<String> outcome(Step branch) {
    Step last = restOfLine(branch).getLast();
    if (last.exit != null) {
      return Optional.of(last.exit.to.line)
          .filter(line -> line != branch.site.line)
          .map(line -> "went on to line " + line);
    }
    return Optional.of("returned here")
        .filter(_ -> !last.site.returnsValue && last.site.code.getLast().opcode() == Opcode.RETURN);
  }

  private static String describe(Skips.Skip skip, Step step) {
    Variable variable = skip.variable();
    String skipped =
        switch (variable.kind()) {
          case FIELD, FINAL_FIELD ->
              isKnownToChange(skip.effect(), variable)
                  ? "a change to " + variable.name()
                  : "a change";
          case SYNCHRONIZER -> "a signal";
          case INTERFACE -> "a call to the " + variable.name();
        };
    return "skipped %s on %s".formatted(skipped, lineOf(skip.effect(), step.site));
  }

  /** Which collection a statement changes is only a guess until it has run. */
  private static boolean isKnownToChange(Site site, Variable variable) {
    return (site.latest != null
            && site.latest.write != null
            && variable.equals(site.latest.write.cell().variable))
        || site.code.stream()
            .anyMatch(it ->
                it instanceof FieldInstruction field
                    && SiteReader.isWrite(field)
                    && field.name().equalsString(variable.name()));
  }

  /**
   * A line can run twice in one moment, and then it is no news that the second time changed
   * nothing.
   */
  private boolean isFutile(Cell.Write write) {
    return !write.isChange()
        && recording
            .around(write.step())
            .noneMatch(it ->
                it.site.equals(write.step().site)
                    && it.write != null
                    && it.write.isChange()
                    && it.write.cell().index == write.cell().index);
  }

  private String describe(Cell.Write write) {
    Cell cell = write.cell();
    String change;
    if (!write.method().isEmpty()) {
      change =
          "called %s()".formatted(write.method())
              + (cell.variable == null ? "" : " on " + nameOf(cell));
    } else if (write.replaced() instanceof Cell.Assignment(Site site, long nanos, _)) {
      String origin = UserCode.methodName(site.place()) + " had set" + when(nanos);
      change =
          write.effect() == Cell.Effect.DISCARDS
              ? "replaced %s, which %s, and so dropped elements".formatted(nameOf(cell), origin)
              : "set %s to %s, replacing what %s".formatted(nameOf(cell), valueOf(write), origin);
    } else if (write.value() == null) {
      change = "changed " + nameOf(cell);
    } else {
      change =
          "set %s to %s%s"
              .formatted(
                  nameOf(cell), valueOf(write), isFutile(write) ? ", which changed nothing" : "");
    }
    if (symptom.missedChange != null && symptom.missedChange.write.step().equals(write.step())) {
      return change + ", but the waiting thread was not woken";
    }
    if (growth.equals(Optional.of(write.step()))) {
      return change + ", which already had %d elements".formatted(write.step().size);
    }
    boolean hasLasted =
        symptom.stuckSinceNanos.isPresent()
            && showsTimes
            && isWorthShowing(write)
            && !recording.isBeforeRestart(write.step())
            && cell.latestChange != null
            && cell.latestChange.step().equals(write.step())
            && recording.endNanos - write.step().nanos > 1_000_000_000L;
    if (hasLasted) { // the rerun may have stopped long before the failure
      return change + "; it still had that value" + when(recording.endNanos);
    }
    boolean isHelper =
        write.step().site.method.sites.stream().filter(it -> !it.isEmpty()).count()
            <= MAX_SITES_OF_HELPER;
    return change
        + caller(write.step())
            .filter(_ -> isHelper && write.replaced() == null)
            .map("; "::concat)
            .orElse("");
  }

  /**
   * The fields behind the statement and the lines that wrote them, starting with the part of a
   * condition that decided it.
   */
  private List<Cell.Write> values(Step step) {
    List<Step> parts = step.site.isBranch() ? restOfLine(step).reversed() : List.of(step);
    Map<String, Cell.Write> values = new LinkedHashMap<>();
    for (int distance = 0; distance <= MAX_DISTANCE && values.isEmpty(); distance++) {
      List<Input> inputs =
          parts.stream()
              .flatMap(Facts::withConditions)
              .distinct()
              .filter(it -> packageOf(it).equals(packageOf(step)))
              .filter(
                  it -> it.server == step.server && Math.abs(step.nanos - it.nanos) < RECENT_NANOS)
              .flatMap(it -> it.allInputs().stream())
              .toList();
      for (Input input : inputs) {
        Cell.Write write = input.write();
        if (write != null && isWorthShowing(write)) {
          values.putIfAbsent(nameOf(write.cell()), write);
        }
      }
      parts =
          inputs.stream()
              .filter(it ->
                  it.link() == Step.Link.LOCAL
                      || it.link() == Step.Link.RESULT
                      || (it.link() == Step.Link.ARGUMENT && thrower.equals(Optional.of(step))))
              .flatMap(it -> Stream.ofNullable(it.source()))
              .toList();
    }
    return values.values().stream().limit(MAX_VALUES).toList();
  }

  /** The value of {@code a || b} or {@code a ? b : c} depends on the tests in its own statement. */
  private static Stream<Step> withConditions(Step step) {
    return step.statement().reversed().stream()
        .flatMap(part ->
            Stream.iterate(
                    part,
                    it -> it != null && it.site.isOnLineOf(part.site),
                    it -> Objects.requireNonNull(it).guard)
                .limit(MAX_CONDITIONS))
        .flatMap(it -> it.statement().reversed().stream());
  }

  private static String packageOf(Step step) {
    return step.site.method.owner.replaceFirst("[^/]*$", "");
  }

  /** Short values that can change. */
  private static boolean isWorthShowing(Cell.Write write) {
    Cell cell = write.cell();
    return cell.variable != null
        && (cell.variable.kind() == Variable.Kind.FIELD || cell.index != Cell.WHOLE)
        && write.value() != null
        && (!(write.value() instanceof Class<?>) || write.value().equals(Void.class));
  }

  private static String nameOf(Cell cell) {
    Variable variable = cell.variable;
    if (variable == null) {
      return cell.index == Cell.WHOLE ? "an object" : "an array's element " + cell.index;
    }
    String name = variable.isField() ? variable.name() : "the " + variable.name().replace('$', '.');
    return cell.index == Cell.WHOLE ? name : name + "[" + cell.index + "]";
  }

  private static String valueOf(Cell.Write write) {
    Variable variable = write.cell().variable;
    return switch (write.value()) {
      case Integer number when variable != null && variable.isBoolean() ->
          String.valueOf(number != 0);
      case Enum<?> constant -> constant.name();
      case Class<?> type -> type.equals(Void.class) ? "null" : "an instance of " + nameOf(type);
      case null, default -> String.valueOf(write.value());
    };
  }

  private static String nameOf(@Nullable Class<?> type) {
    return type == null || type.isHidden() || type.isAnonymousClass()
        ? "Object"
        : type.getSimpleName();
  }
}
