/**
 * Finds a solution's source files, compiles them with a lab's tests, and verifies the classes. The
 * Makefile, the command line and the grader all use it.
 *
 * <p>Start with {@link labkit.solution.SourceFolder}, which defines a solution's files, and {@link
 * labkit.solution.InputFiles}, which tells when they have changed. {@link
 * labkit.solution.SolutionSources} selects those that a lab needs. {@link labkit.solution.Build}
 * has the steps of every build, and {@link labkit.solution.SolutionBuild} runs and caches them for
 * make. {@link labkit.solution.Verifier} finds uses of APIs that {@code build/allowed} does not
 * list, and {@link labkit.solution.VerifierCommand} rejects all but the harmless ones, so that a
 * solution cannot forge a result or reach outside its process. {@link
 * labkit.solution.SharedStatics} points out legal code that is likely to be a bug.
 */
@NullMarked
package labkit.solution;

import org.jspecify.annotations.NullMarked;
