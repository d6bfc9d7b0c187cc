/**
 * Runs a lab's test on a cluster: starts, crashes and disconnects servers, runs clients, and checks
 * what they observe.
 *
 * <p>Start with {@link labkit.cluster.LabTest}, which marks a test class; {@link
 * labkit.cluster.Cluster}, which a test creates; and {@link labkit.cluster.ServerGroup}, which
 * injects faults. {@link labkit.cluster.ModelHistory} and {@link labkit.cluster.ClientHistory}
 * check linearizability.
 *
 * <p>Each type's {@code @API} annotation says whether a lab may rely on it. The implementation is
 * in {@code labkit.cluster.internal}.
 */
@NullMarked
package labkit.cluster;

import org.jspecify.annotations.NullMarked;
