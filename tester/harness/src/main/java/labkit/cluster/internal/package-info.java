/**
 * The implementation of {@link labkit.cluster}, which no lab should import. The two packages form
 * one layer and depend on each other.
 *
 * <p>Start with {@link labkit.cluster.internal.TestDriver}, which runs a test up to its {@link
 * labkit.cluster.internal.TestVerdict}, {@link labkit.cluster.internal.RunParts}, and {@link
 * labkit.cluster.internal.ServerInstance}, a real-time or simulated server from its start to its
 * crash. {@link labkit.cluster.internal.ServerProcesses} runs servers in separate processes.
 */
@NullMarked
package labkit.cluster.internal;

import org.jspecify.annotations.NullMarked;
