package labkit.explain.code;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;

/** The {@link Clue}s that come from when a line ran. */
final class TimingClues {

  /** What is left of {@link Clue#FIRST_RAN_LAST} for each later moment at which new code ran. */
  private static final double PER_LATER_DEBUT = 0.8;

  private final Symptom symptom;
  private final History history;

  /** When the hang began, or else when the wrong thing happened. */
  private final long symptomNanos;

  /** The moments at which some line of the suspected layer ran for the first time, in order. */
  private final long[] debuts;

  TimingClues(Recording recording, Symptom symptom, History history) {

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
  }

  Map<Clue, Double> of(Site site) {
    Map<Clue, Double> clues = new EnumMap<>(Clue.class);
    int debut = Arrays.binarySearch(debuts, site.firstNanos);
    if (debut >= 0) {
      clues.put(Clue.FIRST_RAN_LATE, (debut + 1.0) / debuts.length);
      clues.put(Clue.FIRST_RAN_LAST, Math.pow(PER_LATER_DEBUT, debuts.length - 1 - debut));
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
    }
  }
}
