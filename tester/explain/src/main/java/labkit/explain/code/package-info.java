/**
 * Finds the lines of a solution that led to a failure, by dynamic slicing: it follows values and
 * decisions backward from the failure's subject, as Ko and Myers' Whyline does (ICSE 2008). For
 * something that did not happen, it also follows the branches that skipped it, as in relevant
 * slicing (Gyimóthy, Beszédes and Forgács, ESEC/FSE 1999). A slice alone contains too much, so
 * other {@link labkit.explain.code.Clue}s help to rank its lines. None knows anything about Raft.
 *
 * <p>Read first: {@link labkit.explain.code.Program} (the solution's code), {@link
 * labkit.explain.code.Step} (one execution of a line, and what it depends on), {@link
 * labkit.explain.code.Recorder} (follows one run), {@link labkit.explain.code.Starts} (where the
 * subject is), {@link labkit.explain.code.Slice} and {@link labkit.explain.code.Suspects} (chooses
 * the lines). For the Code view, {@link labkit.explain.code.ValueFrame} adds values to the steps,
 * and {@link labkit.explain.code.CodeTraces} exports them. {@link
 * labkit.explain.code.Investigation} repeats the run.
 *
 * <p>{@link labkit.explain.code.StateRecorder} follows what objects hold, through the same hooks.
 * {@link labkit.explain.code.RecentState} keeps what the Code view shows of that, and {@link
 * labkit.explain.code.FieldRecorder} what {@code FIELD=} selects.
 */
@NullMarked
package labkit.explain.code;

import org.jspecify.annotations.NullMarked;
