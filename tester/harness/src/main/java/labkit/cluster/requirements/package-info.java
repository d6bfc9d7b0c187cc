/**
 * Checks the assignments' requirements whenever their conditions hold, whatever the test does.
 *
 * <p>{@link labkit.cluster.requirements.RequirementMonitor} is the entry point. It only observes,
 * so a run that it does not fail is the same run as without it.
 */
@NullMarked
package labkit.cluster.requirements;

import org.jspecify.annotations.NullMarked;
