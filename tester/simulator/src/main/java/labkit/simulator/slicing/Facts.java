package labkit.simulator.slicing;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.UserCode;
import labkit.simulator.slicing.Slice.Visit;
import labkit.simulator.slicing.Step.Input;
import org.jspecify.annotations.Nullable;

/** Says what a suspected line did. Which lines are suspected is a guess, but these are facts. */
record Facts(Recording recording, Symptom symptom, Optional<Step> thrower, boolean showsTimes) {

  private static final int MAX_VALUES = 2;

  String describe(Visit visit) {
    Step step = visit.step();
    String where = step.server < 0 ? "" : " on S" + step.server;
    return Stream.of(where + when(step.nanos), action(visit))
        .map(part -> part.replaceFirst("^[; ]+", ""))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(": "));
  }

  private String when(long nanos) {
    return showsTimes ? String.format(Locale.ROOT, " at %.3f s", nanos / 1e9) : "";
  }

  private String action(Visit visit) {
    Step step = visit.step();
    Cell.Write write = visit.write() == null ? step.write : visit.write();
    if (thrower.filter(step::equals).isPresent()) {
      return "the exception came from here" + values(step);
    } else if (visit.skip() != null) {
      return describe(visit.skip(), step) + values(step);
    } else if (visit.write() == null && step.rebuilt().isPresent()) {
      return "built a new %s instead of passing on the one from %s"
          .formatted(
              nameOf(step.created), UserCode.methodName(step.rebuilt().orElseThrow().site.place()));
    } else if (step.equals(symptom.unwoken) || symptom.stuckThreads.contains(step)) {
      return "a thread began to wait here";
    } else if (write != null && (visit.write() != null || !step.site.isBranch())) {
      return describe(write);
    } else if (step.site.isBranch() && step.exit != null) {
      return (step.exit.to.line == step.site.line
              ? "tested this"
              : "went on to line " + step.exit.to.line)
          + values(step);
    } else if (step.created != null && step.created.getClassLoader() != null) {
      return "built the " + nameOf(step.created) + values(step);
    }
    return values(step); // the source text says the rest
  }

  private String describe(Skips.Skip skip, Step step) {
    Variable variable = skip.variable();
    String skipped =
        switch (variable.kind()) {
          case FIELD, FINAL_FIELD -> "a change to " + variable.name();
          case SYNCHRONIZER -> "a signal";
          case INTERFACE -> "a call to the " + variable.name();
        };
    boolean isHere = skip.effect().method.sourceName.equals(step.site.method.sourceName);
    return "%s %s %s"
        .formatted(
            skip.edge().count == 0 && step.site.count > 1 ? "as always, skipped" : "skipped",
            skipped,
            isHere
                ? "on line " + skip.effect().line
                : "in " + UserCode.methodName(skip.effect().place()));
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
                  nameOf(cell), valueOf(write), write.isChange() ? "" : ", which changed nothing");
    }
    if (symptom.missedChange != null && symptom.missedChange.write.step().equals(write.step())) {
      return change + ", but the waiting thread was not woken";
    }
    boolean hasLasted =
        symptom.stuckSinceNanos.isPresent()
            && write.value() != null
            && cell.latestChange != null
            && cell.latestChange.step().equals(write.step())
            && recording.endNanos - write.step().nanos > 1_000_000_000L;
    return hasLasted ? change + ", and it has not changed since" : change;
  }

  /** The fields that the statement has read, and which line last wrote each of them. */
  private String values(Step last) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Step part : last.statement().reversed()) {
      for (Input input : part.allInputs()) {
        Cell.Write write = input.write();
        if (write != null && isWorthShowing(write) && values.size() < MAX_VALUES) {
          Site writer = write.step().site;
          String file =
              writer.method.file.equals(last.site.method.file) ? "" : writer.method.file + " ";
          values.putIfAbsent(
              nameOf(write.cell()),
              "%s = %s from %sline %d%s"
                  .formatted(
                      nameOf(write.cell()),
                      valueOf(write),
                      file,
                      writer.line,
                      when(write.step().nanos)));
        }
      }
    }
    return values.isEmpty() ? "" : "; " + String.join(", ", values.values());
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
    String name = variable.isField() ? variable.name() : "the " + variable.name();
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
