/**
 * {@code make serve}: runs a Lab 4 solution, unchanged, as a real service. See
 * docs/students/serve.md.
 *
 * <p>{@link labkit.serve.Launcher} starts one process per replica and takes no part in the service.
 * Start reading at {@link labkit.serve.Replica}, which connects the solution to the real world:
 *
 * <pre>
 * curl -- HttpApi -- Clerks -- the solution's Clerk
 *                                  | PeerClient -- TCP -- PeerServer, on another replica
 *                              Handlers -- the solution's KvServer and Raft -- Disk -- StateFile
 * </pre>
 *
 * <p>One rule makes the service durable: {@code HttpApi}, {@code PeerClient} and {@code PeerServer}
 * call {@link labkit.serve.Disk#sync} before they send anything. {@link labkit.serve.ClusterData}
 * makes sure that a replica restarts with what it synced.
 */
@NullMarked
package labkit.serve;

import org.jspecify.annotations.NullMarked;
