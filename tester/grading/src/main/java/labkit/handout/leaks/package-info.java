/**
 * Searches whatever students would receive for a course's secrets.
 *
 * <p>Start with {@link labkit.handout.leaks.LeakGate}. {@code labkit.handout} tells it what is
 * secret, and passes every handout and every unpushed commit through it.
 */
@NullMarked
package labkit.handout.leaks;

import org.jspecify.annotations.NullMarked;
