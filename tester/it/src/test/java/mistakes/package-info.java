/**
 * Mutation testing for the lab tests. A mutant is a correct solution with one typical student bug
 * planted in it. The tests must catch it and say what is wrong. See docs/internals/mistakes.md.
 *
 * <p>Start with {@link mistakes.PatchedSolution}, which combines a list of {@link mistakes.Patch}es
 * with the {@link mistakes.Detector} that catches them. {@link mistakes.Catalog} lists them all.
 * {@link mistakes.MutantSearch} looks for a failing seed on a {@link mistakes.SimulationWorker}.
 * {@link mistakes.MutantTable} and the other programs that take {@link mistakes.TableOptions}
 * implement {@code make mistakes} and related targets.
 */
@NullMarked
package mistakes;

import org.jspecify.annotations.NullMarked;
