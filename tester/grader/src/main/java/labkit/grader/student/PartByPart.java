package labkit.grader.student;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.grader.RunOrder;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;

/**
 * The order for a student who is waiting. What failed last time goes first, and grading stops if it
 * fails again. Then come the selected parts one after another, as far as the first that fails. That
 * part is normally finished, so that its points are exact.
 *
 * @param suspects the runs that failed last time
 * @param stopsEarly false to finish the failing part however long that takes
 */
record PartByPart(PartSelection selection, List<RunKey> suspects, boolean stopsEarly)
    implements RunOrder {

  @Override
  public Map<String, Integer> rank(List<PartProgress> parts) {
    Map<String, Integer> ranks = new HashMap<>();
    int base = 0;
    for (PartProgress part : wanted(parts)) {
      for (TestProgress test : part.tests()) {
        boolean isOpener = test.runs().isEmpty() && test.equals(part.tests().getFirst());
        ranks.put(test.name(), isOpener ? base : base + 1 + Stage.of(test).ordinal());
      }
      base += 1 + Stage.values().length;
    }
    for (int i = 0; i < suspects.size(); i++) {
      ranks.replace(suspects.get(i).test(), i - suspects.size());
    }
    return ranks;
  }

  @Override
  public OptionalInt firstSeedNumber(String test) {
    return suspects.stream()
        .filter(key -> key.test().equals(test))
        .mapToInt(RunKey::seedNumber)
        .findFirst();
  }

  /** The first part that needs more runs. */
  Optional<PartProgress> current(List<PartProgress> parts) {
    return wanted(parts).stream().filter(part -> !part.isFinished()).findFirst();
  }

  /** The tests that failed last time, in the order in which they are tried. */
  List<TestProgress> suspectTests(List<PartProgress> parts) {
    return suspects.stream()
        .flatMap(key ->
            parts.stream()
                .flatMap(part -> part.tests().stream())
                .filter(test -> test.name().equals(key.test())))
        .toList();
  }

  private List<PartProgress> wanted(List<PartProgress> parts) {
    if (stopsEarly && suspectTests(parts).stream().anyMatch(test -> test.failure().isPresent())) {
      return List.of();
    }
    List<PartProgress> wanted = new ArrayList<>();
    for (PartProgress part : parts.stream().filter(selection::includes).toList()) {
      if (!stopsEarly || isWorthFinishing(part)) {
        wanted.add(part);
      }
      if (!part.failures().isEmpty() && selection.wasAskedFor(part)) {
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
