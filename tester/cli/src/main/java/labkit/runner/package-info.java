/**
 * The test runner behind {@code make raft1} and the other labs. It runs one test class with the
 * flags and output format of {@code go test -v}, as the course does.
 *
 * <p>Start with {@link labkit.runner.Main}. It turns the {@link labkit.runner.Flags} into a {@link
 * labkit.runner.RunList} of tests and seeds, {@link labkit.runner.CommandRuns} hands them to the
 * engine, and a {@link labkit.runner.Reporter} prints the results. A <i>sweep</i> is a command that
 * simulates each test with many seeds.
 */
@NullMarked
package labkit.runner;

import org.jspecify.annotations.NullMarked;
