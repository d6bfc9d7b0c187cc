/**
 * What surrounds the servers of a test: the network between them, their files, their threads, and
 * the moments at which they can crash.
 *
 * <p>Read first {@link labkit.cluster.environment.NetworkRecorder}, which records all messages;
 * {@link labkit.cluster.environment.CrashPoints}, moments for a crash; {@link
 * labkit.cluster.environment.RealTimeDeadlock}, threads that wait for each other. {@link
 * labkit.cluster} calls them.
 */
@NullMarked
package labkit.cluster.environment;

import org.jspecify.annotations.NullMarked;
