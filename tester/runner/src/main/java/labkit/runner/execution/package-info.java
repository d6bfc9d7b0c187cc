/**
 * Finds a class's tests, runs one of them in real time or in simulation, and describes its failure.
 *
 * <p>Start with {@link labkit.runner.execution.TestFinder}, {@link
 * labkit.runner.execution.TestExecutor} and {@link labkit.runner.execution.FailureText}.
 */
@NullMarked
package labkit.runner.execution;

import org.jspecify.annotations.NullMarked;
