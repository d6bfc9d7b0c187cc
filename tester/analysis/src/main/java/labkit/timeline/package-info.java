/**
 * Interprets the recorded events of a run.
 *
 * <p>Read first: {@link labkit.timeline.Timeline} has the events in order of time, joined into
 * operations and {@link labkit.timeline.RecordedRpc}s. {@link labkit.timeline.RaftMessage} and
 * {@link labkit.timeline.RaftReply} read the messages of any student. {@link
 * labkit.timeline.ServerStates} derives the state of each server. {@link
 * labkit.timeline.EventFormatter} describes each event in words.
 *
 * <p>Called by the reports. The monitors read messages in the same way.
 */
@NullMarked
package labkit.timeline;

import org.jspecify.annotations.NullMarked;
