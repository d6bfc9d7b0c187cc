/**
 * The run-time half of {@code make mechanical-mutants}: {@link labkit.mutation.MutantSwitch}. It is
 * in a kit package so that the simulator neither rewrites it nor resets its state between runs.
 */
@NullMarked
package labkit.mutation;

import org.jspecify.annotations.NullMarked;
