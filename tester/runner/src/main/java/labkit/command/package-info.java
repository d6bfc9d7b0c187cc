/**
 * The program behind every command that a student types: {@code ./lab rsm1}, {@code make rsm1} and
 * {@code java -jar lib/kit.jar rsm1}. It compiles the solution and runs the tests of a lab.
 *
 * <p>Read first: {@link labkit.command.LabCommand}, {@link labkit.command.LabRun} and {@link
 * labkit.command.Variables}. Called by the script {@code lab}.
 *
 * <p>{@link labkit.command.PlayServer} answers the page on which students drive a cluster of their
 * own servers: each click adds a line to a script, and the whole script runs again on what {@link
 * labkit.command.CurrentSolution} has compiled last. The page is in page/; the picture of a run is
 * that of {@link labkit.report.RunPage}.
 */
@NullMarked
package labkit.command;

import org.jspecify.annotations.NullMarked;
