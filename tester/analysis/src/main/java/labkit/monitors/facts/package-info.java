/**
 * The facts that a run's events prove about its servers, and the base class of the monitors.
 *
 * <p>Start with {@link labkit.monitors.facts.Monitor} and {@link labkit.monitors.facts.Listener}.
 * Monitors read {@link labkit.monitors.facts.ClusterFacts} and {@link
 * labkit.monitors.facts.ServerFacts}, which only {@link labkit.monitors.facts.FactsUpdater} can
 * change, and report {@link labkit.monitors.facts.Evidence}.
 */
@NullMarked
package labkit.monitors.facts;

import org.jspecify.annotations.NullMarked;
