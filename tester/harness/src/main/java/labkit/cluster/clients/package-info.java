/**
 * Clients for the labs' key/value tests. A clerk is a solution's client library.
 *
 * <p>Start with {@link labkit.cluster.clients.RecordedStore}, which records a clerk's calls, and
 * {@link labkit.cluster.clients.ClientLoop}, which runs several clients. {@link
 * labkit.cluster.clients.Await}, {@link labkit.cluster.clients.Rounds} and {@link
 * labkit.cluster.clients.RelaySteps} keep tests independent of a solution's speed and threading.
 */
@NullMarked
package labkit.cluster.clients;

import org.jspecify.annotations.NullMarked;
