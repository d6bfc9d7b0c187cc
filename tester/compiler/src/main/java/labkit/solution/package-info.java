/**
 * Finds the files of a solution, compiles the classes that a lab needs, and verifies them.
 *
 * <p>Read first: {@link labkit.solution.SolutionSources}, the files; {@link
 * labkit.solution.SolutionBuild}, the classes; {@link labkit.solution.Verifier}, which refuses what
 * could forge a result or act outside of its process: everything that the list {@code
 * build/allowed} does not name. Called by the Makefile, the command line and the grader.
 */
@NullMarked
package labkit.solution;

import org.jspecify.annotations.NullMarked;
