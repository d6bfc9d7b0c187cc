package labkit.cluster.requirements;

import java.util.Set;
import labkit.Requirement;
import labkit.events.Subject;

/** Receives what the checks find. */
public interface Findings {

  /** Fails the test. */
  void fail(Requirement requirement, String message);

  /** Fails the test, and says what the failure is about. */
  default void fail(Requirement requirement, Subject subject, String message) {
    fail(requirement, message);
  }

  /** Reports a violation that no client could observe. */
  void note(Requirement requirement, String message);

  /** A requirement's condition holds, so it is being checked. */
  void onConditionMet(Requirement requirement, Set<Phase> phases);
}
