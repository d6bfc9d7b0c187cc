package labkit.explain.fields;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.fields.SolutionOutline.DeclaredField;
import labkit.usercode.ClassList;
import org.apache.commons.text.similarity.JaroWinklerSimilarity;

/** Prepares a worker for {@code FIELD=} and {@code STOP=}, or explains why it cannot. */
public final class FieldSetup {

  private static final int MAX_SUGGESTIONS = 3;

  private FieldSetup() {}

  /** Empty if the fields will be recorded, and otherwise the reason why not. */
  public static Optional<String> enable(FieldQuery query) {
    List<String> classes = ClassList.SOLUTION.read();
    if (classes.isEmpty()) {
      return Optional.of(
          "FIELD and STOP need a solution that make or ./lab has compiled from source");
    }
    SolutionOutline solution = new SolutionOutline(classes, ClassList.PRECOMPILED.read());
    FieldSelection selection = new FieldSelection(solution, query);
    if (!selection.unmatched().isEmpty()) {
      return Optional.of(describeUnknown(selection.unmatched().getFirst(), solution));
    }
    FieldRecording.enable(selection);
    return Optional.empty();
  }

  private static String describeUnknown(Selector selector, SolutionOutline solution) {
    String wanted = Objects.requireNonNullElse(selector.field(), selector.type() + ".");
    List<String> closest =
        solution.fields().stream()
            .sorted(
                Comparator.comparingDouble((DeclaredField it) ->
                        -similarity(
                            wanted, selector.field() == null ? it.qualifiedName() : it.name()))
                    .thenComparing(it -> !it.isState()))
            .limit(MAX_SUGGESTIONS)
            .map(DeclaredField::qualifiedName)
            .toList();
    return "FIELD: your code for this lab has no field "
        + new Selector(null, selector.type(), selector.field())
        + (solution.hasPrecompiledClasses() ? " (precompiled code is not recorded)" : "")
        + (closest.isEmpty() ? "" : "; try " + String.join(", ", closest) + " or all");
  }

  private static double similarity(String one, String other) {
    return new JaroWinklerSimilarity()
        .apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
