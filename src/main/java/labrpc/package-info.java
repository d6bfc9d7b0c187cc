/**
 * A simulated network that carries RPCs between servers in one process. A test can make it lose,
 * delay and reorder messages, and disconnect servers.
 *
 * <p>Solutions use {@link labrpc.ClientEnd#call}, and {@link labrpc.Servers} when there are several
 * services. The rest is for the tester: {@link labrpc.Service} and {@link labrpc.Server}
 * (handlers), {@link labrpc.Network} (fault settings), {@code PendingCall} (one call) and {@code
 * NetworkFaults} (delays and losses). {@link codec.Codec} serializes the messages.
 */
@NullMarked
package labrpc;

import org.jspecify.annotations.NullMarked;
