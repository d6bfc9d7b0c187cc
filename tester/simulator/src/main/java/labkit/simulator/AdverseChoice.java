package labkit.simulator;

import java.util.Locale;

/**
 * A choice that took an adverse value, not the usual one.
 *
 * @param number its index among the run's choices that were drawn adverse, allowed or not; from 0
 * @param id made of its kind, its chooser and its index there; the same in all runs of all seeds
 * @param value what was chosen, in the unit of its kind
 * @param nanos when, from the start of the run
 * @param who the thread or host that chose; empty without {@link ChoiceRecorder#WORDS}
 * @param place file and line where a thread was; empty if there is none
 * @param about the message that it concerns; empty if none
 */
public record AdverseChoice(
    long number,
    long id,
    ChoiceKind kind,
    long value,
    long nanos,
    String who,
    String place,
    String about) {

  private static final double NANOS_PER_S = 1e9;

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%.6f s: %s%s%s, %s",
        nanos / NANOS_PER_S,
        who,
        place.isEmpty() ? "" : " at " + place,
        about.isEmpty() ? "" : " (" + about + ")",
        kind.words(value));
  }
}
