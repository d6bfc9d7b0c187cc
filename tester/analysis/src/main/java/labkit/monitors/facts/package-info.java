/**
 * What the events of a run prove about its servers, and what all monitors share.
 *
 * <p>Read first: {@link labkit.monitors.facts.Monitor} is the base class of each rule; {@link
 * labkit.monitors.facts.ClusterFacts} and {@link labkit.monitors.facts.ServerFacts} are what it
 * knows, {@link labkit.monitors.facts.RaftExchange} and {@link
 * labkit.monitors.facts.ClientExchange} the requests with their replies; {@link
 * labkit.monitors.facts.FoundViolations} keeps the {@link labkit.monitors.facts.Evidence} that it
 * reports.
 */
@NullMarked
package labkit.monitors.facts;

import org.jspecify.annotations.NullMarked;
