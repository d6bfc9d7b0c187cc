/**
 * Interprets a run's recorded events for the reports. The monitors also use its message parsers.
 *
 * <p>Start with {@link labkit.timeline.Timeline}, which groups events into operations and RPCs.
 * {@link labkit.timeline.RaftMessage} and {@link labkit.timeline.RaftReply} parse any student's
 * messages, {@link labkit.timeline.ServerStates} infers each server's state, and {@link
 * labkit.timeline.EventFormatter} describes events in words.
 */
@NullMarked
package labkit.timeline;

import org.jspecify.annotations.NullMarked;
