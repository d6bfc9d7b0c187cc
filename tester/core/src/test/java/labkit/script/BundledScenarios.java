package labkit.script;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Expands each lab's tables only once for all tests, because that takes up to a second. */
public final class BundledScenarios {
  private static final Map<String, List<Scenario>> BY_PACKAGE = new ConcurrentHashMap<>();

  private BundledScenarios() {}

  public static List<Scenario> of(String labPackage) {
    return BY_PACKAGE.computeIfAbsent(
        labPackage, _ -> ChoiceTable.scenarios(ChoiceTable.bundled(labPackage)));
  }
}
