/**
 * The autograder behind {@code make grade} and {@code build/grade}; see
 * docs/instructors/grading.md. This process holds the secret seeds and the key that they derive
 * from, the journals of finished runs, and the grades, and never loads a submission's classes, so
 * no submission can reach them.
 *
 * <p>Start with {@link labkit.grader.GraderCommand}, which lists the commands. {@link
 * labkit.grader.Grading} schedules a {@link labkit.grader.SubmissionGrader} per submission on a
 * {@link labkit.grader.WorkQueue}, and stores everything in the {@link
 * labkit.grader.ResultsFolder}. {@link labkit.grader.SubmissionRunner} runs each test in a
 * sandboxed worker, and {@link labkit.grader.Auditor} later checks that the servers share no
 * memory. {@link labkit.grader.EditGuard} keeps commands from replacing an instructor's edits.
 *
 * <p>In a handout, {@link labkit.grader.SelfGrading} and {@link labkit.grader.HandIn} apply the
 * same steps to a student's own work. Only there does a run outlive an edit: {@link
 * labkit.grader.RunCache} files it under the {@link labkit.grader.CodeFingerprints} of its test.
 */
@NullMarked
package labkit.grader;

import org.jspecify.annotations.NullMarked;
