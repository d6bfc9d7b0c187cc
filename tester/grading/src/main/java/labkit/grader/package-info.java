/**
 * Grades one submission, for {@code labkit.grader.student} and for {@code labkit.course}, which
 * grades a class. It never loads a submission's classes.
 *
 * <p>Start with {@link labkit.grader.SubmissionRuns}, which puts its runs on a {@link
 * labkit.engine.Pool} and keeps them in a {@link labkit.grader.RunStore}. {@link
 * labkit.grader.RunRules} says how each is made, and {@link labkit.grader.Auditor} later checks
 * that the servers share no memory.
 */
@NullMarked
package labkit.grader;

import org.jspecify.annotations.NullMarked;
