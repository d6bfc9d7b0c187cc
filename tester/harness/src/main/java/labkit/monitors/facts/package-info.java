/**
 * The facts that a run's events prove about its servers, and the base class of the monitors.
 *
 * <p>Start with {@link labkit.monitors.facts.Monitor}. Monitors read {@link
 * labkit.monitors.facts.ClusterFacts} and {@link labkit.monitors.facts.ServerFacts}, which {@link
 * labkit.monitors.facts.FactsUpdater} keeps up to date, and report {@link
 * labkit.monitors.facts.Evidence}.
 */
@NullMarked
package labkit.monitors.facts;

import org.jspecify.annotations.NullMarked;
