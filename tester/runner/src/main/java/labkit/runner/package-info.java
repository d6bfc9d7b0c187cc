/**
 * The command line behind {@code make raft1}, {@code make rsm1} and {@code make kvraft1}: runs the
 * tests of one class with the flags and the output of {@code go test -v}, as the course does.
 *
 * <p>Read first: {@link labkit.runner.Main}. From the {@link labkit.runner.Flags} it makes a {@link
 * labkit.runner.RunList} of tests and seeds. A {@link labkit.runner.TestPool} runs them, and a
 * {@link labkit.runner.Reporter} prints the results. {@link labkit.runner.CheckHistoryCommand} is a
 * program of its own, behind {@code make check}. Called by {@code labkit.command}.
 */
@NullMarked
package labkit.runner;

import org.jspecify.annotations.NullMarked;
