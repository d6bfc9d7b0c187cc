/**
 * Reads a solution's fields without running its code.
 *
 * <p>{@link labkit.simulator.fields.SolutionOutline} lists them, and {@link
 * labkit.simulator.fields.Shape} looks inside their values. {@link
 * labkit.simulator.fields.SharedFields} uses both to find state in static fields, and so does the
 * recorder behind {@code FIELD=} and the Code view.
 *
 * <p>The solution's objects are compared by identity and never hashed, because assigning an
 * identity hash would change the run.
 */
@NullMarked
package labkit.simulator.fields;

import org.jspecify.annotations.NullMarked;
