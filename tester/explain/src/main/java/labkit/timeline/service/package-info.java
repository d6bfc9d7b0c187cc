/**
 * Follows each client operation through a replicated service: its attempts, the log entries that
 * they became, and the results that replaying the log gives.
 *
 * <p>Start with {@link labkit.timeline.service.ServiceHistory}, which the HTML timeline uses.
 * {@code RequestReader} finds requests in a solution's own formats, {@code ServiceLog} replays them
 * on a {@code ServiceModel}, {@code AttemptMatcher} links them to attempts, and {@code Blame} adds
 * what the monitors found wrong with their results. Whatever the events do not determine stays
 * unknown.
 */
@NullMarked
package labkit.timeline.service;

import org.jspecify.annotations.NullMarked;
