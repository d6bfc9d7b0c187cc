/**
 * Grades one submission, for a student's {@code make grade} and for {@code labkit.course}, which
 * grades a class. It never loads a submission's classes.
 *
 * <p>Start with {@link labkit.grader.SubmissionGrader}, which puts its runs on a {@link
 * labkit.grader.WorkQueue} and stores everything in the {@link labkit.grader.ResultsFolder}. {@link
 * labkit.grader.SubmissionRunner} runs each test in a sandboxed worker, and {@link
 * labkit.grader.Auditor} later checks that the servers share no memory.
 *
 * <p>In a handout, {@link labkit.grader.SelfGrading} and {@link labkit.grader.HandIn} apply these
 * steps to a student's own work. Only there does a run outlive an edit: {@link
 * labkit.grader.RunCache} files it under the {@link labkit.grader.CodeFingerprints} of its test, in
 * the {@link labkit.grader.GradingFolder}.
 */
@NullMarked
package labkit.grader;

import org.jspecify.annotations.NullMarked;
