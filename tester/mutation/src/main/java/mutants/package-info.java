/**
 * Mutation testing for the lab tests. A mutant is a correct solution with one typical student bug
 * planted in it. The tests must catch it and say what is wrong. See docs/contributors/mutants.md.
 *
 * <p>Start with {@link mutants.PatchedSolution}, which combines a list of {@link mutants.Patch}es
 * with the {@link mutants.Detector} that catches them. {@link mutants.Catalog} lists them all.
 * {@link mutants.MutantSearch} looks for a failing seed on a {@link mutants.SimulationWorker}.
 * {@link mutants.MutantTable} and the other programs that take {@link mutants.TableOptions}
 * implement {@code make mutants} and related targets, by giving the engine's pool a job for each
 * solution.
 *
 * <p>{@link mutants.MechanicalTable} runs generated mutants instead of the catalog's. Read {@link
 * mutants.Mutator}, {@link mutants.MechanicalSearch} and {@link mutants.Survivors}.
 */
@NullMarked
package mutants;

import org.jspecify.annotations.NullMarked;
