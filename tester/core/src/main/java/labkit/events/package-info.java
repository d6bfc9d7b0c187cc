/**
 * Records what happens while a test runs. The cluster adds the events, and {@link
 * labkit.timeline.Timeline} interprets them.
 *
 * <p>Start with {@link labkit.events.Event}, the sealed type of everything that can happen; {@link
 * labkit.events.EventLog}, which keeps a run's events; and {@link labkit.events.Diagnosis}, which
 * says what a listener has found in them.
 */
@NullMarked
package labkit.events;

import org.jspecify.annotations.NullMarked;
