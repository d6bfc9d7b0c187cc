/**
 * Everything that a seed decides.
 *
 * <p>{@link labkit.simulator.choices.ScheduleParameters} are drawn once for a run, and {@link
 * labkit.simulator.choices.Choices} makes every later decision. One that departs from its default
 * is an {@link labkit.simulator.choices.Injection}, which {@code ONLY=} can allow or forbid.
 */
@NullMarked
package labkit.simulator.choices;

import org.jspecify.annotations.NullMarked;
