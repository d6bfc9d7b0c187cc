/**
 * The clients of key/value tests. Read first {@link labkit.cluster.clients.RecordedStore}, a
 * student's clerk whose calls are recorded; then {@link labkit.cluster.clients.ClientLoop}, which
 * runs several. {@link labkit.cluster.clients.Await}, {@link labkit.cluster.clients.Rounds} and
 * {@link labkit.cluster.clients.RelaySteps} keep tests independent of a solution's speed and
 * threads. The lab tests call them.
 */
@NullMarked
package labkit.cluster.clients;

import org.jspecify.annotations.NullMarked;
