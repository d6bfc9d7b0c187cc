package labkit.explain.code;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.OneLine;

/** Puts into words when and where a line ran, what its role was, and which values it had. */
record Facts(boolean showsTimes, Errands errands) {

  private static final int MAX_VALUES = 2;
  private static final int MAX_CONDITIONS = 6;
  private static final int MAX_VALUE_LENGTH = 60;

  Lead of(Step step, Lead.Role role, String remark) {
    String where = ((step.server < 0 ? "" : "on S" + step.server) + when(step.nanos)).strip();
    String fact = remark + errands.describeOwner(step).map(" (for %s)"::formatted).orElse("");
    return Lead.at(step, role, where.isEmpty() ? fact : where + ": " + fact);
  }

  Lead withValues(Step step, Lead.Role role, String remark) {
    return withValues(step, step, role, remark);
  }

  /** For a statement that another thread has interrupted, and that counts from its first part. */
  Lead withValues(Step begin, Step step, Lead.Role role, String remark) {
    String values =
        values(step).stream().map(it -> format(it) + origin(it)).collect(Collectors.joining(", "));
    return of(begin, role, values.isEmpty() ? remark : remark + "; " + values);
  }

  /** Says what the line changed, and continues that sentence with the ending. */
  Lead ofChange(Value change, Lead.Role role, String ending) {
    return of(change.step, role, describe(change) + ending);
  }

  String by(long nanos) {
    return when(nanos).replace(" at ", " by ");
  }

  private String when(long nanos) {
    return showsTimes ? String.format(Locale.ROOT, " at %.3f s", nanos / 1e9) : "";
  }

  private static String describe(Value change) {
    if (!change.expression.isAssignment()) {
      boolean isInField =
          change.variable != null && change.variable.isField() && !change.isSignal();
      return "called %s()".formatted(change.expression.name)
          + (isInField ? " on " + change.target() : "");
    }
    return Previews.isScalar(change.preview)
        ? "set %s to %s".formatted(change.target(), Previews.format(change.preview, change.type))
        : "changed " + change.target();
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
        && Previews.hasContents(value.preview);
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
  private String origin(Value value) {
    Value stored = value.from;
    return stored != null
            && stored.isStored
            && stored.step.server == value.step.server
            && value.variable != null
            && !value.expression.isAssignment()
        ? " from " + stored.step.site.describeFrom(value.step.site) + when(stored.step.nanos)
        : "";
  }
}
