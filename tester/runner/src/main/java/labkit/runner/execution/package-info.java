/**
 * One run of one test, in real time or simulated, and its result.
 *
 * <p>Read first: {@link labkit.runner.execution.TestExecutor}, {@link
 * labkit.runner.execution.TestOutcome}, {@link labkit.runner.execution.FailureText} and {@link
 * labkit.runner.execution.FailureArtifacts}. Called in the processes that run tests.
 */
@NullMarked
package labkit.runner.execution;

import org.jspecify.annotations.NullMarked;
