/**
 * The program behind every student command: {@code ./lab rsm1}, {@code make rsm1} and {@code java
 * -jar lib/kit.jar rsm1}. It compiles the solution and runs a lab's tests.
 *
 * <p>Start with {@link labkit.command.LabCommand}, {@link labkit.command.LabRun} and {@link
 * labkit.command.Variables}.
 *
 * <p>{@link labkit.command.PlaygroundServer} serves the playground, whose files are in {@code
 * page/}. Each click there adds a line to a script, the whole script reruns on the {@link
 * labkit.command.CurrentSolution}, and {@link labkit.viewer.PageWriter} draws the result.
 */
@NullMarked
package labkit.command;

import org.jspecify.annotations.NullMarked;
