package labkit.explain.fields;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.simulator.fields.FieldQuery;
import labkit.simulator.fields.FieldQuery.Selector;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.fields.SolutionOutline.DeclaredField;

/** The fields of a solution that a query selects. Class names are internal ones, with slashes. */
public final class FieldSelection {

  public final SolutionOutline solution;
  public final FieldQuery query;

  private final Map<String, Map<String, List<Selector>>> byClassAndField = new HashMap<>();
  private final List<Selector> unmatched = new ArrayList<>();

  public FieldSelection(SolutionOutline solution, FieldQuery query) {
    this.solution = solution;
    this.query = query;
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

  /** The selectors that name no field of the solution. */
  public List<Selector> unmatched() {
    return List.copyOf(unmatched);
  }

  public boolean hasFieldsOf(String owner) {
    return byClassAndField.containsKey(owner);
  }

  /** The selectors that name a field; none if it is not recorded. */
  public List<Selector> selectorsOf(String owner, String field) {
    return byClassAndField.getOrDefault(owner, Map.of()).getOrDefault(field, List.of());
  }
}
