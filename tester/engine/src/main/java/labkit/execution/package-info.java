/**
 * Finds a class's tests, runs one of them in real time or in simulation, and describes its failure.
 *
 * <p>Start with {@link labkit.execution.TestFinder}, {@link labkit.execution.TestExecutor} and
 * {@link labkit.execution.FailureText}.
 */
@NullMarked
package labkit.execution;

import org.jspecify.annotations.NullMarked;
