/**
 * Records how a solution's own fields change during a simulated run, for {@code FIELD=}.
 *
 * <p>Read first: {@link labkit.explain.fields.FieldRecording} (repeats the run), {@link
 * labkit.explain.fields.FieldRecorder} (follows it) and {@link labkit.explain.fields.Mirror} (a
 * copy of a value, with which the next one is compared). {@link labkit.explain.fields.FieldReport}
 * prints the changes.
 */
@NullMarked
package labkit.explain.fields;

import org.jspecify.annotations.NullMarked;
