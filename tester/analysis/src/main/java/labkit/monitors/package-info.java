/**
 * Checks during a run what must hold in every run, and what hardly ever happens in a correct one.
 *
 * <p>Read first: {@link labkit.monitors.ClusterMonitors} has a {@link
 * labkit.monitors.MonitorRunner} for each group of servers, which passes each event to all
 * monitors; {@link labkit.monitors.AllMonitors} lists them. A {@link labkit.monitors.facts.Monitor}
 * knows what the events so far prove, from {@link labkit.monitors.facts}. Classes called Rules,
 * such as {@link labkit.monitors.VoteRules}, find what no correct run does; those called
 * Suspicions, what a correct run hardly ever does.
 *
 * <p>Called by {@link labkit.events.EventLog}, through {@link labkit.monitors.GuardedMonitors}.
 */
@NullMarked
package labkit.monitors;

import org.jspecify.annotations.NullMarked;
