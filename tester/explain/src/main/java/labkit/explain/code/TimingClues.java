package labkit.explain.code;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Clue}s that come from when a line ran, and from comparing parts of the run. */
final class TimingClues {

  private static final int MIN_COUNT_FOR_HABIT = 3;

  /** What is left of {@link Clue#FIRST_RAN_LAST} for each later moment at which new code ran. */
  private static final double PER_LATER_DEBUT = 0.8;

  private static final long LONG_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  private final Recording recording;
  private final Symptom symptom;
  private final History history;

  /** When the hang began, or else when the wrong thing happened. */
  private final long symptomNanos;

  /** The moments at which some line of the suspected layer ran for the first time, in order. */
  private final long[] debuts;

  private final Set<String> waitingMethods;

  TimingClues(Recording recording, Symptom symptom, History history) {
    this.recording = recording;
    this.symptom = symptom;
    this.history = history;
    symptomNanos =
        symptom.stuckSinceNanos.orElse(
            symptom.blamed == null ? recording.endNanos : symptom.blamed.nanos);
    debuts =
        recording.sitesRun().stream()
            .filter(symptom.question::isInLayer)
            .mapToLong(site -> site.firstNanos)
            .distinct()
            .sorted()
            .toArray();
    waitingMethods =
        Stream.concat(symptom.stuckThreads.stream(), symptom.otherThreads.stream())
            .filter(
                step -> symptom.involves(step) && recording.endNanos - step.nanos > LONG_WAIT_NANOS)
            .map(step -> step.site.method.sourceName)
            .collect(Collectors.toSet());
  }

  Map<Clue, Double> of(Site site) {
    Map<Clue, Double> clues = new EnumMap<>(Clue.class);
    int debut = Arrays.binarySearch(debuts, site.firstNanos);
    if (debut >= 0) {
      clues.put(Clue.FIRST_RAN_LATE, (debut + 1.0) / debuts.length);
      clues.put(Clue.FIRST_RAN_LAST, Math.pow(PER_LATER_DEBUT, debuts.length - 1 - debut));
    }
    if (waitingMethods.contains(site.method.sourceName)) {
      clues.put(Clue.IN_WAITING_METHOD, 1.0);
    }
    history.latestOnInvolvedServer(site).ifPresent(latest -> addLatest(latest, clues));
    return clues;
  }

  private void addLatest(Step latest, Map<Clue, Double> clues) {
    // Falls to 0.6 within about one round trip, and then slowly for each factor of ten.
    double distance = Math.log1p(Math.abs(symptomNanos - latest.nanos) / 1e7);
    clues.put(Clue.RAN_NEAR_THE_SYMPTOM, 1 / (1 + distance));
    if (symptom.stuckSinceNanos.isPresent() && latest.nanos >= symptomNanos) {
      clues.put(Clue.RAN_DURING_HANG, 1.0);
      latest.site.exits.forEach(edge -> clues.merge(Clue.NEW_HABIT, noveltyOf(edge), Math::max));
      Step guard = latest.guard;
      if (latest.write != null && !latest.write.isChange() && guard != null && guard.exit != null) {
        clues.put(Clue.FUTILE_WRITE, noveltyOf(guard.exit));
      }
    }
  }

  /** Close to 1 only if the edge was taken many times as often during the hang as before it. */
  private double noveltyOf(Site.Edge edge) {
    int count = history.countDuringHang(edge);
    double rateSince = count / (recording.endNanos - symptomNanos + 1.0);
    double rateBefore = (edge.count - count) / (symptomNanos + 1.0);
    return count < MIN_COUNT_FOR_HABIT ? 0 : Math.pow(rateSince / (rateSince + rateBefore), 4);
  }
}
