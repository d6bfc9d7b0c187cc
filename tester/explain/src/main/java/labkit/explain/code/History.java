package labkit.explain.code;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** When each site ran, on the servers that a symptom involves. */
final class History {

  private static final int NEVER = -1;

  private final int firstNumber;

  /** By step, the number of the previous one at the same site and on the same server. */
  private final int[] previous;

  private final Map<Site, Step> latestInvolved = new HashMap<>();

  History(Recording recording, Symptom symptom) {
    List<Step> steps = recording.steps;
    firstNumber = steps.isEmpty() ? 0 : steps.getFirst().number;
    previous = new int[steps.size()];

    Map<Site, Map<Integer, Step>> latest = new HashMap<>(); // by site and then by server
    for (Step step : steps) {
      Site site = step.site;
      Step before = latest.computeIfAbsent(site, _ -> new HashMap<>()).put(step.server, step);
      previous[step.number - firstNumber] = before == null ? NEVER : before.number;
      boolean isComplete = step.exit != null || site.exits.isEmpty();
      if (symptom.involves(step)) {
        latestInvolved.merge(site, step, (old, _) -> isComplete ? step : old);
      }
    }
  }

  /** A step's number; negative if there was none, or it is too long ago. */
  int previousExecution(Step step) {
    int index = step.number - firstNumber;
    return 0 <= index && index < previous.length ? previous[index] : NEVER;
  }

  Optional<Step> latestOnInvolvedServer(Site site) {
    return Optional.ofNullable(latestInvolved.get(site));
  }
}
