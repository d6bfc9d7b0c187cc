/**
 * The environment of a test's servers: the network between them, their files, their threads, and
 * the moments at which they can be crashed. Used by {@link labkit.cluster}.
 *
 * <p>Start with {@link labkit.cluster.environment.NetworkRecorder}, which records all messages;
 * {@link labkit.cluster.environment.CrashPoints}, which finds good moments for a crash; and {@link
 * labkit.cluster.environment.RealTimeDeadlock}, which detects deadlocks.
 */
@NullMarked
package labkit.cluster.environment;

import org.jspecify.annotations.NullMarked;
