/**
 * Joins a run's events into calls, RPCs and lifetimes, for the hints, the reports and the timeline.
 * It only pairs events, and infers nothing about a server's state.
 *
 * <p>Start with {@link labkit.index.RunIndex}.
 */
@NullMarked
package labkit.index;

import org.jspecify.annotations.NullMarked;
