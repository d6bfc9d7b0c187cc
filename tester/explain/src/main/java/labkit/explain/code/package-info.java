/**
 * Repeats a failed run, and records each execution of a line with the values and decisions that it
 * depends on, as Ko and Myers' Whyline does (ICSE 2008). The report gets the few lines that have a
 * known role in the failure, and the Code view lets a student follow the rest.
 *
 * <p>Read first: {@link labkit.explain.code.Program} (the solution's code), {@link
 * labkit.explain.code.Step} (one execution of a line, and what it depends on), {@link
 * labkit.explain.code.Recorder} (follows one run), {@link labkit.explain.code.Starts} (where the
 * subject is) and {@link labkit.explain.code.Suspects} (the lines and their roles). {@link
 * labkit.explain.code.ValueFrame} adds values to the steps, and {@link
 * labkit.explain.code.CodeTraces} exports them for the Code view. {@link
 * labkit.explain.code.Investigation} repeats the run.
 *
 * <p>{@link labkit.explain.code.StateRecorder} follows what objects hold, through the same hooks.
 * {@link labkit.explain.code.RecentState} keeps what the Code view shows of that, and {@link
 * labkit.explain.code.FieldRecorder} what {@code FIELD=} selects.
 */
@NullMarked
package labkit.explain.code;

import org.jspecify.annotations.NullMarked;
