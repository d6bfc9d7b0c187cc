/**
 * Grades one submission, for {@code labkit.grader.student} and for {@code labkit.course}, which
 * grades a class. It never loads a submission's classes.
 *
 * <p>Start with {@link labkit.grader.SubmissionRuns}, which puts its runs on a {@link
 * labkit.engine.Pool} and keeps them in a {@link labkit.grader.RunStore}. {@link
 * labkit.engine.Runner} runs each test in a sandboxed worker, and {@link labkit.grader.Auditor}
 * later checks that the servers share no memory. Both get their processes from a {@link
 * labkit.engine.Machine}.
 */
@NullMarked
package labkit.grader;

import org.jspecify.annotations.NullMarked;
