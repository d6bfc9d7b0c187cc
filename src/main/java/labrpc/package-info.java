/**
 * A simulated network that carries RPCs between servers in one process. A test can make it lose,
 * delay and reorder messages, and disconnect servers.
 *
 * <p>A solution needs only {@link labrpc.ClientEnd#call}, and in Lab 5, {@link labrpc.Servers} to
 * look up a server by name. {@link codec.Codec} describes what a message may contain.
 *
 * <p>To see how it works, follow one call:
 *
 * <ol>
 *   <li>{@link labrpc.ClientEnd#call} serializes the request, and blocks until the call is over.
 *   <li>{@code NetworkEnd} looks up the server in the {@link labrpc.Network}, and fails the call if
 *       that server is unreachable.
 *   <li>{@code PendingCall.roundTrip} delivers the request, runs the handler and sends the reply
 *       back. This is where messages are lost or delayed, with the odds in {@code NetworkFaults}.
 * </ol>
 *
 * <p>{@link labrpc.Service} and {@link labrpc.Server} find the handler for a method's name. Only
 * the tester uses {@link labrpc.TargetedFaults} and the {@code hooks} package.
 */
@NullMarked
package labrpc;

import org.jspecify.annotations.NullMarked;
