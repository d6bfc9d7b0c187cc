/**
 * The monitors of what clients do with servers: workers in Lab 1 ({@link
 * labkit.monitors.clients.JobRules}), locks in Lab 2 ({@link labkit.monitors.clients.LockRules})
 * and controllers in Lab 5 ({@link labkit.monitors.clients.ShardMonitors}). {@link labkit.monitors}
 * runs them.
 */
@NullMarked
package labkit.monitors.clients;

import org.jspecify.annotations.NullMarked;
