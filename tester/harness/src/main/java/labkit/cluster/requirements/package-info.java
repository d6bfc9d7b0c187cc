/**
 * Checks the assignments' requirements whenever their conditions hold, whatever the test does.
 *
 * <p>{@link labkit.cluster.requirements.RequirementMonitor} is the entry point. It only observes,
 * so a run that it does not fail is the same run as without it.
 *
 * <p>{@code Stakes} measures the tests instead: it reports each requirement with the {@link
 * labkit.cluster.requirements.Circumstance}s in which it is at stake.
 */
@NullMarked
package labkit.cluster.requirements;

import org.jspecify.annotations.NullMarked;
