package labkit.explain.fields;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.fields.SolutionOutline.DeclaredField;
import labkit.usercode.ClassList;
import org.apache.commons.text.similarity.JaroWinklerSimilarity;

/** The fields of a solution that a query selects. Class names are internal ones, with slashes. */
public final class FieldSelection {

  private static final int MAX_SUGGESTIONS = 3;

  public final SolutionOutline solution = new SolutionOutline(ClassList.SOLUTION.read());

  private final Map<String, Map<String, List<Selector>>> byClassAndField = new HashMap<>();
  private final List<Selector> unmatched = new ArrayList<>();

  public FieldSelection(FieldQuery query) {
    for (Selector selector : query.selectors()) {
      List<DeclaredField> fields = resolve(selector);
      if (fields.isEmpty()) {
        unmatched.add(selector);
      }
      for (DeclaredField field : fields) {
        byClassAndField
            .computeIfAbsent(field.owner(), _ -> new HashMap<>())
            .computeIfAbsent(field.name(), _ -> new ArrayList<>())
            .add(selector);
      }
    }
  }

  /**
   * {@code term} means the server's term rather than every message's term, if there is a choice.
   */
  private List<DeclaredField> resolve(Selector selector) {
    List<DeclaredField> named =
        solution.fields().stream()
            .filter(field -> selector.field() == null || selector.field().equals(field.name()))
            .filter(field ->
                selector.type() == null
                    || selector.type().equals(SolutionOutline.simpleName(field.owner())))
            .toList();
    List<DeclaredField> preferred =
        named.stream()
            .filter(it -> selector.field() == null ? it.isState() : !solution.isData(it.owner()))
            .toList();
    return preferred.isEmpty() ? named : preferred;
  }

  /** Why the fields cannot be recorded, if they cannot. */
  public Optional<String> problem() {
    return solution.classes().isEmpty()
        ? Optional.of("FIELD and STOP need a solution that make or ./lab has compiled from source")
        : unmatched.stream().findFirst().map(this::describeUnknown);
  }

  private String describeUnknown(Selector selector) {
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

  public boolean hasFieldsOf(String owner) {
    return byClassAndField.containsKey(owner);
  }

  /** The selectors that name a field; none if it is not recorded. */
  public List<Selector> selectorsOf(Field field) {
    return byClassAndField
        .getOrDefault(SolutionOutline.internalName(field.getDeclaringClass()), Map.of())
        .getOrDefault(field.getName(), List.of());
  }
}
