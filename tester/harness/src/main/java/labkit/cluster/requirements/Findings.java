package labkit.cluster.requirements;

import labkit.Requirement;
import labkit.events.Act;
import labkit.events.Subject;

/** Receives what the checks find. */
public interface Findings {

  /**
   * Fails the test.
   *
   * @param subject what the failure is about, or {@link Subject#NONE}
   * @param act where the suspect lines start, or {@link Act#NONE} if it is the subject's call
   */
  void fail(Requirement requirement, Subject subject, Act act, String message);

  /** Reports a violation that no client could observe. */
  void note(Requirement requirement, String message);

  /** The checks have thrown, and are switched off for the rest of the run. */
  void onCrash(RuntimeException thrown);

  /** Whether to report {@link Cell}s, which only the kit's contributors need. */
  boolean wantsCells();

  /** A requirement is at stake in a pair of circumstances. The same cell may come many times. */
  void onReached(Cell cell);
}
