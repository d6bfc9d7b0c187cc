package labkit.cluster.requirements;

import java.util.Set;
import labkit.Requirement;
import labkit.events.Subject;

/** Receives what the checks find. */
public interface Findings {

  /** Fails the test. The subject is what the failure is about, or {@link Subject#NONE}. */
  void fail(Requirement requirement, Subject subject, String message);

  /** Reports a violation that no client could observe. */
  void note(Requirement requirement, String message);

  /** The checks have thrown, and are switched off for the rest of the run. */
  void onCrash(RuntimeException thrown);

  /** A requirement's condition holds, so it is being checked. */
  void onConditionMet(Requirement requirement, Set<Phase> phases);
}
