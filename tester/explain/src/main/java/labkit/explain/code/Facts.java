package labkit.explain.code;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.explain.code.Slice.Visit;
import labkit.usercode.UserCode;

/** Says what a suspected line did. Which lines are suspected is a guess, but these are facts. */
record Facts(Recording recording, Symptom symptom, boolean showsTimes) {

  private static final int MAX_VALUES = 2;
  private static final int MAX_CONDITIONS = 6;
  private static final int MAX_VALUE_LENGTH = 60;

  /** Details are left out if that makes a remark fit on one row of 100 columns. */
  private static final int MAX_LENGTH = 92;

  /** Whether the line has a value to show, without which it would tell nothing. */
  private static boolean hasValue(Visit visit) {
    Site site = visit.step().site;
    if (site.isEmpty() || site.method.isGenerated()) {
      return false;
    }
    // What a constructor sets up, such as a lock or an empty list, is plain from its text.
    boolean isWiring =
        site.method.isConstructor()
            && writeOf(visit).filter(it -> it.value() instanceof Class).isPresent();
    return writeOf(visit)
            .filter(it -> isScalar(it) || it.isLoss() || it.isCancellation())
            .isPresent()
        || (!isWiring && !values(visit.step()).isEmpty());
  }

  /** Whether it has a value that made a difference, rather than one that it only passed on. */
  static boolean hasDecidingValue(Visit visit) {
    return hasValue(visit)
        && (visit.write() != null
            || (visit.skip() != null && visit.step().site.isTest())
            || values(visit.step()).stream().anyMatch(Facts::isDeciding));
  }

  /** A method's true or false only repeats which way the line went, and does not say why. */
  private static boolean isDeciding(Value value) {
    Expression expression = value.expression;
    Site site = value.step.site;
    boolean isUsed = site.computes() || (site.isTest() && expression.hasResult());
    return switch (expression.kind) {
      case RETURN -> !value.type.equals(ConstantDescs.CD_boolean);
      case CALL -> value.isOperand || (isUsed && !value.type.equals(ConstantDescs.CD_boolean));
      case NEW -> true;
      default -> isUsed;
    };
  }

  /** Empty if there is neither a remark, which says why the line matters, nor a value. */
  Optional<Lead> describe(Visit visit, String remark) {
    Step step = visit.step();
    if (remark.isEmpty() && !hasValue(visit) && !isMissed(step)) {
      return Optional.empty();
    }
    String where = ((step.server < 0 ? "" : "on S" + step.server) + when(step.nanos)).strip();
    String action = remark.isEmpty() ? action(visit) : remark;
    boolean isComplete =
        remark.isEmpty()
            && writeOf(visit).filter(it -> isScalar(it) || it.replaced() != null).isPresent();
    List<Value> values = isComplete ? List.of() : values(step);
    String start =
        (where.isEmpty() ? "" : where + ": ")
            + action
            + (action.isEmpty() || values.isEmpty() ? "" : "; ");
    List<String> wordings =
        List.of(
            start
                + values.stream()
                    .map(it -> format(it) + origin(it, this::when))
                    .collect(Collectors.joining(", ")),
            start
                + values.stream()
                    .map(it -> format(it) + origin(it, _ -> ""))
                    .collect(Collectors.joining(", ")),
            start + values.stream().map(Facts::format).collect(Collectors.joining(", ")));
    String fact =
        wordings.stream()
            .filter(it -> it.length() <= MAX_LENGTH)
            .findFirst()
            .orElse(wordings.getLast());
    return Optional.of(new Lead(step.site.place(), fact, visit.path()));
  }

  private String when(long nanos) {
    return showsTimes ? String.format(Locale.ROOT, " at %.3f s", nanos / 1e9) : "";
  }

  // ---- What the line did

  private static Optional<Cell.Write> writeOf(Visit visit) {
    return Optional.ofNullable(visit.write());
  }

  private String action(Visit visit) {
    Skips.Skip skip = visit.skip();
    if (skip != null
        && recording.around(visit.step()).noneMatch(it -> it.site.equals(skip.effect()))) {
      return describe(skip, visit.step());
    }
    return writeOf(visit).map(this::describe).orElse("");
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
    return "skipped %s on %s".formatted(skipped, skip.effect().describeFrom(step.site));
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

  private String describe(Cell.Write write) {
    Cell cell = write.cell();
    String change =
        isScalar(write)
            ? "set %s to %s".formatted(cell.name(), valueOf(write))
            : "changed " + cell.name();
    if (!write.method().isEmpty()) {
      change =
          "called %s()".formatted(write.method())
              + (cell.variable == null ? "" : " on " + cell.name());
    } else if (write.replaced() instanceof Cell.Assignment(Site site, long nanos, _)) {
      String origin = UserCode.methodName(site.place()) + " had set" + when(nanos);
      change =
          write.effect() == Cell.Effect.DISCARDS
              ? "replaced %s, which %s, and so dropped elements".formatted(cell.name(), origin)
              : change + ", replacing what " + origin;
    } else if (!write.isChange()) {
      change += " again";
    }
    if (isMissed(write.step())) {
      return change + ", but the waiting thread was not woken";
    }
    boolean hasLasted =
        symptom.stuckSinceNanos.isPresent()
            && showsTimes
            && isScalar(write)
            && !recording.isBeforeRestart(write.step())
            && cell.latestChange != null
            && cell.latestChange.step().equals(write.step())
            && recording.endNanos - write.step().nanos > 1_000_000_000L;
    // The rerun may have stopped long before the failure.
    return hasLasted ? change + "; it still had that value" + when(recording.endNanos) : change;
  }

  private boolean isMissed(Step step) {
    return symptom.missedChange != null && symptom.missedChange.write().step().equals(step);
  }

  private static boolean isScalar(Cell.Write write) {
    return write.value() != null
        && (!(write.value() instanceof Class<?>) || write.value().equals(Void.class));
  }

  private static String valueOf(Cell.Write write) {
    Variable variable = write.cell().variable;
    return switch (write.value()) {
      case Integer number when variable != null && variable.isBoolean() ->
          String.valueOf(number != 0);
      case Enum<?> constant -> constant.name();
      case Class<?> _ -> "null";
      case null, default -> String.valueOf(write.value());
    };
  }

  // ---- The values behind it

  /** The statement's values, starting with those in the part of a condition that decided it. */
  private static List<Value> values(Step step) {
    Set<String> seen = new HashSet<>();
    // What decides that a constant is returned, or an exception thrown, is the test before it.
    Stream<Step> guard =
        Optional.ofNullable(step.guard).stream().filter(_ -> step.isConstantOutcome());
    return Stream.concat(restOfLine(step).reversed().stream(), guard)
        .flatMap(Facts::withConditions)
        .distinct()
        .flatMap(Facts::outermostFirst)
        .sorted(Comparator.comparingInt(Facts::rank))
        .filter(it -> seen.add(it.expression.text))
        .limit(MAX_VALUES)
        .toList();
  }

  /** A statement's result comes first, and then the tests that chose it. */
  private static int rank(Value value) {
    return !value.expression.hasResult() ? 0 : value.step.site.isBranch() ? 1 : 2;
  }

  /** A comparison's operands say more than the arguments of a call among them. */
  private static Stream<Value> outermostFirst(Step step) {
    List<Value> shown = step.values().stream().filter(Facts::isTelling).toList();
    if (shown.isEmpty()) { // a constant, as in future.complete(0)
      return step.values().stream()
          .filter(it -> it.isOperand && it.isStored && it.expression.name.startsWith("complete"));
    }
    return (step.site.isBranch() ? shown : shown.reversed())
        .stream()
            .sorted(
                Comparator.comparing(value ->
                    shown.stream().anyMatch(it -> contains(it.expression, value.expression))));
  }

  private static boolean contains(Expression outer, Expression inner) {
    return outer.operands.stream().anyMatch(it -> it.equals(inner) || contains(it, inner));
  }

  /** Of a lock or a collection that only receives a call, the text says all that is known. */
  private static boolean isTelling(Value value) {
    Expression expression = value.expression;
    return value.isShown()
        && expression.kind != Expression.Kind.PARAMETER
        && !expression.isReceiver
        && (Previews.isScalar(value.preview)
            || Previews.format(value.preview).matches(".*[\\[{.].*"));
  }

  /** The steps from this one until its call leaves the line, or repeats it. */
  private static List<Step> restOfLine(Step first) {
    List<Step> rest = new ArrayList<>(List.of(first));
    for (Step next = first.next; next != null && !next.startsIteration(); next = next.next) {
      if (!next.site.isOnLineOf(first.site) && !isConstant(next.site)) {
        break;
      }
      rest.add(next);
    }
    return rest;
  }

  /** Javac puts a condition's true and false on its last line, even if that line is skipped. */
  private static boolean isConstant(Site site) {
    return site.code.stream()
        .allMatch(it -> it instanceof ConstantInstruction || it.opcode() == Opcode.GOTO);
  }

  /** The value of {@code a || b} or {@code a ? b : c} depends on the tests in its own statement. */
  private static Stream<Step> withConditions(Step step) {
    return step.chain(it -> it.startsIteration() ? null : it.previous)
        .takeWhile(it -> it.site.isOnLineOf(step.site))
        .limit(MAX_CONDITIONS);
  }

  private static String format(Value value) {
    Expression expression = value.expression;
    String text = OneLine.of(Previews.format(value.preview, expression.type), MAX_VALUE_LENGTH);
    if (value.isOperand) {
      return "passed " + Previews.format(value.preview);
    }
    return switch (expression.kind) {
      case RETURN -> "returned " + text;
      case NEW -> "built " + text;
      default -> expression.text + " = " + text;
    };
  }

  /** For a value that was read from a field or a collection, the line that had stored it there. */
  private static String origin(Value value, LongFunction<String> when) {
    Value stored = value.from;
    return stored != null
            && stored.isStored
            && stored.step.server == value.step.server
            && value.variable != null
            && !value.expression.isAssignment()
        ? " from " + stored.step.site.describeFrom(value.step.site) + when.apply(stored.step.nanos)
        : "";
  }
}
