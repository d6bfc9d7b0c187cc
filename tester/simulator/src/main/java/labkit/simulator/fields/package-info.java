/**
 * Records how a solution's own fields change during a simulated run, for {@code FIELD=}.
 *
 * <p>Read first: {@link labkit.simulator.fields.FieldQuery} (what the user asks for), {@link
 * labkit.simulator.fields.FieldRecorder} (follows one run) and {@link
 * labkit.simulator.fields.Mirror} (a copy of a value, with which the next one is compared). {@link
 * labkit.simulator.fields.SharedFields} reads values in the same way, to find state in static
 * fields.
 *
 * <p>The solution's objects are compared by identity and never hashed, because assigning an
 * identity hash would change the run. {@link labkit.simulator.FieldRecording} calls this package.
 */
@NullMarked
package labkit.simulator.fields;

import org.jspecify.annotations.NullMarked;
