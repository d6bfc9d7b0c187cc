/**
 * Finds the lines of a solution that led to a failure, by dynamic slicing: it follows values and
 * decisions backward from the symptom, as Ko and Myers' Whyline does (ICSE 2008). For something
 * that did not happen, it also follows the branches that skipped it, as in relevant slicing
 * (Gyimóthy, Beszédes and Forgács, ESEC/FSE 1999). A slice alone contains too much, so other {@link
 * labkit.simulator.slicing.Clue}s help to rank its lines. None knows anything about Raft.
 *
 * <p>Read first: {@link labkit.simulator.slicing.Program} (the solution's code), {@link
 * labkit.simulator.slicing.Step} (one execution of a line, and what it depends on), {@link
 * labkit.simulator.slicing.Recorder} (follows one run), {@link labkit.simulator.slicing.Slice} and
 * {@link labkit.simulator.slicing.Suspects} (chooses the lines). For the Code view, {@link
 * labkit.simulator.slicing.ValueFrame} adds values to the steps, and {@link
 * labkit.simulator.slicing.CodeTraces} exports them. {@link labkit.simulator.Investigation} calls
 * this package.
 */
@NullMarked
package labkit.simulator.slicing;

import org.jspecify.annotations.NullMarked;
