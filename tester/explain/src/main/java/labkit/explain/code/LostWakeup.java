package labkit.explain.code;

import java.util.Optional;
import labkit.explain.code.ThreadSteps.MissedChange;

/**
 * A thread that kept waiting, although waking it was enough for it to go on.
 *
 * @param proof the experiment that has shown this, as a line for the report
 * @param position where it was waiting
 * @param change what it should have been told of, if that is known
 */
record LostWakeup(String proof, Optional<Step> position, Optional<MissedChange> change) {}
