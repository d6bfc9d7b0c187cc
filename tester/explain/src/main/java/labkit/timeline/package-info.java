/**
 * Interprets a run's recorded events for the reports.
 *
 * <p>Start with {@link labkit.timeline.Timeline}, which holds the events and their index. {@link
 * labkit.timeline.ServerStates} infers each server's state, and {@link
 * labkit.timeline.EventFormatter} describes events in words.
 */
@NullMarked
package labkit.timeline;

import org.jspecify.annotations.NullMarked;
