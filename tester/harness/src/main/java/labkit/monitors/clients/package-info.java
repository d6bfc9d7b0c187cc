/**
 * Monitors that check clients' requests and results: the workers in Lab 1 ({@link
 * labkit.monitors.clients.JobRules}), the locks in Lab 2 ({@link
 * labkit.monitors.clients.LockRules}), the service in Lab 4 and the shards in Lab 5.
 *
 * <p>Start with {@link labkit.monitors.clients.ServiceAnswers} and {@link
 * labkit.monitors.clients.ShardMonitors}.
 */
@NullMarked
package labkit.monitors.clients;

import org.jspecify.annotations.NullMarked;
