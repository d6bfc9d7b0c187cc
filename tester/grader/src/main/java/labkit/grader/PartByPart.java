package labkit.grader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;

/**
 * The order for a student who is waiting: the selected parts one after another, as far as the first
 * that fails. That part is normally finished, so that its points are exact.
 */
record PartByPart(Set<String> selected) implements RunOrder {

  @Override
  public Map<String, Integer> rank(List<PartProgress> parts) {
    Map<String, Integer> ranks = new HashMap<>();
    int base = 0;
    for (PartProgress part : wanted(parts)) {
      for (TestProgress test : part.tests()) {
        boolean isOpener = test.equals(part.tests().getFirst()) && test.runs().isEmpty();
        ranks.put(test.test().name(), isOpener ? base : base + 1 + Stage.of(test).ordinal());
      }
      base += 1 + Stage.values().length;
    }
    return ranks;
  }

  /** The first part that needs more runs. */
  Optional<PartProgress> current(List<PartProgress> parts) {
    return wanted(parts).stream().filter(part -> !part.isFinished()).findFirst();
  }

  boolean isSelected(PartProgress part) {
    return selected.contains(part.part().name());
  }

  private List<PartProgress> wanted(List<PartProgress> parts) {
    List<PartProgress> wanted = new ArrayList<>();
    for (PartProgress part : parts.stream().filter(this::isSelected).toList()) {
      if (isWorthFinishing(part)) {
        wanted.add(part);
      }
      if (!part.failures().isEmpty()) {
        break;
      }
    }
    return wanted;
  }

  /** A part's first test is its most basic one, so if that fails, most of the others will. */
  private static boolean isWorthFinishing(PartProgress part) {
    return part.failures().isEmpty()
        || (part.tests().getFirst().failure().filter(it -> it.key().seedNumber() == 1).isEmpty()
            && !part.hasSlowFailures());
  }
}
