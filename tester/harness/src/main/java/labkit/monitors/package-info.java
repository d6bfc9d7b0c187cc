/**
 * Checks invariants while a test runs, so that a failure can be traced to its first cause. A
 * certain violation also aims targeted fault injection, so this package can change a verdict.
 *
 * <p>Start with {@link labkit.monitors.VoteRules} for an example, and {@link
 * labkit.monitors.AllMonitors} for which monitors run. Events flow from {@link
 * labkit.events.EventLog} through {@link labkit.monitors.GuardedMonitors} and {@link
 * labkit.monitors.ClusterMonitors} to one {@link labkit.monitors.facts.FactsUpdater} per group.
 */
@NullMarked
package labkit.monitors;

import org.jspecify.annotations.NullMarked;
