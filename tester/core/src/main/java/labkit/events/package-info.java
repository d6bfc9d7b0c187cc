/**
 * Records what happens in a test while it runs.
 *
 * <p>Read first: {@link labkit.events.Event} (everything that can happen, as one sealed type),
 * {@link labkit.events.EventLog} (keeps the events of a run and passes them to a listener), {@link
 * labkit.events.RecordedRun} (a run with its events), {@link labkit.events.Violation} (what a
 * listener has found). {@link labkit.events.OperationText} has the words for operations of clients.
 *
 * <p>The cluster adds the events; {@link labkit.timeline.Timeline} interprets them.
 */
@NullMarked
package labkit.events;

import org.jspecify.annotations.NullMarked;
